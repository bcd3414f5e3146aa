package io.skep.cli.machine.host;

import static io.skep.cli.machine.host.DriverMapping.DRIVER_BLOCK;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.nio.file.Path;

/** Calls the {@link Driver} of a machine in the store, and reads the machine's status through it. */
record DriverClient(MachineContext context, DriverMapping mapping) implements MachineReader {
    static final String NOT_RUNNING_MESSAGE = "Host is not running";

    interface DriverQuery<T> {
        T run(Site site, HostTag tag) throws RemoteException, InterruptedException;
    }

    interface DriverAction {
        void run(Site site, HostTag tag) throws RemoteException, InterruptedException;
    }

    /** Runs the operation, and converts a failure to a {@link MachineError} whose message starts with the prefix. */
    static <T> T callOrFail(String prefix, ApiCall<T> operation) {
        try {
            return operation.call();
        } catch (RemoteException | UserError e) {
            throw MachineError.failed(prefix + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MachineError.failed(prefix + "the operation was interrupted.");
        }
    }

    <T> T query(MachineConfig machine, DriverQuery<T> query) {
        Ownership owner = new Ownership("machine", machine.lineage());
        Path directory = context.store().directory(machine.name());
        // docker-machine prints no driver progress for existing hosts that it adopts.
        boolean quiet = mapping.driver(machine).adopts();
        Site site = new Site(owner, directory, directory, mapping.settings(machine), line -> {
            if (!quiet) {
                context.announce("(" + machine.name() + ") " + line);
            }
        });
        HostTag tag = new HostTag(owner, Address.of(Kinds.HOST, MachineTopology.HOST_NAME), machine.name());
        return callOrFail("", () -> query.run(site, tag));
    }

    void run(MachineConfig machine, DriverAction action) {
        query(machine, (site, tag) -> {
            action.run(site, tag);
            return machine;
        });
    }

    Found find(MachineConfig machine) {
        return query(machine, mapping.driver(machine)::find)
                .orElseThrow(() -> MachineError.failed("machine does not exist"));
    }

    @Override
    public boolean hasSsh() {
        return mapping.hasSsh();
    }

    @Override
    public MachineState state(MachineConfig machine) {
        Driver driver = mapping.driver(machine);
        if (driver instanceof StatusReporter reporter) {
            return query(machine, reporter::state);
        }
        // A driver that adopts existing hosts also finds hosts that are down, so probe the SSH port.
        boolean running = find(machine)
                .endpoint()
                .filter(ssh -> !driver.adopts() || MachineAccess.isRunning(ssh.address(), ssh.port()))
                .isPresent();
        return running ? MachineState.RUNNING : MachineState.STOPPED;
    }

    @Override
    public String address(MachineConfig machine) {
        if (mapping.driver(machine) instanceof StatusReporter reporter) {
            return query(machine, reporter::address);
        }
        String address = machine.text(DRIVER_BLOCK, "IPAddress");
        if (address.isEmpty() && machine.hasLineage()) {
            throw MachineError.failed("Machine \"" + machine.name() + "\" was not fully created. To resume, run: "
                    + context.program() + " provision " + machine.name());
        }
        return address;
    }

    @Override
    public String url(MachineConfig machine) {
        if (mapping.driver(machine) instanceof StatusReporter reporter) {
            return query(machine, reporter::engineUrl);
        }
        if (state(machine) != MachineState.RUNNING) {
            throw MachineError.failed(NOT_RUNNING_MESSAGE);
        }
        return access(machine).engineUrl();
    }

    @Override
    public MachineAccess access(MachineConfig machine) {
        if (mapping.driver(machine) instanceof StatusReporter reporter) {
            return query(machine, reporter::access);
        }
        int enginePort = machine.number(DRIVER_BLOCK, "EnginePort");
        return new MachineAccess(
                address(machine),
                machine.number(DRIVER_BLOCK, "SSHPort"),
                machine.text(DRIVER_BLOCK, "SSHUser"),
                machine.text(DRIVER_BLOCK, "SSHKeyPath"),
                enginePort == 0 ? MachineAccess.DEFAULT_ENGINE_PORT : enginePort);
    }
}
