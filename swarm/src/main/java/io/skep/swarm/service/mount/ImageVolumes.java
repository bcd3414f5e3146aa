package io.skep.swarm.service.mount;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.HclLiterals;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The paths that an image declares with {@code VOLUME}, and at which a service has no mount. The engine gives
 * each task a new anonymous volume there, even below a mount, and that is neither moved nor backed up.
 *
 * @param uncovered such paths of the services with declared volumes, as a plan configures them
 * @param written the anonymous volumes to which running tasks have written
 */
public record ImageVolumes(Map<Address, List<String>> uncovered, List<TaskFiles> written) {
    /** The anonymous volumes with files that a command has found. */
    public record BeforeCommand(List<TaskFiles> written) {}

    /** Returns the anonymous volumes with files that a plan or a command has found. */
    public static List<TaskFiles> writtenBefore(PlanContext context) {
        return context.survey(BeforeCommand.class)
                .map(BeforeCommand::written)
                .or(() -> context.survey(ImageVolumes.class).map(ImageVolumes::written))
                .orElse(List.of());
    }

    /** Returns the service's uncovered paths, or empty if this engine does not have the image. */
    public static Optional<List<String>> read(EngineReader engine, ServiceSpec service)
            throws RemoteException, InterruptedException {
        return read(engine, service, new ImageName(service.image().known().orElse("")));
    }

    /** Returns the paths that the service's mounts leave uncovered in an image, or empty if this engine lacks it. */
    public static Optional<List<String>> read(EngineReader engine, ServiceSpec service, ImageName image)
            throws RemoteException, InterruptedException {
        List<String> targets = service.mounts().stream()
                .map(mount -> clean(mount.target().known().orElse("")))
                .toList();
        if (!image.isWellFormed()) {
            return Optional.empty();
        }
        return ImageView.find(engine, image)
                .map(found -> found.volumes().stream()
                        .map(ImageVolumes::clean)
                        .filter(path -> !targets.contains(path))
                        .sorted()
                        .toList());
    }

    /** Returns a path in a container as the engine compares it. */
    public static String clean(String path) {
        return ("/" + path).replaceAll("/+", "/").replaceFirst("(.)/$", "$1");
    }

    /** Returns the warning for an uncovered path. {@code description} names the service. */
    public static Diagnostic warning(Address service, String description, ServiceSpec spec, String path) {
        String stack = spec.labels().known().getOrDefault(OwnerLabels.STACK, "");
        String howToKeep = stack.isEmpty()
                ? "Give the mount of a declared volume target = " + HclLiterals.string(path) + "."
                : "Add anonymous_volumes = { " + stackEntry(stack, ObjectNames.dockerName(service), path)
                        + " = \"KEY\" } to the stack, and declare the volume " + stack + "_KEY.";
        return VolumeWarnings.IMAGE_VOLUME_NOT_MOUNTED
                .about(
                        service,
                        "The image of " + description + " declares the VOLUME " + path
                                + ", and no mount has that target."
                                + " What a task writes there goes to an anonymous volume, which is not backed up or moved, and is lost with the task.")
                .withHint(howToKeep + " " + howToGiveUp(stack, path)
                        + " If a task has files there already, `skep status` gives the lines that keep them.");
    }

    /** Returns the quoted key of a service's path in its stack's {@code anonymous_volumes}. */
    public static String stackEntry(String stack, String service, String path) {
        return HclLiterals.string(service.replaceFirst("^" + Pattern.quote(stack + "_"), "") + ":" + path);
    }

    public static String howToGiveUp(String stack, String path) {
        return "If the files can be lost, "
                + (stack.isEmpty()
                        ? "add only mount { target = " + HclLiterals.string(path) + " }."
                        : "add only that entry, with the value \"\".");
    }
}
