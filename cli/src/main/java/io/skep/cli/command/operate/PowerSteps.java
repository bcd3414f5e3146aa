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
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.CheckContainerStart;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.ShutdownPlan;
import io.skep.swarm.node.drain.DrainOperations;
import io.skep.swarm.node.model.ManualDrain;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Builds the steps that power hosts in the state off and on, including the swarm operations needed before and after.
 */
record PowerSteps(State state, ReadContext window, Topology topology) {

    /**
     * The steps of a power operation, in execution order.
     *
     * @param refusal the reason why none of the steps may run, if the operation is refused
     */
    record Intended(List<Step> steps, Optional<String> refusal, List<Diagnostic> warnings) {
        Intended(List<Step> steps, Optional<String> refusal) {
            this(steps, refusal, List.of());
        }
    }

    /**
     * Plans powering off some hosts. Their tasks are moved to other nodes first, and the remaining managers must have
     * quorum.
     */
    Intended stop(SortedSet<Address> hosts, Power off) throws RemoteException, InterruptedException {
        List<Address> members = hosts.stream().filter(this::member).toList();
        Optional<ShutdownPlan> absence =
                members.isEmpty() ? Optional.empty() : Optional.of(ShutdownPlan.of(window, members, false));
        List<Step> steps = new ArrayList<>();
        for (Address host : hosts) {
            absence.ifPresent(each -> steps.addAll(each.before(host.as("node"), surge())));
            steps.add(power(host, off));
        }
        return new Intended(
                steps,
                absence.flatMap(ShutdownPlan::refusal),
                absence.map(ShutdownPlan::warnings).orElse(List.of()));
    }

    /**
     * Plans powering off all hosts. Managers stop first, because they would otherwise reschedule the tasks of each
     * stopped host on the remaining ones.
     */
    Intended stopAll(SortedSet<Address> hosts, Power off) {
        SortedSet<Address> managers = window.having("node", "role", "manager");
        List<Step> steps = hosts.stream()
                .sorted(Comparator.comparing((Address host) -> !managers.contains(host.as("node"))))
                .<Step>map(host -> power(host, off))
                .toList();
        return new Intended(steps, Optional.empty());
    }

    /**
     * Plans powering on hosts, and reactivating the nodes that a command drained. Makes no other request to the swarm,
     * because the whole swarm may be powered off.
     */
    Intended start(SortedSet<Address> hosts) {
        List<Step> steps = new ArrayList<>();
        List<Step> reached = new ArrayList<>();
        for (Address host : byAddress(hosts)) {
            PowerHost on = power(host, Power.ON);
            steps.add(on);
            reached.add(new AwaitSsh(host, on.name()));
        }
        steps.addAll(reached);
        for (Address host : hosts) {
            Address node = host.as("node");
            if (ManualDrain.since(window.outputs(node)).isPresent() && mayHaveTasks(node)) {
                steps.addAll(ShutdownPlan.after(node, true));
            }
        }
        return new Intended(steps, Optional.empty());
    }

    /** Plans a rolling restart. Each host is back in the swarm before the next one is powered off. */
    Intended restart(SortedSet<Address> hosts) throws RemoteException, InterruptedException {
        List<Step> steps = new ArrayList<>();
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address host : hosts) {
            Address node = host.as("node");
            if (member(host)) {
                ShutdownPlan absence = ShutdownPlan.of(window, List.of(host), true);
                if (absence.refusal().isPresent()) {
                    return new Intended(List.of(), absence.refusal());
                }
                steps.addAll(absence.before(node, surge()));
                warnings.addAll(absence.warnings());
            }
            PowerHost on = power(host, Power.ON);
            steps.addAll(List.of(power(host, Power.OFF), on, new AwaitSsh(host, on.name())));
            if (member(host)) {
                steps.add(new CheckContainerStart(node));
                steps.addAll(ShutdownPlan.after(node, mayHaveTasks(node)));
            }
        }
        return new Intended(steps, Optional.empty(), warnings);
    }

    private PowerHost power(Address host, Power wanted) {
        return PowerHost.of(host, state.recorded(host).orElseThrow().spec(), wanted);
    }

    private boolean member(Address host) {
        return state.recorded(host.as("node")).isPresent();
    }

    private String surge() {
        return DrainOperations.surge(DrainCommand.spec(topology, Cluster.ADDRESS));
    }

    /** Returns whether the topology leaves the node's availability unset or sets it to {@code active}. */
    private boolean mayHaveTasks(Address node) {
        return Values.textOf(DrainCommand.spec(topology, node), "availability")
                .filter(word -> !word.equals("active"))
                .isEmpty();
    }

    /**
     * Sorts hosts by IP address. An engine assigns the lowest free address to each container that starts, so starting
     * hosts in this order gives each its previous address.
     */
    private List<Address> byAddress(Collection<Address> hosts) {
        return hosts.stream()
                .sorted(Comparator.comparingInt((Address host) -> address(host).length())
                        .thenComparing(this::address))
                .toList();
    }

    private String address(Address host) {
        return Values.textOf(window.outputs(host), "private_address").orElse("");
    }
}
