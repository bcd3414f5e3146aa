package io.skep.cli.health;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.Values;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.settings.SwarmSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The inputs from which {@link ClusterHealth} is judged. A command such as {@code status} reads them all at once.
 * {@code skep ui} reads the state and the swarm more often than the hosts, so there {@code state} and {@code swarm} may
 * be newer than {@code cluster}.
 *
 * @param operation the operation of another process that holds the state lock
 * @param cluster empty until the hosts have been read
 * @param swarm the last report of a manager; it is outdated if there is a {@code swarmError}
 * @param swarmError why no manager responded to the latest read
 * @param findings the results of the checks that only {@code doctor} runs
 */
public record HealthInputs(
        State state,
        Optional<RunningOperation> operation,
        Optional<ClusterReading> cluster,
        Optional<SwarmStatus> swarm,
        Optional<String> swarmError,
        List<Problem> findings,
        Instant now) {

    /** Returns the inputs of a command that has read everything at once. */
    public static HealthInputs of(
            ClusterReading cluster, Optional<RunningOperation> operation, List<Problem> findings) {
        return new HealthInputs(
                cluster.state(),
                operation,
                Optional.of(cluster),
                cluster.swarm(),
                cluster.swarmError(),
                findings,
                cluster.refresh().context().now());
    }

    /** Returns whether another process is changing the cluster, so that unfinished changes and drift are expected. */
    boolean isChanging() {
        return operation.filter(RunningOperation::isAtWork).isPresent();
    }

    /** Returns the managers' report, unless it is outdated. */
    Optional<SwarmStatus> currentSwarm() {
        return swarm.filter(_ -> swarmError.isEmpty());
    }

    /** Returns what was observed of a resource, unless it was being created or destroyed. */
    Optional<Observed> observed(Address address) {
        return cluster.filter(reading -> isCreated(reading.state(), address)).map(reading -> reading.observed(address));
    }

    /** Returns the condition of a host, unless it was being created or destroyed. */
    Optional<Reachability> reachability(Address host) {
        return cluster.filter(reading -> isCreated(reading.state(), host)).map(reading -> reading.reachability(host));
    }

    /** Returns the declared volumes. There are none until the hosts have been read. */
    public List<VolumeHealth> volumes() {
        return cluster.map(ClusterReading::volumes).orElse(List.of());
    }

    Optional<HostProbe> probe(Address host) {
        return cluster.map(reading -> reading.probes().get(host));
    }

    public Optional<String> storedOutput(Address address, String name) {
        return state.resource(address).flatMap(stored -> Values.textOf(stored.outputs(), name));
    }

    boolean isPending(Address address) {
        return state.resource(address).filter(ResourceState::isPending).isPresent();
    }

    /** Returns whether managers need the unlock key after a restart, as far as is known. */
    boolean isAutolocked() {
        return state.resource(Cluster.ADDRESS)
                        .flatMap(
                                stored -> SwarmSpec.of(stored.spec()).autolock().known())
                        .orElse(false)
                || cluster.stream()
                        .flatMap(reading -> reading.probes().values().stream())
                        .flatMap(probe -> probe.membership().stream())
                        .anyMatch(membership ->
                                membership.isLocked() || membership.cluster().isAutolocked());
    }

    /** Returns whether a resource is in the state, and is neither being created nor being destroyed. */
    static boolean isCreated(State state, Address address) {
        return state.resource(address)
                .filter(stored ->
                        stored.status() != ResourceStatus.CREATING && stored.status() != ResourceStatus.REMOVING)
                .isPresent();
    }
}
