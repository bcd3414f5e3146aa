package io.skep.drivers.fake;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.fake.FakeMachines.Machine;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An in-memory driver that satisfies the driver contract. It creates each machine in two steps. Its addresses are not
 * reachable.
 */
public final class FakeDriver implements Driver, PowerControl {

    private final FakeMachines machines;
    private final Consumer<String> afterMutation;

    /** Creates a driver for machines that may outlive it. */
    public FakeDriver(FakeMachines machines) {
        this(machines, mutation -> {});
    }

    /**
     * Creates a driver with a mutation hook.
     *
     * @param afterMutation called after every change; may throw to simulate a killed process
     */
    public FakeDriver(FakeMachines machines, Consumer<String> afterMutation) {
        this.machines = machines;
        this.afterMutation = afterMutation;
    }

    @Override
    public String name() {
        return "fake";
    }

    @Override
    public Schema settings() {
        return Schema.of(
                Attribute.optional("size", new Type.Text(), "How large it is.").replacing(),
                Attribute.optional("user", new Type.Text(), "Whom to log in as."));
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) {
        return findMachine(tag).map(FakeDriver::toFound);
    }

    @Override
    public List<Tagged> listHosts(Site site) {
        return machines.all().values().stream()
                .filter(machine ->
                        machine.tag().owner().topology().equals(site.owner().topology()))
                .map(machine -> new Tagged(machine.tag(), toFound(machine)))
                .toList();
    }

    @Override
    public Found create(Site site, HostTag tag) {
        if (findMachine(tag).isEmpty()) {
            machines.add(tag, site.settings());
            afterMutation.accept("add");
        }
        if (!findMachine(tag).orElseThrow().running()) {
            machines.start(tag);
            afterMutation.accept("start");
        }
        return toFound(findMachine(tag).orElseThrow());
    }

    @Override
    public void destroy(Site site, HostTag tag) {
        Machine machine = machines.all().get(FakeMachines.nameFor(tag));
        if (machine != null && machine.tag().equals(tag)) {
            machines.remove(tag);
            afterMutation.accept("remove");
        }
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) {
        switch (desired) {
            case OFF, KILLED, SAVED -> machines.stop(tag);
            case ON -> machines.start(tag);
        }
        afterMutation.accept("power");
    }

    private Optional<Machine> findMachine(HostTag tag) {
        Optional<Machine> machine = Optional.ofNullable(machines.all().get(FakeMachines.nameFor(tag)));
        if (machine.isPresent() && !machine.get().tag().equals(tag)) {
            throw new ForeignHost("A machine named " + FakeMachines.nameFor(tag) + " already exists, and it belongs to "
                    + machine.get().tag() + ".");
        }
        return machine;
    }

    private static Found toFound(Machine machine) {
        Endpoint endpoint = new Endpoint(
                "10.9.0." + machine.number(),
                22,
                "root",
                Optional.empty(),
                new HostTrust.PublicKey("ssh-ed25519 FAKE" + machine.number()));
        return new Found(
                "fake-" + machine.number(),
                machine.running(),
                machine.running() ? Optional.of(endpoint) : Optional.empty(),
                Optional.empty(),
                machine.settings());
    }
}
