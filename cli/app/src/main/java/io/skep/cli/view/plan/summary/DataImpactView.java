package io.skep.cli.view.plan.summary;

import io.skep.cli.impact.PermanentLoss;
import io.skep.cli.impact.PlanImpact;
import io.skep.cli.impact.WayBack;
import io.skep.cli.view.plan.summary.ImpactView.Item;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.swarm.volume.backup.DoomedSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts into words what a plan does to the data of the declared volumes that it removes, and to their snapshots. */
final class DataImpactView {

    private static final int MAX_SNAPSHOTS = 10;

    private final PlanImpact impact;
    private final int maxSnapshots;

    DataImpactView(PlanImpact impact, PlanDetail detail) {
        this.impact = impact;
        this.maxSnapshots = detail == PlanDetail.FULL ? Integer.MAX_VALUE : MAX_SNAPSHOTS;
    }

    /** Returns the removed volumes whose data can be recovered in full, from an old copy or from a last backup. */
    List<Item> waysBack() {
        return impact.waysBack().stream()
                .filter(DataImpactView::keepsAllData)
                .map(way -> new Item(way.volume() + ": " + places(way), snapshots(way)))
                .toList();
    }

    /** Returns the losses without the volumes of {@link #waysBack}. */
    List<PermanentLoss> losses() {
        return impact.losses().stream()
                .filter(loss -> !isRecoverable(loss.address()))
                .toList();
    }

    private boolean isRecoverable(Address volume) {
        return wayBack(volume).filter(DataImpactView::keepsAllData).isPresent();
    }

    private static boolean keepsAllData(WayBack way) {
        boolean repositorySurvives =
                !way.repositoryOnMachine() && way.deletedRepositoryHost().isEmpty();
        return way.oldCopy() || (way.lastBackup() && repositorySurvives);
    }

    private Optional<WayBack> wayBack(Address volume) {
        return impact.waysBack().stream()
                .filter(way -> way.volume().equals(volume))
                .findFirst();
    }

    private static String places(WayBack way) {
        String copy = "an old copy on " + way.host().label();
        if (!way.lastBackup()) {
            return copy;
        }
        return way.oldCopy() ? copy + ", and a last backup" : "a last backup";
    }

    private static String snapshots(WayBack way) {
        if (!way.hasBackups()) {
            return "it has no backups";
        }
        return way.newest()
                .map(newest -> newest.age()
                        .map(age -> "its newest snapshot is " + age + " old")
                        .orElse("it has no good snapshot yet"))
                .orElse("the age of its newest snapshot is not known");
    }

    /** Says what is left of the data of a volume that is erased. */
    String whatIsLost(Address volume) {
        return wayBack(volume).map(DataImpactView::loss).orElse("the data");
    }

    private static String loss(WayBack way) {
        if (!way.hasBackups()) {
            return "it has NO BACKUP";
        } else if (way.deletedRepositoryHost().isPresent()) {
            return "the data; no way back, because its repository is on "
                    + way.deletedRepositoryHost().get();
        } else if (way.repositoryOnMachine()) {
            return "the data; no way back, unless its repository is on a mounted share"
                    + (way.lastBackup() ? ", which gets a last backup" : "");
        }
        boolean mayHaveSnapshot =
                way.newest().map(newest -> newest.time().isPresent()).orElse(true);
        return (mayHaveSnapshot ? "what was written since the last backup; " : "the data; no way back, because ")
                + snapshots(way);
    }

    /** Lists the snapshots that the next backup will remove, because {@code keep} has become shorter. */
    List<Item> doomedSnapshots() {
        List<Item> items = new ArrayList<>();
        for (DoomedSnapshots backup : impact.doomedSnapshots()) {
            String address = backup.backup().toString();
            if (!backup.read()) {
                items.add(new Item(address, "the repository was not read, so any beyond the new keep"));
            } else if (backup.doomed().isEmpty()) {
                items.add(new Item(address, "none yet; later backups keep fewer"));
            }
            backup.doomed().stream()
                    .limit(maxSnapshots)
                    .forEach(snapshot -> items.add(new Item(address + ": " + snapshot.id(), snapshot.time())));
            if (backup.doomed().size() > maxSnapshots) {
                items.add(new Item(
                        address + ": " + (backup.doomed().size() - maxSnapshots) + " more",
                        "up to " + backup.doomed().getLast().time() + "; -full lists them"));
            }
        }
        return items;
    }

    /** Sums up {@link #doomedSnapshots} in one item for each backup. */
    List<Item> lostSnapshots() {
        return impact.doomedSnapshots().stream()
                .filter(DoomedSnapshots::isLoss)
                .map(backup -> new Item(backup.backup().toString(), countOf(backup) + ", at the next backup"))
                .toList();
    }

    private static String countOf(DoomedSnapshots backup) {
        return backup.read()
                ? backup.doomed().size() + " of " + Wording.count(backup.total(), "snapshot")
                : "snapshots";
    }
}
