package io.skep.swarm.volume.successor;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.undeclared.FilesAtRisk;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Refuses a run after which a single task would lack the files of its anonymous volumes, because skep cannot keep them. */
public final class FileLosses implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> found = new ArrayList<>();
        if (!ImageVolumes.writtenBefore(context).isEmpty()) {
            FilesAtRisk.byService(new PlannedSwarm(context).erasedFilesOfSingleTasks())
                    .forEach(atRisk -> found.addAll(ofErased(context, atRisk)));
        }
        for (Address service : context.addresses(Kinds.SERVICE)) {
            if (!(context.change(service) instanceof Change.NoOp || context.change(service) instanceof Change.Forget)) {
                found.addAll(ofKept(context, service));
            }
        }
        for (Address host : ImageVolumes.unsearchedBefore(context)) {
            new PlannedSwarm(context)
                    .singleTasksEndedOn(host)
                    .forEach(service -> found.add(ofUnsearched(service, host)));
        }
        return found;
    }

    /** A kept volume that another mount replaces is judged like any named one. */
    private static List<Diagnostic> ofKept(PlanContext context, Address service) {
        Entries after = after(context, service);
        List<Diagnostic> found = new ArrayList<>();
        KeptVolumes.in(before(context, service)).byPath().forEach((path, volume) -> {
            if (!LocalVolumeSpec.mountedBy(ServiceSpec.of(after)).contains(volume)
                    && !KeptVolumes.hasOtherSource(after, path)
                    && !MountSurvey.of(context).isEmpty(volume)
                    && !isAskedFor(context, service, path, volume)) {
                found.add(ofEdit(context, service, path, volume)
                        .orElseGet(() -> refusal(service, path, volume, "This plan cannot add that to its mounts.")
                                .withHint("To keep the files, add a mount with that source and target.")));
            }
        });
        return found;
    }

    private static List<Diagnostic> ofErased(PlanContext context, FilesAtRisk atRisk) {
        Optional<Address> managed = context.addresses(Kinds.SERVICE).stream()
                .filter(service -> ObjectNames.dockerName(service).equals(atRisk.service()))
                .findFirst();
        if (managed.isEmpty()) {
            return List.of(ofEndedTask(context, atRisk, List.of()).withHint(atRisk.howToMount()));
        }
        Address service = managed.get();
        List<Diagnostic> found = new ArrayList<>();
        List<TaskFiles> others = new ArrayList<>();
        for (TaskFiles files : atRisk.files()) {
            if (!isAskedFor(context, service, files.path(), files.volume())) {
                ofEdit(context, service, files.path(), files.volume())
                        .ifPresentOrElse(found::add, () -> others.add(files));
            }
        }
        if (!others.isEmpty()) {
            Diagnostic loss = ofEndedTask(context, new FilesAtRisk(atRisk.service(), others), List.of(service))
                    .withHint("To keep the files, first run `skep restart -service=" + atRisk.service() + "`. "
                            + howToGiveUp(context, service, others.getFirst().path()));
            // No service can be updated without a leader, and the run may be the swarm's repair.
            found.add(context.observed(service) instanceof Observed.Present ? loss : loss.withoutRefusal());
        }
        return found;
    }

    private static Diagnostic ofEndedTask(PlanContext context, FilesAtRisk atRisk, List<Address> services) {
        Address host = atRisk.files().getFirst().host();
        String end = context.effects().interrupts(host)
                ? "That task ends when " + host.label() + " goes out of service"
                : "This plan may end that task";
        return VolumeWarnings.DATA_IN_ANONYMOUS_VOLUME.about(
                services,
                "The task of the service " + atRisk.service() + " has written files to an anonymous volume at "
                        + atRisk.paths() + ". " + end + ", and no other task gets them.");
    }

    private static boolean isAskedFor(PlanContext context, Address service, String path, String volume) {
        return context.change(service) instanceof Change.Delete
                ? successor(context, service, path, volume).isEmpty()
                : KeptVolumes.isGivenUp(after(context, service), path);
    }

    /** Returns the refusal if it is the topology's own edit that keeps the volume from being mounted. */
    private static Optional<Diagnostic> ofEdit(PlanContext context, Address service, String path, String volume) {
        Change change = context.change(service);
        Entries after = after(context, service);
        if (change instanceof Change.Delete) {
            return successor(context, service, path, volume)
                    .map(successor -> refusal(
                                    service, path, volume, successor + " takes its place, and starts without them.")
                            .withHint(howToRename(context, service, successor, path, volume)));
        } else if (change instanceof Change.NoOp) {
            return Optional.empty();
        } else if (KeptVolumes.hasOtherSource(after, path)) {
            return Optional.of(ofOtherSource(context, service, path, volume));
        } else if (!KeptVolumes.hasSingleTask(ServiceSpec.of(after))) {
            return Optional.of(refusal(service, path, volume, "Only a single task keeps such a volume.")
                    .withHint("To keep the files, leave the service one replica. "
                            + howToGiveUp(context, service, path)));
        }
        return Optional.empty();
    }

    /** The engine erases a volume that is still anonymous together with its task, so that must be kept before it can be handed on. */
    private static String howToRename(
            PlanContext context, Address service, Address successor, String path, String volume) {
        if (!KeptVolumes.in(before(context, service)).byPath().containsValue(volume)) {
            return "To keep the files, undo the rename, and run `skep restart -service="
                    + ObjectNames.dockerName(service)
                    + "` and `skep apply`. Then rename it, and the plan prints the mount to add.";
        }
        String stack = ServiceSpec.of(after(context, successor)).stack();
        String name = HclLiterals.string(volume);
        if (stack.isEmpty()) {
            return "To keep the files, add this to " + successor + ":\n  mount { source = " + name + "  target = "
                    + HclLiterals.string(path) + " }";
        }
        String key = ObjectNames.dockerName(successor).substring(stack.length() + 1);
        return "To keep the files, set this in the stack's anonymous_volumes:\n  "
                + HclLiterals.string(key + ":" + path) + " = " + name;
    }

    private static Diagnostic ofOtherSource(PlanContext context, Address service, String path, String volume) {
        String name = HclLiterals.string(volume);
        String edit = stackOf(context, service).isEmpty()
                ? "give that mount source = " + name + ", or its volume block name = " + name
                : "mount a volume there that has name: " + name + " under the Compose file's top-level volumes";
        return refusal(service, path, volume, "This plan mounts something else there.")
                .withHint("To keep the files, " + edit + ".");
    }

    private static Diagnostic refusal(Address service, String path, String volume, String cause) {
        return VolumeWarnings.DATA_IN_ANONYMOUS_VOLUME.about(
                service,
                "The service " + ObjectNames.dockerName(service) + " has files at " + path + ", in the volume " + volume
                        + ". " + cause);
    }

    private static Diagnostic ofUnsearched(Address service, Address host) {
        return VolumeWarnings.DATA_IN_ANONYMOUS_VOLUME
                .about(
                        service,
                        "This plan may end the task of the service " + ObjectNames.dockerName(service)
                                + ", and skep could not find out whether that has files in an anonymous volume.")
                .withHint("Make sure that `docker ps` works on " + host.label() + ", and try again.");
    }

    /** Returns a new service with the image of a removed one, and with no choice of its own for the path. That is a rename. */
    private static Optional<Address> successor(PlanContext context, Address removed, String path, String volume) {
        String repository = repositoryOf(before(context, removed));
        return context.desiredAddresses(Kinds.SERVICE).stream()
                .filter(service -> context.change(service) instanceof Change.Create && !context.isStored(service))
                .filter(service -> repositoryOf(after(context, service)).equals(repository))
                .filter(service -> !KeptVolumes.isGivenUp(after(context, service), path))
                .filter(service -> !LocalVolumeSpec.mountedBy(ServiceSpec.of(after(context, service)))
                        .contains(volume))
                .findFirst();
    }

    private static String repositoryOf(Entries service) {
        return new ImageName(ServiceSpec.of(service).image().known().orElse("")).repository();
    }

    private static String howToGiveUp(PlanContext context, Address service, String path) {
        return ImageVolumes.howToGiveUp(stackOf(context, service), ObjectNames.dockerName(service), path);
    }

    private static String stackOf(PlanContext context, Address service) {
        return ServiceSpec.of(before(context, service)).stack();
    }

    private static Entries before(PlanContext context, Address service) {
        return context.valuesBefore(service).orElse(Entries.NONE);
    }

    private static Entries after(PlanContext context, Address service) {
        return context.spec(service).orElse(Entries.NONE);
    }
}
