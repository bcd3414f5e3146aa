package io.skep.swarm.volume;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.OldCopy;
import io.skep.swarm.warning.VolumeWarnings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds data that a new volume may have held before, so that a plan does not silently start it empty. The volume's own
 * snapshots are handled by {@link DeclaredVolumeType}. This class covers three other cases, and has no side effects:
 *
 * <ul>
 *   <li>The volume's block was removed and is added again, and the host has kept an {@link OldCopy}.
 *   <li>The repository has snapshots under another name, as after the volume or the topology was renamed.
 *   <li>The same plan removes a volume that is mounted at the same path, as when a block gets a new label.
 * </ul>
 */
final class EarlierData {

    private EarlierData() {}

    private static boolean isNew(PlanContext context, Address volume) {
        return context.change(volume) instanceof Change.Create
                && LocalVolumeSpec.before(context, volume).isEmpty()
                && !context.isReplacementRequested(volume);
    }

    /**
     * Returns the old copy that a new volume gets back. It must be on the volume's host, and no snapshot may be newer.
     */
    static Optional<OldCopy> returningCopy(PlanContext context, Address volume) {
        Optional<LocalVolumeSpec> spec = context.spec(volume).flatMap(LocalVolumeSpec::ifLocal);
        if (spec.isEmpty()
                || !isNew(context, volume)
                || VolumeRoutes.leaves(context, spec.get().hostAddress())) {
            return Optional.empty();
        }
        return newestCopy(context, volume, spec.get())
                .filter(copy -> copy.host().equals(spec.get().hostAddress()))
                .filter(copy -> returnsAfter(copy.cause(), context, volume));
    }

    private static boolean returnsAfter(OldCopy.Cause cause, PlanContext context, Address volume) {
        return switch (cause) {
            case REMOVED -> true;
            // After a destroy, a volume starts empty unless it has snapshots. If it has, the copy is the newer data.
            case DESTROYED -> VolumeSurvey.of(context).newestSnapshot(volume).isPresent();
            case STRANDED, OTHER -> false;
        };
    }

    /** Returns a volume's newest old copy on any host, unless its newest good snapshot is later. */
    private static Optional<OldCopy> newestCopy(PlanContext context, Address volume, LocalVolumeSpec spec) {
        VolumeSurvey survey = VolumeSurvey.of(context);
        Instant saved = survey.newestSnapshot(volume).map(Snapshot::time).orElse(Instant.MIN);
        return survey.of(spec.name()).entrySet().stream()
                .flatMap(answer -> OldCopy.in(answer.getKey(), answer.getValue()).stream())
                .max(OldCopy.BY_TIME)
                .filter(copy -> !copy.time().orElse(Instant.MAX).isBefore(saved));
    }

    /** Says which earlier data a new volume gets, or starts without. */
    static List<Diagnostic> describe(PlanContext context, Address volume, LocalVolumeSpec spec) {
        if (!isNew(context, volume)) {
            return List.of();
        }
        Optional<OldCopy> returning = returningCopy(context, volume);
        if (returning.isPresent()) {
            return List.of(VolumeWarnings.OLD_COPY_RETURNS
                    .about(
                            volume,
                            context.describe(volume) + " was removed, and "
                                    + spec.hostAddress().label()
                                    + " has kept its data as " + returning.get().name()
                                    + ". This plan brings that copy back.")
                    .withHint("To start with an empty volume instead, use -replace=" + Command.quote(volume.toString())
                            + "."));
        }
        VolumeSurvey survey = VolumeSurvey.of(context);
        List<Diagnostic> found = new ArrayList<>();
        describeSecondApply(context, volume, spec)
                .or(() -> describeUnusedCopy(context, volume, spec))
                .ifPresent(found::add);
        if (!survey.hasSnapshots(volume)) {
            List<SnapshotListing.Other> others = survey.possiblyRenamed(volume, spec.name(), declaredNames(context));
            describeOtherNames(spec.name(), others, survey.time())
                    .ifPresent(text -> found.add(VolumeWarnings.SNAPSHOTS_OF_OTHER_NAME.about(volume, text + ".")));
        }
        return found;
    }

