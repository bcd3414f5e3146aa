package io.skep.swarm.volume.backup;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The snapshots that a volume's next backup removes because a plan shortens {@code keep}.
 *
 * @param read false if the repository was not read, so that any snapshot beyond the new {@code keep} may go
 * @param total how many snapshots {@code keep} counts now
 * @param doomed oldest first
 */
public record DoomedSnapshots(Address backup, boolean read, long total, List<Doomed> doomed) {

    private static final String KEY = "doomed_snapshots";
    private static final SpecReader<Forecasts> READER = SpecReader.of(Forecasts.class);

    public record Doomed(String id, String time) {}

    private record Forecasts(List<Stored> doomedSnapshots) {}

    private record Stored(String address, long total, List<Doomed> doomed) {}

    /**
     * Returns an entry for each backup whose {@code keep} a plan shortens. A backup that has no forecast counts as
     * unread.
     */
    public static List<DoomedSnapshots> fromStored(Entries forecasts, PlanEffects effects) {
        Map<Address, DoomedSnapshots> stored = new HashMap<>();
        for (Stored entry : READER.read(forecasts).doomedSnapshots()) {
            Address backup = Address.parse(entry.address());
            stored.put(backup, new DoomedSnapshots(backup, true, entry.total(), entry.doomed()));
        }
        return effects.subjects(Effect.ExpiresSnapshots.class).stream()
                .map(backup -> stored.getOrDefault(backup, new DoomedSnapshots(backup, false, 0, List.of())))
                .toList();
    }

    /** Returns whether an existing snapshot may be removed. */
    public boolean isLoss() {
        return !read || !doomed.isEmpty();
    }

    /** Returns the entries that a plan stores among its forecasts. The keys belong to the format of saved plans. */
    static Entries toStored(List<DoomedSnapshots> backups) {
        return backups.isEmpty()
                ? Entries.NONE
                : Entries.NONE.with(
                        KEY,
                        new Value.Items(backups.stream()
                                .<Value>map(DoomedSnapshots::toStored)
                                .toList()));
    }

    private Entries toStored() {
        List<Value> snapshots = doomed.stream()
                .<Value>map(
                        each -> Entries.NONE.with("id", Values.text(each.id())).with("time", Values.text(each.time())))
                .toList();
        return Entries.NONE
                .with("address", Values.text(backup.toString()))
                .with("total", Values.number(total))
                .with("doomed", new Value.Items(snapshots));
    }
}
