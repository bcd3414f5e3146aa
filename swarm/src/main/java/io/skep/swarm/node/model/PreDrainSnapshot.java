package io.skep.swarm.node.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The status of a node and of the services before the node is drained. It is stored as a node output until the node has
 * been checked, so that a retry or a resumed run does not mistake the effects of the drain for the baseline.
 *
 * @param availability the node's availability
 * @param running the number of tasks that were running as desired, by service ID. For a global service, only its task
 *     on this node counts.
 * @param degraded the IDs of services that had fewer tasks than desired, or whose tasks on the node were not running
 * @param overlayConnected whether overlay traffic flowed between the node and its peers
 */
public record PreDrainSnapshot(
        String availability,
        SortedMap<String, Long> running,
        @Named(DEGRADED) List<String> degraded,
        @Named(OVERLAY) boolean overlayConnected) {

    private static final String OUTPUT = "before_upgrade";
    private static final String AVAILABILITY = "availability";
    private static final String RUNNING = "running";
    private static final String DEGRADED = "lacking";
    private static final String OVERLAY = "overlay";
    private static final SpecReader<PreDrainSnapshot> READER = SpecReader.of(PreDrainSnapshot.class);

    public PreDrainSnapshot {
        degraded = List.copyOf(degraded);
    }

    /**
     * Creates the snapshot for a node that is about to be drained.
     *
     * @param services the status of every replicated service
     * @param globalOnNode the IDs of the global services that run a task on the node
     * @param degradedOnNode the IDs of the services with a task on the node that should run but does not
     */
    public static PreDrainSnapshot of(
            String nodeId,
            String availability,
            List<ReplicaStatus> services,
            Collection<String> globalOnNode,
            Collection<String> degradedOnNode,
            boolean overlayConnected) {
        TreeMap<String, Long> running = new TreeMap<>();
        // Do not count tasks that Swarm will not replace, because waiting for them would never end.
        services.forEach(service -> running.put(
                service.id(),
                service.lossOn(nodeId).isPresent() ? service.runningElsewhere(nodeId) : service.totalRunning()));
        globalOnNode.forEach(id -> running.put(id, 1L));
        TreeSet<String> degraded = new TreeSet<>(degradedOnNode);
        services.stream()
                .filter(service ->
                        service.isDegraded() || service.lossOn(nodeId).isPresent())
                .map(ReplicaStatus::id)
                .forEach(degraded::add);
        return new PreDrainSnapshot(availability, running, List.copyOf(degraded), overlayConnected);
    }

    /** Returns the snapshot in a node's outputs, or empty if there is none. */
    public static Optional<PreDrainSnapshot> fromOutputs(Entries outputs) {
        return outputs.get(OUTPUT) instanceof Entries snapshot
                        && !snapshot.entries().isEmpty()
                ? Optional.of(READER.read(snapshot))
                : Optional.empty();
    }

    /** Returns a node's snapshot, or throws an error that names the node. */
    public static PreDrainSnapshot required(ReadContext context, Address node) throws RemoteException {
        return fromOutputs(context.outputs(node))
                .orElseThrow(() -> new RemoteException(
                        node.label() + ": the status of the services before the drain was not recorded",
                        /* retryable= */ false));
    }

    /** Returns the snapshot as node outputs. */
    public Entries outputs() {
        return Entries.NONE.with(
                OUTPUT,
                Entries.NONE
                        .with(AVAILABILITY, Values.text(availability))
                        .with(RUNNING, Parts.toEntries(running, Values::number))
                        .with(OVERLAY, Values.bool(overlayConnected))
                        .with(DEGRADED, Values.texts(degraded)));
    }

    /** Adds the stored snapshot, if there is one, to a node's refreshed outputs. */
    public static Entries carryOver(Entries stored, Entries outputs) {
        return fromOutputs(stored).isPresent() ? outputs.with(OUTPUT, stored.get(OUTPUT)) : outputs;
    }

    /** Returns the outputs that clear a node's snapshot. */
    public static Entries cleared() {
        return Entries.NONE.with(OUTPUT, Entries.NONE);
    }

    /**
     * Returns how many tasks of a service must run without the node: as many as ran before, but no more than its
     * current replica count.
     */
    public long requiredTasks(ReplicaStatus status) {
        return Math.min(running.getOrDefault(status.id(), 0L), status.replicas());
    }

    /** Returns whether the service was already degraded before the drain. */
    public boolean wasDegraded(String serviceId) {
        return degraded.contains(serviceId);
    }
}
