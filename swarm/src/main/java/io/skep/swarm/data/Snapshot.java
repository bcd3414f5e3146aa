package io.skep.swarm.data;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.Wording;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.NodeOutputs;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** One backup of a volume. */
public record Snapshot(String id, Instant time) {

    public static final String LATEST = "latest";

    /**
     * Lists a volume's snapshots, oldest first. Asks restic on the volume's host, and else on a manager, since that host may be lost.
     *
     * @param spec has its secrets
     */
    public static List<Snapshot> list(ReadContext context, BackupSpec spec)
            throws RemoteException, InterruptedException {
        List<Address> hosts = Stream.concat(
                        Stream.of(Address.parseReference(Kinds.HOST, spec.host())),
                        NodeOutputs.storedManagers(context).stream().map(Address::host))
                .distinct()
                .filter(host -> context.observed(host) instanceof Observed.Present)
                .limit(3)
                .toList();
        List<String> failures = new ArrayList<>();
        for (Address host : hosts) {
            try {
                String json = new VolumeCopy(host, "/", spec.volume())
                        .query(
                                context,
                                "snapshots",
                                spec.exports(context.ownership().topology()),
                                spec.volume());
                return EngineJson.parse(json)
                        .valueStream()
                        .map(entry -> new Snapshot(
                                entry.path("short_id").asString(""),
                                OffsetDateTime.parse(entry.path("time").asString(""))
                                        .toInstant()
                                        .truncatedTo(ChronoUnit.SECONDS)))
                        .sorted(Comparator.comparing(Snapshot::time))
                        .toList();
            } catch (RemoteException | IllegalArgumentException | DateTimeParseException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        throw new RemoteException(
                "cannot list the snapshots: "
                        + (failures.isEmpty() ? "no host is running" : String.join("; ", failures)),
                false);
    }

    /** Returns a phrase such as {@code snapshot 1a2b3c4d of 2026-01-02T03:00:00Z, which is 5 hours old}. */
    public String describe(Instant now) {
        return "snapshot " + id + " of " + time + ", which is " + Wording.age(Duration.between(time, now)) + " old";
    }
}
