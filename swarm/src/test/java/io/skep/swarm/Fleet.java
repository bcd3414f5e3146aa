package io.skep.swarm;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.SwarmType;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakePlanContext;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.fake.FakeSwarmContext;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.NodeType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A test fixture of fake hosts with engines, with shortcuts for forming a swarm from them. */
public final class Fleet {

    public static final Ownership OURS = new Ownership("shop", "3f0c6f3e-0000-4000-8000-000000000001");

    public final FakeSwarmContext world = new FakeSwarmContext(OURS);
    public final SortedMap<String, FakeEngine> engines = new TreeMap<>();
    public final ResourceType swarm = new SwarmType();
    public final ResourceType node = new NodeType(_ -> List.of());

    public Fleet(String... names) {
        int last = 10;
        for (String name : names) {
            String address = "10.0.0." + last++;
            FakeEngine engine = new FakeEngine(name, address);
            engines.put(name, engine);
            world.with(name, address, engine);
        }
    }

    public FakeEngine engine(String name) {
        return Objects.requireNonNull(engines.get(name));
    }

    /**
     * Initializes a swarm and joins the members, each given in the form {@code a=manager}. Managers must come first.
     */
    public Fleet formed(String... members) throws RemoteException, InterruptedException {
        FakePlanContext planned = new FakePlanContext();
        for (String member : members) {
            planned.wants(node(member), spec(role(member)));
        }
        world.run(swarm.steps(new Change.Create(Cluster.ADDRESS, Entries.NONE, false), planned));
        for (String member : members) {
            world.run(join(node(member), role(member)));
        }
        return this;
    }

    public List<Step> join(Address address, String role) {
        return node.steps(new Change.Create(address, spec(role), false), new FakePlanContext());
    }

    /** Returns the steps that change a node's role in a swarm that is not being destroyed. */
    public List<Step> role(Address address, String from, String to) {
        return node.steps(new Change.Update(address, spec(from), spec(to), List.of()), staying());
    }

    /** Returns the steps that remove a node from a swarm that is not being destroyed. */
    public List<Step> removal(Address address, String role) {
        return node.steps(new Change.Delete(address, spec(role), "gone"), staying());
    }

    /** Returns a plan context that still has a manager, so that the swarm is not destroyed. */
    public static FakePlanContext staying() {
        return new FakePlanContext().wants(Address.of("node", "stays"), spec("manager"));
    }

    public Observed look(Address address, String role) throws InterruptedException {
        return world.look(node, address, Optional.of(spec(role)));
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
