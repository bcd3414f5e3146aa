package io.skep.swarm;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.SwarmType;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.fake.FakeSwarmContext;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.node.NodeType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A test fixture of fake hosts with engines, with shortcuts for forming a swarm from them. */
public final class Fleet {

    public static final Ownership OWNERSHIP = new Ownership("shop", "3f0c6f3e-0000-4000-8000-000000000001");

    public final FakeSwarmContext context = new FakeSwarmContext(OWNERSHIP);
    public final SortedMap<String, FakeEngine> engines = new TreeMap<>();
    public final ResourceType swarm = new SwarmType();
    public final ResourceType node = new NodeType(_ -> List.of(), SwarmTeardown.NEVER);

    public Fleet(String... names) {
        int lastOctet = 10;
        for (String name : names) {
            String address = "10.0.0." + lastOctet++;
            FakeEngine engine = new FakeEngine(name, address);
            engines.put(name, engine);
            context.withHost(name, address, engine);
        }
    }

    public FakeEngine engine(String name) {
        return Objects.requireNonNull(engines.get(name));
    }

    /**
     * Initializes a swarm and joins the members, each given in the form {@code a=manager}. Managers must come first.
     */
    public Fleet formSwarm(String... members) throws RemoteException, InterruptedException {
        FakePlanContext plan = new FakePlanContext();
        for (String member : members) {
            plan.withDesired(node(member), spec(role(member)));
        }
        context.run(swarm.createSteps(new Change.Create(Cluster.ADDRESS, Entries.NONE, false), plan));
        for (String member : members) {
            context.run(joinSteps(node(member), role(member)));
        }
        return this;
    }

    public List<Step> joinSteps(Address address, String role) {
        return node.createSteps(new Change.Create(address, spec(role), false), new FakePlanContext());
    }

    /** Returns the steps that change a node's role in a swarm that is not being destroyed. */
    public List<Step> role(Address address, String from, String to) {
        return node.updateSteps(new Change.Update(address, spec(from), spec(to), List.of()), planKeepingSwarm());
    }

    /** Returns the steps that remove a node from a swarm that is not being destroyed. */
    public List<Step> removalSteps(Address address, String role) {
        return node.deleteSteps(new Change.Delete(address, spec(role), "gone"), planKeepingSwarm());
    }

    /** Replaces a node as a plan does: with the steps of a delete, then those of a create. */
    public void replace(Address address, Entries before, Entries after) throws RemoteException, InterruptedException {
        FakePlanContext plan = planKeepingSwarm()
                .withChange(new Change.Replace(address, before, after, List.of(), false, Change.Cause.DIFFERENCES));
        context.run(node.deleteSteps(new Change.Delete(address, before, "it is being replaced"), plan));
        context.run(node.createSteps(new Change.Create(address, after, false), plan));
    }

    /** Returns a plan context that still has a manager, so that the swarm is not destroyed. */
    public static FakePlanContext planKeepingSwarm() {
        return new FakePlanContext().withDesired(Address.of("node", "stays"), spec("manager"));
    }

    public Observed readNode(Address address, String role) throws InterruptedException {
        return context.connectReadOnly(node, address, Optional.of(spec(role)));
    }

    /** Returns the swarm that a host belongs to. */
    public FakeSwarm swarmOf(String name) {
        return Objects.requireNonNull(engine(name).swarm());
    }

    public static Address node(String name) {
        return Address.of("node", name.split("=", 2)[0]);
    }

    public static Entries spec(String role) {
        return Entries.NONE
                .with("role", Values.text(role))
                .with("availability", Values.text("active"))
                .with("labels", Values.textEntries(Map.of("size", "small")))
                .with("joined", Values.bool(true));
    }

    private static String role(String member) {
        return member.split("=", 2)[1];
    }
}
