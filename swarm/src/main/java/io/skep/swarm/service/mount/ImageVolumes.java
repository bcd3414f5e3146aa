package io.skep.swarm.service.mount;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a plan knows about anonymous volumes. The engine gives each task a new one for each {@code VOLUME} of its image at which
 * the service has no mount, even below a mount.
 *
 * @param belowMounts such paths below a writable mount, as a plan configures the services. That mount gets none of their files.
 */
public record ImageVolumes(Map<Address, List<String>> belowMounts, TaskFiles.Search tasks) {
    /** The shell's name, by which a simulated host recognizes {@code image-files.sh}. */
    static final String MARKER = "skep-image-files";

    private static final String IMAGE_FILES = Scripts.load(ImageVolumes.class, "image-files.sh");

    /** The anonymous volumes with files that a command has found. */
    public record BeforeCommand(TaskFiles.Search tasks) {}

    /** Returns the anonymous volumes with files that a plan or a command has found. */
    public static List<TaskFiles> writtenBefore(PlanContext context) {
        return search(context).map(TaskFiles.Search::written).orElse(List.of());
    }

    /** Returns the hosts on which it has failed to look for them. */
    public static List<Address> unsearchedBefore(PlanContext context) {
        return search(context).map(TaskFiles.Search::unsearched).orElse(List.of());
    }

    private static Optional<TaskFiles.Search> search(PlanContext context) {
        return context.survey(BeforeCommand.class)
                .map(BeforeCommand::tasks)
                .or(() -> context.survey(ImageVolumes.class).map(ImageVolumes::tasks));
    }

    /** Returns the {@code VOLUME} paths of an image, or empty if this engine lacks it. */
    public static Optional<Collection<String>> read(EngineReader engine, ImageName image)
            throws RemoteException, InterruptedException {
        return image.isWellFormed() ? ImageView.find(engine, image).map(ImageView::volumes) : Optional.empty();
    }

    /** Returns those of some paths at which an image on this host has files of its own. */
    public static List<String> filled(ApplyContext context, Address host, ImageView image, List<String> paths)
            throws RemoteException, InterruptedException {
        Command command = Command.mutating(Stream.concat(
                        Stream.of("sh", "-c", IMAGE_FILES, MARKER, image.id().text()), paths.stream())
                .toArray(String[]::new));
        String output = context.connect(host)
                .run(command)
                .requireSuccess("the image's files could not be listed on " + host.label());
        return Scripts.answers(output.lines()).getOrDefault("filled", List.of());
    }

    /** Returns the paths that are below a service's {@link #dataTargets}, and at which the topology gives it no mount. */
    public static List<String> belowMounts(Entries service, Collection<String> paths) {
        List<String> targets = ServiceSpec.of(service).mounts().stream()
                .map(ImageVolumes::targetOf)
                .toList();
        return paths.stream()
                .map(ImageVolumes::clean)
                .filter(path -> !targets.contains(path)
                        || KeptVolumes.in(service).byPath().containsKey(path))
                .filter(path -> dataTargets(service).stream().anyMatch(target -> path.startsWith(target + "/")))
                .sorted()
                .toList();
    }

    /** Returns where the topology gives a service a volume or a bind mount to write to. */
    public static List<String> dataTargets(Entries service) {
        return ServiceSpec.of(service).mounts().stream()
                .filter(mount -> !(mount.rawSource() instanceof Value.Nothing)
                        && !mount.readOnly().is(true))
                .map(ImageVolumes::targetOf)
                .filter(target -> !KeptVolumes.in(service).byPath().containsKey(target))
                .toList();
    }

    private static String targetOf(ServiceSpec.Mount mount) {
        return clean(mount.target().known().orElse(""));
    }

    /** Returns a path in a container as the engine compares it. */
    public static String clean(String path) {
        return ("/" + path).replaceAll("/+", "/").replaceFirst("(.)/$", "$1");
    }

    /** Returns the warning for one of {@link #belowMounts}. {@code description} names the service. */
    public static Diagnostic warning(Address service, String description, Entries spec, String path) {
        String stack = ServiceSpec.of(spec).stack();
        return VolumeWarnings.IMAGE_VOLUME_NOT_MOUNTED
                .about(
                        service,
                        "The image of " + description + " declares the VOLUME " + path
                                + ", so the mount above that path gets none of its files."
                                + " They go to an anonymous volume, which is not backed up.")
                .withHint("Mount a volume with the target " + HclLiterals.string(path) + ". "
                        + howToGiveUp(stack, ObjectNames.dockerName(service), path));
    }

    /** Returns the sentence that tells how to give up the files at a path. {@code stack} is empty for a service block. */
    public static String howToGiveUp(String stack, String service, String path) {
        String entry = service.replaceFirst("^" + Pattern.quote(stack + "_"), "") + ":" + path;
        return "If the files can be lost, add "
                + (stack.isEmpty()
                        ? "mount { target = " + HclLiterals.string(path) + " } to the service."
                        : "anonymous_volumes = { " + HclLiterals.string(entry) + " = \"\" } to the stack.");
    }
}
