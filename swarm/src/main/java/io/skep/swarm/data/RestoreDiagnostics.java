package io.skep.swarm.data;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.WarningType;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.List;
import java.util.Optional;

/** Says what a plan does about a volume whose data is only in its repository, or nowhere. */
final class RestoreDiagnostics {

    private RestoreDiagnostics() {}

    /**
     * Returns a warning if a volume that no host has any more is restored from a snapshot, and an error if it cannot
     * be.
     */
    static Diagnostic ofLostVolume(PlanContext context, Address volume) {
        VolumeSurvey survey = VolumeSurvey.of(context);
        String loss = "No host has the data of " + context.describe(volume) + " any more";
        if (context.spec(volume.as(Kinds.BACKUP)).isEmpty()) {
            return lostForGood(loss + ", and it has no backup block.", volume, survey);
        }
        boolean wasRepositoryRead = survey.snapshots().containsKey(volume);
        if (wasRepositoryRead && survey.newestSnapshot(volume).isEmpty()) {
            return lostForGood(loss + ", and its repository has no good snapshot of it.", volume, survey);
        }
        return restore(VolumeWarnings.LOST_VOLUME_RESTORED, context, volume, loss, " Later writes are lost.");
    }

    private static Diagnostic lostForGood(String detail, Address volume, VolumeSurvey survey) {
        List<Snapshot> snapshots = survey.ownSnapshots(volume);
        String advice = "Unless the host can be brought back, start with an empty volume."
                + (snapshots.isEmpty() ? "" : " `skep volume restore` with -snapshot can then fill it.");
        return Diagnostic.error("Volume is lost", detail + Snapshot.describePassedOver(snapshots))
                .with(NextStep.manual(advice), NextStep.skep("apply", "-replace=" + volume));
    }

    /**
     * Says whether a new volume gets the snapshots of an earlier volume of the same name. Returns empty if there are
     * none.
     */
    static Optional<Diagnostic> ofNewVolume(PlanContext context, Address volume, String name) {
        String found =
                context.describe(volume) + " is new, but its repository has snapshots of an earlier volume " + name;
        Address backup = volume.as(Kinds.BACKUP);
        if (context.change(volume) instanceof Change.Create
                && context.location(backup).isPresent()
                && context.spec(backup).isEmpty()) {
            return Optional.of(VolumeWarnings.REPOSITORY_NOT_CHECKED
                    .about(
                            volume,
                            "This plan leaves out " + backup + ", so it creates " + context.describe(volume)
                                    + " empty, even if the repository has its data. The first backup then becomes the newest snapshot.")
                    .withHint("To restore that data, plan without -exclude."));
        } else if (DeclaredVolumeType.isRestored(context, volume)) {
            return Optional.of(restore(VolumeWarnings.NEW_VOLUME_RESTORED, context, volume, found, ""));
        }
        VolumeSurvey survey = VolumeSurvey.of(context);
        if (!survey.hasSnapshots(volume)) {
            return Optional.empty();
        }
        String others = survey.newestSnapshot(volume).isPresent() ? "" : " None of them is good.";
        return Optional.of(VolumeWarnings.SNAPSHOTS_NOT_RESTORED
                .about(
                        volume,
                        found + "." + others
                                + Snapshot.describePassedOver(survey.ownSnapshots(volume))
                                + " skep keeps them, but the first backup of the new volume becomes the newest.")
                .withHint("To use one, run `skep volume snapshots " + name
                        + "` after this apply, and restore it with -snapshot."));
    }

    private static Diagnostic restore(
            WarningType type, PlanContext context, Address volume, String reason, String cost) {
        VolumeSurvey survey = VolumeSurvey.of(context);
        String snapshot = survey.newestSnapshot(volume)
                .map(newest -> newest.describe(survey.time()))
                .orElseGet(() -> "the newest good snapshot, whose age is not known ("
                        + survey.failures().getOrDefault(volume, "the repository was not read") + ")");
        return type.about(
                        volume,
                        reason + ". This plan restores " + snapshot + "." + cost
                                + Snapshot.describePassedOver(survey.ownSnapshots(volume))
                                + BackupSpec.of(context.spec(volume.as(Kinds.BACKUP))
                                                .orElse(Entries.NONE))
                                        .describeDump(survey.newestSnapshot(volume)))
                .withHint("To start with an empty volume instead, use -replace=" + Command.quote(volume.toString())
                        + ".");
    }
}
