package io.skep.swarm.volume.backup;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.volume.copy.VolumeSnapshots;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.Collection;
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
                compare(
                                context,
                                change,
                                before.values(),
                                after,
                                scope.desired().apply(Kinds.MOUNT).values())
                        .ifPresent(snapshots -> leftBehind.put(change.address(), snapshots));
            }
        }
        return leftBehind.isEmpty() ? Optional.empty() : Optional.of(new LeftBehind(leftBehind));
    }

    private static Optional<String> compare(
            ReadContext context, Change change, Entries before, Entries after, Collection<Entries> mounts)
            throws InterruptedException {
        Address backup = change.address();
        boolean wasOnHost = BackupRepository.isOnHost(before, mounts);
        boolean isSamePath = BackupSpec.of(before)
                .repository()
                .known()
                .equals(BackupSpec.of(after).repository().known());
        // A backup is replaced when its volume moves, and along with its host.
        if (isSamePath && !(wasOnHost && change instanceof Change.Replace)) {
            return Optional.empty();
        }
        List<Snapshot> former;
        try {
            former = goodSnapshots(context, backup, before, mounts);
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the former repository of " + backup + " was not read: " + FailureMessage.of(e));
            return Optional.empty();
        }
        boolean isSamePlace = isSamePath && hostOf(before).equals(hostOf(after));
        if (former.isEmpty() || (!isSamePlace && hasGoodSnapshot(context, backup, after, mounts))) {
            return Optional.empty();
        }
        return Snapshot.newestGood(former)
                .map(newest -> Wording.count(former.size(), "good snapshot") + ". The newest is "
                        + newest.describe(context.now()));
    }

    private static boolean hasGoodSnapshot(
            ReadContext context, Address backup, Entries spec, Collection<Entries> mounts) throws InterruptedException {
        try {
            return !goodSnapshots(context, backup, spec, mounts).isEmpty();
        } catch (RemoteException _) {
            // The repository does not exist yet, or the apply will say why it cannot be opened.
            return false;
        }
    }

    private static List<Snapshot> goodSnapshots(
            ReadContext context, Address backup, Entries spec, Collection<Entries> mounts)
            throws RemoteException, InterruptedException {
        return VolumeSnapshots.list(
                        context, backup.as(Kinds.VOLUME), BackupSpec.of(spec), BackupRepository.isOnHost(spec, mounts))
                .own()
                .stream()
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

    private static Address hostOf(Entries backup) {
        return Address.parseReference(
                Kinds.HOST, Values.textOf(backup, Kinds.HOST).orElseThrow());
    }

    private static Diagnostic leftBehind(PlanContext context, Address backup, String snapshots) {
        Entries before = context.valuesBefore(backup).orElse(Entries.NONE);
        if (BackupRepository.isOnHost(before, context)) {
            Address host = hostOf(before);
            Change change = context.change(host);
            if (change instanceof Change.Delete
                    || change instanceof Change.Forget
                    || change instanceof Change.Replace) {
                return VolumeWarnings.SNAPSHOTS_LEAVE_WITH_HOST
                        .about(
                                List.of(backup, backup.as(Kinds.VOLUME)),
                                "This plan removes or replaces " + host.label() + ", but the repository of "
                                        + context.describe(backup) + " is a directory on it, with " + snapshots + ".")
                        .withHint("First apply with " + host.label()
                                + " as it is, and with another host for the volume or a"
                                + " repository on another machine. That backs the volume up there. To bring the earlier"
                                + " snapshots along, use `restic copy`.");
            }
        }
        return VolumeWarnings.SNAPSHOTS_LEFT_BEHIND
                .about(
                        List.of(backup, backup.as(Kinds.VOLUME)),
                        context.describe(backup) + " gets another repository, in which skep finds no good snapshot of"
                                + " the volume. The apply backs the volume up to it. The former"
                                + " repository keeps " + snapshots + ".")
                .withHint("Check the repository for a typo. To bring the earlier snapshots along, use `restic copy`.");
    }
}
