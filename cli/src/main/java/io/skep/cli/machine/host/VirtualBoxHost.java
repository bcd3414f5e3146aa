package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The driver {@code virtualbox}, by skep's own: Docker Machine's starts boot2docker, which is no longer made. Each machine is the only host of a
 * lineage, which is recorded before anything is made, so that what a kill leaves is found again.
 *
 * @param call for whom
 */
record VirtualBoxHost(MachineInvocation call) implements HostDriver {
    static final String NAME = "virtualbox";
    private static final String LINEAGE = "SkepLineage";

    /** Whether a machine is one of this driver, and not of Docker Machine's of the same name. */
    static boolean made(MachineConfig machine) {
        return !machine.text("Driver", LINEAGE).isEmpty();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<MachineFlag> flags() {
        return VirtualBoxFlags.ALL;
    }

    @Override
    public Map<String, @Nullable Object> fields(ParsedArguments typed) {
        Map<String, @Nullable Object> fields = VirtualBoxFlags.fields(typed, call.err());
        fields.put(LINEAGE, UUID.randomUUID().toString());
        return fields;
    }

    @Override
    public void check(MachineConfig machine) {
        try {
            List<String> problems = Drivers.named(NAME).problems(VirtualBoxFlags.settings(machine));
            if (!problems.isEmpty()) {
                throw MachineError.failed(String.join(" ", problems));
            }
            ask(machine, Driver::find);
        } catch (MachineError refused) {
            throw MachineError.notCreated("Error with pre-create check: \"" + refused.getMessage() + "\"");
        }
    }

    @Override
    public void create(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        finish(machine);
        new MachineProvisioner(call, machine).begin();
    }

    /** Makes what is missing of it, starts it, and records how it is reached. */
    @Override
    public void finish(MachineConfig machine) {
        if (!machine.text("Driver", "IPAddress").isEmpty()) {
            // Users of Docker Machine change these in VirtualBox.
            Entries now = found(machine).settings();
            Values.longOf(now, "cpus").ifPresent(cpus -> machine.put(cpus, "Driver", "CPU"));
            Values.longOf(now, "memory").ifPresent(bytes -> machine.put(bytes >> 20, "Driver", "Memory"));
        }
        Found host = ask(machine, Driver::create);
        Endpoint way = host.endpoint().orElseThrow();
        machine.put(host.privateAddress().orElseThrow(), "Driver", "IPAddress");
        machine.put(way.user(), "Driver", "SSHUser");
        machine.put(22, "Driver", "SSHPort");
        machine.put(way.credentials().key().orElseThrow().toString(), "Driver", "SSHKeyPath");
        if (way.trust() instanceof HostTrust.PublicKey(String line)) {
            new MachineHostKey(call, machine).know(access(machine), line);
        }
        call.store().save(machine);
    }

    @Override
    public boolean reached() {
        return true;
    }

    @Override
    public MachineAccess access(MachineConfig machine) {
        return new MachineAccess(
                address(machine),
                machine.number("Driver", "SSHPort"),
                machine.text("Driver", "SSHUser"),
                machine.text("Driver", "SSHKeyPath"),
                MachineAccess.ENGINE);
    }

    @Override
    public MachineState state(MachineConfig machine) {
        return found(machine).endpoint().isPresent() ? MachineState.RUNNING : MachineState.STOPPED;
    }

    @Override
    public String url(MachineConfig machine) {
        if (state(machine) != MachineState.RUNNING) {
            throw MachineError.failed("Host is not running");
        }
        return "tcp://" + address(machine) + ":" + MachineAccess.ENGINE;
    }

    @Override
    public String address(MachineConfig machine) {
        String address = machine.text("Driver", "IPAddress");
        if (address.isEmpty()) {
            throw MachineError.failed("Machine \"" + machine.name() + "\" was never finished. To go on with it, type: "
                    + call.program() + " provision " + machine.name());
        }
        return address;
    }

    @Override
    public void start(MachineConfig machine) throws InterruptedException {
        finish(machine);
        new StartedEngine(call, machine).await();
    }

    @Override
    public void stop(MachineConfig machine) {
        turn(machine, PowerControl.Power.OFF);
    }

    @Override
    public void kill(MachineConfig machine) {
        turn(machine, PowerControl.Power.KILLED);
    }

    @Override
    public void restart(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        if (state(machine) == MachineState.RUNNING) {
            stop(machine);
        }
        start(machine);
    }

    @Override
    public void remove(MachineInvocation call, MachineConfig machine) {
        ask(machine, (driver, site, tag) -> {
            driver.destroy(site, tag);
            return machine;
        });
    }

    private Found found(MachineConfig machine) {
        return ask(machine, Driver::find).orElseThrow(() -> MachineError.failed("machine does not exist"));
    }

    private void turn(MachineConfig machine, PowerControl.Power wanted) {
        ask(machine, (driver, site, tag) -> {
            ((PowerControl) driver).power(site, tag, wanted);
            return machine;
        });
    }

    private interface Asking<T> {
        T of(Driver driver, Site site, HostTag tag) throws RemoteException, InterruptedException;
    }

    private <T> T ask(MachineConfig machine, Asking<T> asking) {
        Ownership owner = new Ownership("machine", machine.text("Driver", LINEAGE));
        Path folder = call.store().folder(machine.name());
        Site site = new Site(owner, folder, folder, VirtualBoxFlags.settings(machine), line -> {
            call.out().println("(" + machine.name() + ") " + line);
            call.out().flush();
        });
        HostTag tag = new HostTag(owner, Address.of("host", MachineTopology.HOST), machine.name());
        return PluginMachine.answered("", () -> asking.of(Drivers.named(NAME), site, tag));
    }
}