    /**
     * Says what becomes of a new volume with an old copy if its repository could not be read. That is so after a
     * destroy, which uninstalls restic. {@link PlaceVolume} then refuses to create the volume over its snapshots.
     */
    private static Optional<Diagnostic> describeSecondApply(PlanContext context, Address volume, LocalVolumeSpec spec) {
        if (context.spec(volume.as(Kinds.BACKUP)).isEmpty()
                || VolumeSurvey.of(context).snapshots().containsKey(volume)) {
            return Optional.empty();
        }
        return newestCopy(context, volume, spec).map(copy -> {
            boolean mayReturn =
                    copy.cause() == OldCopy.Cause.DESTROYED && copy.host().equals(spec.hostAddress());
            return VolumeWarnings.SECOND_APPLY_NEEDED
                    .about(
                            volume,
                            copy.host().label() + " has " + copy.name() + ", an old copy of " + context.describe(volume)
                                    + ", but no host can read the volume's repository yet. If that has a snapshot, as it"
                                    + " does after a destroy, this apply stops before the volume and its services. A"
                                    + " second apply then "
                                    + (mayReturn
                                            ? "brings the copy back, unless the snapshot is newer."
                                            : "restores the newest good snapshot.")
                                    + " Without a snapshot, the volume is created empty and the copy stays.")
                    .withHint("Run `skep apply` twice.");
        });
    }

    /** Names an old copy that is later than what a new or lost volume starts with. */
    static Optional<Diagnostic> describeUnusedCopy(PlanContext context, Address volume, LocalVolumeSpec spec) {
        boolean restored = DeclaredVolumeType.isRestored(context, volume);
        String start = restored ? " is restored from a snapshot" : " starts empty";
        return newestCopy(context, volume, spec)
                .map(copy -> VolumeWarnings.OLD_COPY_NOT_USED
                        .about(
                                volume,
                                context.describe(volume) + start + ", although "
                                        + copy.host().label() + " has " + (restored ? "a later" : "an")
                                        + " old copy of it, " + copy.name() + ".")
                        .withHint(
                                "To use that data, run `" + copy.restoreCommand(spec.name()) + "` after this apply."));
    }

    /** Returns the names of the declared volumes, before and after a plan. */
    static List<String> declaredNames(PlanContext context) {
        return context.addresses(Kinds.VOLUME).stream()
                .flatMap(volume -> Stream.concat(
                        LocalVolumeSpec.before(context, volume).stream(),
                        context.spec(volume).flatMap(LocalVolumeSpec::ifLocal).stream()))
                .map(LocalVolumeSpec::name)
                .distinct()
                .toList();
    }

    /** Another topology may only share the repository, so its snapshots are never restored unless the user names one. */
    static Optional<String> describeOtherNames(String name, List<SnapshotListing.Other> others, Instant now) {
        return others.reversed().stream()
                .findFirst()
                .map(newest -> "Volume " + name + " starts empty, but its repository has snapshots of "
                        + newest.source()
                        + ". The newest is " + newest.snapshot().describe(now)
                        + ". If that is this volume's data from before a renaming, run `skep volume restore " + name
                        + " -snapshot=" + newest.snapshot().id() + "` after this apply");
    }

    /** Finds a new, empty volume that is mounted where a volume that the plan removes is mounted now. */
    static Optional<Diagnostic> describeRenaming(PlanContext context, Address removed, LocalVolumeSpec before) {
        Set<String> targets = context.addresses(Kinds.SERVICE).stream()
                .flatMap(service -> targetsOf(VolumeRoutes.running(context, service), before.name()))
                .collect(Collectors.toSet());
        return LocalVolumeSpec.desired(context).entrySet().stream()
                .filter(volume -> startsEmpty(context, volume.getKey()))
                .filter(volume ->
                        plannedTargets(context, volume.getValue().name()).anyMatch(targets::contains))
                .map(Map.Entry::getKey)
                .findFirst()
                .map(successor -> VolumeWarnings.VOLUME_RENAMED
                        .about(
                                List.of(removed, successor),
                                "This plan removes " + removed + ", and mounts the new, empty "
                                        + context.describe(successor)
                                        + " in its place. The service starts without its data.")
                        .withHint("To keep the data, set name = " + ValuePrinter.quote(before.name()) + " in "
                                + successor + ", mount that name, and add the block moved { from = "
                                + removed.reference()
                                + "  to = " + successor.reference() + " }."));
    }

    private static boolean startsEmpty(PlanContext context, Address volume) {
        return isNew(context, volume)
                && returningCopy(context, volume).isEmpty()
                && !DeclaredVolumeType.isRestored(context, volume);
    }

    /** Returns the paths at which the services mount a volume after the plan. */
    private static Stream<String> plannedTargets(PlanContext context, String volume) {
        return context.desiredAddresses(Kinds.SERVICE).stream()
                .map(service -> ServiceSpec.of(context.spec(service).orElse(Entries.NONE)))
                .flatMap(service -> targetsOf(service, volume));
    }

    private static Stream<String> targetsOf(ServiceSpec service, String name) {
        return service.mounts().stream()
                .filter(mount -> mount.type().equals("volume") && mount.source().is(name))
                .flatMap(mount -> mount.target().known().stream());
    }
}
