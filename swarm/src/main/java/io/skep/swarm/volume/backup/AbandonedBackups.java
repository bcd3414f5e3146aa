package io.skep.swarm.volume.backup;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.volume.copy.VolumeSnapshots;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Warns if a plan leaves a volume with nothing to be restored from: it removes the backups, or points them at a
 * repository that lacks the snapshots, as a typo does.
 */
public final class AbandonedBackups implements PlanCheck {
    /** Reads both repositories of each backup that gets another one. */
    public static final Survey<?> SURVEY = Survey.ofChanges(LeftBehind.class, AbandonedBackups::findLeftBehind);

    /** Describes, for each backup that gets another repository, the snapshots that stay behind. */
    private record LeftBehind(SortedMap<Address, String> snapshots) {}

    private static Optional<LeftBehind> findLeftBehind(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        Map<Address, Entries> desired = scope.desired().apply(Kinds.BACKUP);
        SortedMap<Address, String> leftBehind = new TreeMap<>();
        for (Change change : changes) {
            Entries after = desired.get(change.address());
            if (after != null
                    && (change instanceof Change.Update || change instanceof Change.Replace)
                    && context.observed(change.address()) instanceof Observed.Present before) {
                compare(context, change.address(), BackupSpec.of(before.values()), BackupSpec.of(after))
                        .ifPresent(snapshots -> leftBehind.put(change.address(), snapshots));
            }
        }
        return leftBehind.isEmpty() ? Optional.empty() : Optional.of(new LeftBehind(leftBehind));
    }

    private static Optional<String> compare(ReadContext context, Address backup, BackupSpec before, BackupSpec after)
            throws InterruptedException {
        if (before.repository().known().equals(after.repository().known())) {
            return Optional.empty();
        }
        List<Snapshot> former;
        try {
            former = goodSnapshots(context, backup, before);
        } catch (RemoteException e) {
            context.warnNow(CHECK_SKIPPED, "the former repository of " + backup + " was not read: " + ErrorText.of(e));
            return Optional.empty();
        }
        if (former.isEmpty() || hasGoodSnapshot(context, backup, after)) {
            return Optional.empty();
        }
        return Snapshot.newestGood(former)
                .map(newest -> Wording.count(former.size(), "good snapshot") + ". The newest is "
                        + newest.describe(context.now()));
    }

    private static boolean hasGoodSnapshot(ReadContext context, Address backup, BackupSpec spec)
            throws InterruptedException {
        try {
            return !goodSnapshots(context, backup, spec).isEmpty();
        } catch (RemoteException _) {
            // The repository does not exist yet, or the apply will say why it cannot be opened.
            return false;
        }
    }

    private static List<Snapshot> goodSnapshots(ReadContext context, Address backup, BackupSpec spec)
            throws RemoteException, InterruptedException {
        return VolumeSnapshots.list(context, backup.as(Kinds.VOLUME), spec).own().stream()
                .filter(Snapshot::isGood)
                .toList();
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> found = new ArrayList<>();
        for (Address backup : context.addresses(Kinds.BACKUP)) {
            Address volume = backup.as(Kinds.VOLUME);
            if (context.change(backup) instanceof Change.Delete
                    && context.desiredAddresses(Kinds.VOLUME).contains(volume)) {
                found.add(VolumeWarnings.BACKUPS_END
                        .about(
                                volume,
                                "This plan ends the backups of " + context.describe(volume)
                                        + ". Its snapshots stay in the repository, but skep cannot restore them without"
                                        + " the backup block, not even if the volume's host is lost.")
                        .withHint("To go on backing up, put the backup block back."));
            }
        }
        context.survey(LeftBehind.class)
                .ifPresent(survey -> survey.snapshots()
                        .forEach((backup, snapshots) -> found.add(leftBehind(context, backup, snapshots))));
        return found;
    }

    private static Diagnostic leftBehind(PlanContext context, Address backup, String snapshots) {
        return VolumeWarnings.SNAPSHOTS_LEFT_BEHIND
                .about(
                        List.of(backup, backup.as(Kinds.VOLUME)),
                        context.describe(backup) + " gets another repository, in which skep finds no good snapshot of"
                                + " the volume. Until its first backup there, a lost host means lost data. The former"
                                + " repository keeps " + snapshots + ".")
                .withHint("Check the repository for a typo. If it is right, run `skep volume backup "
                        + BackupSpec.of(context.spec(backup).orElseThrow()).volume() + "` after this apply.");
    }
}
