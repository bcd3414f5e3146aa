package io.skep.cli.command.operate;

import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.host.AwaitSsh;
import io.skep.drivers.host.PowerHost;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.provision.engine.step.CheckContainerStart;
import io.skep.provision.engine.step.RebootHost;
import io.skep.provision.engine.step.RecordContainers;
import io.skep.provision.engine.step.StartContainers;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.ShutdownPlan;
import io.skep.swarm.node.drain.DrainOperations;
import io.skep.swarm.node.model.ManualDrain;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Builds the steps that power managed hosts off and on, including the steps that drain their nodes beforehand and
 * reactivate them afterward.
 */
record PowerSteps(State state, ReadContext context, Topology topology) {

    /**
     * The steps of a power operation, in execution order.
     *
     * @param refusal the reason why none of the steps may run, if the operation is refused
     */
    record PowerPlan(List<Step> steps, Optional<String> refusal, List<Diagnostic> warnings) {
        PowerPlan(List<Step> steps, Optional<String> refusal) {
            this(steps, refusal, List.of());
        }
    }

    /**
     * Plans powering off some hosts. Their tasks are moved to other nodes first, and the remaining managers must have
     * quorum.
     */
    PowerPlan stop(SortedSet<Address> hosts, Power offState) throws RemoteException, InterruptedException {
        // Build the power steps first, because that fails if a driver cannot power off its host. Otherwise the user
        // might resolve a refusal about the swarm, only to learn that the host cannot be stopped anyway.
        SortedMap<Address, PowerHost> powerOff = new TreeMap<>();
        hosts.forEach(host -> powerOff.put(host, powerStep(host, offState)));
        List<Address> members = hosts.stream().filter(this::isSwarmMember).toList();
        Optional<ShutdownPlan> shutdown = members.isEmpty()
                ? Optional.empty()
                : Optional.of(ShutdownPlan.of(context, members, /* restart= */ false, /* force= */ false));
        List<Step> steps = new ArrayList<>();
        for (Address host : hosts) {
            shutdown.ifPresent(plan -> steps.addAll(plan.stepsBefore(host.node(), surge())));
            steps.add(Objects.requireNonNull(powerOff.get(host)));
        }
        return new PowerPlan(
                steps,
                shutdown.flatMap(ShutdownPlan::refusalReason),
                shutdown.map(ShutdownPlan::warnings).orElse(List.of()));
    }

    /**
     * Plans powering off all hosts. Managers stop first, because they would otherwise reschedule the tasks of each
     * stopped host on the remaining ones.
     */
    PowerPlan stopAll(SortedSet<Address> hosts, Power offState) {
        SortedSet<Address> managers = context.findByOutput(Kinds.NODE, "role", "manager");
        List<Step> steps = hosts.stream()
                .sorted(Comparator.comparing((Address host) -> !managers.contains(host.node())))
                .<Step>map(host -> powerStep(host, offState))
                .toList();
        return new PowerPlan(steps, Optional.empty());
    }

    /**
     * Plans powering on hosts and reactivating the nodes that a command such as {@code skep stop} drained. Sends no
     * other request to the swarm, because the whole swarm may be powered off.
     */
    PowerPlan start(SortedSet<Address> hosts) {
        List<Step> steps = new ArrayList<>();
        List<Step> sshWaits = new ArrayList<>();
        for (Address host : sortByIpAddress(hosts)) {
            PowerHost powerOn = powerStep(host, Power.ON);
            steps.add(powerOn);
            sshWaits.add(new AwaitSsh(host, powerOn.name()));
        }
        steps.addAll(sshWaits);
        for (Address host : hosts) {
            Address node = host.node();
            if (ManualDrain.drainedAt(context.outputs(node)).isPresent() && isConfiguredActive(node)) {
                steps.addAll(ShutdownPlan.stepsAfter(node, /* activate= */ true));
            }
        }
        return new PowerPlan(steps, Optional.empty());
    }

    /** Plans a rolling restart. Each host is back in the swarm before the next one is powered off. */
    PowerPlan restart(SortedSet<Address> hosts, boolean force) throws RemoteException, InterruptedException {
        List<Step> steps = new ArrayList<>();
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address host : hosts) {
            Address node = host.node();
            if (isSwarmMember(host)) {
                ShutdownPlan shutdown = ShutdownPlan.of(context, List.of(host), /* restart= */ true, force);
                if (shutdown.refusalReason().isPresent()) {
                    return new PowerPlan(List.of(), shutdown.refusalReason());
                }
                steps.addAll(shutdown.stepsBefore(node, surge()));
                warnings.addAll(shutdown.warnings());
            }
            boolean hasEngine = state.resource(host.engine()).isPresent();
            if (hasEngine) {
                steps.add(new RecordContainers(host));
            }
            steps.addAll(rebootSteps(host));
            if (isSwarmMember(host)) {
                steps.add(new CheckContainerStart(node));
                steps.addAll(ShutdownPlan.stepsAfter(node, isConfiguredActive(node)));
            }
            if (hasEngine) {
                steps.add(new StartContainers(isSwarmMember(host) ? node : host));
            }
        }
        return new PowerPlan(steps, Optional.empty(), warnings);
    }

    /** Returns the steps that power a host off and on again. A host that cannot be power-cycled is rebooted instead. */
    private List<Step> rebootSteps(Address host) {
        if (!PowerHost.canCycle(host, state.resource(host).orElseThrow().spec())) {
            return List.of(new RebootHost(host));
        }
        PowerHost powerOn = powerStep(host, Power.ON);
        return List.of(powerStep(host, Power.OFF), powerOn, new AwaitSsh(host, powerOn.name()));
    }

    private PowerHost powerStep(Address host, Power desired) {
        return PowerHost.of(host, state.resource(host).orElseThrow().spec(), desired);
    }

    private boolean isSwarmMember(Address host) {
        return state.resource(host.node()).isPresent();
    }

    /** Returns the swarm's {@code upgrade.surge}, which says which services start extra tasks before a drain. */
    private String surge() {
        return DrainOperations.surge(topology.spec(Cluster.ADDRESS));
    }

    /** Returns whether the topology leaves the node's availability unset or sets it to {@code active}. */
    private boolean isConfiguredActive(Address node) {
        return NodeSpec.of(topology.spec(node)).isActive();
    }

    /**
     * Sorts hosts by IP address. This matters for hosts that are containers: Docker assigns the lowest free address to
     * each container that starts, so starting them in this order gives each its previous address.
     */
    private List<Address> sortByIpAddress(Collection<Address> hosts) {
        // Compare the length first, so that 10.0.0.9 comes before 10.0.0.10.
        return hosts.stream()
                .sorted(Comparator.comparingInt(
                                (Address host) -> privateAddress(host).length())
                        .thenComparing(this::privateAddress))
                .toList();
    }

    private String privateAddress(Address host) {
        return HostOutputs.of(context.outputs(host)).privateAddress().orElse("");
    }
}
