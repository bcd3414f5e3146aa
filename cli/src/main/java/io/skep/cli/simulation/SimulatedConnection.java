package io.skep.cli.simulation;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.simulated.Fate;
import io.skep.provision.doctor.ContainerNetworking;
import io.skep.provision.doctor.SimulatedInspection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A connection to one simulated host. Operations complete immediately, unless the fleet injects a fault or the host is
 * unreachable.
 */
final class SimulatedConnection implements Connection {

    private static final CommandResult FULL = new CommandResult(1, "E: Write error - write (28: No space left on device)\n", "");

    private final SimulatedFleet world;
    private final int number;
    private final String name;

    SimulatedConnection(SimulatedFleet world, int number, String name) {
        this.world = world;
        this.number = number;
        this.name = name;
    }

    /** An operation on the host. */
    private interface Act<T> {
        T on(SimulatedHost host) throws RemoteException;
    }

    private <T> T done(String act, Act<T> what) throws RemoteException, InterruptedException {
        Fate fate = world.fate(number);
        fate.before(name, act);
        T result = what.on(world.reached(number, name));
        fate.after(name, act);
        return result;
    }

    @Override
    public CommandResult look(Command command) throws RemoteException, InterruptedException {
        if (command.changes()) {
            throw new IllegalArgumentException("not a read-only command: " + command);
        }
        return done("look", host -> answer(host, command));
    }

    @Override
    public CommandResult run(Command command) throws RemoteException, InterruptedException {
        return done("run " + command, host -> changed(host, command));
    }

    /** Runs a command entered by the user. Like a minimal system, a simulated host supports only a few commands. */
    @Override
    public int run(Command command, Consumer<String> out, Consumer<String> err)
            throws RemoteException, InterruptedException {
        CommandResult output = done(
                "run " + command,
                host -> typed(command)
                        .or(() -> host.computer().answer(command))
                        .orElseGet(() ->
                                new CommandResult(127, "", "sh: 1: " + command.line().split(" ", 2)[0] + ": not found\n")));
        output.out().lines().forEach(out);
        output.err().lines().forEach(err);
        return output.exit();
    }

    private Optional<CommandResult> typed(Command command) {
        return switch (command.line().split(" ", 2)[0]) {
            case "true" -> Optional.of(new CommandResult(0, "", ""));
            case "false" -> Optional.of(new CommandResult(1, "", ""));
            case "hostname" -> Optional.of(new CommandResult(0, name + "\n", ""));
            default -> Optional.empty();
        };
    }

    private CommandResult changed(SimulatedHost host, Command command) {
        CommandResult output = answer(host, command);
        host.ran(command);
        world.keep(host);
        return output;
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines)
            throws RemoteException, InterruptedException {
        CommandResult output = done(
                "detached " + command,
                host -> host.computer().left(id).orElseGet(() -> {
                    CommandResult left = host.diskFull() ? FULL : answer(host, command);
                    host.computer().leave(id, left);
                    host.ran(command);
                    world.keep(host);
                    return left;
                }));
        output.out().lines().forEach(lines);
        return output;
    }

    private CommandResult answer(SimulatedHost host, Command command) {
        if (host.firewallFlushed() && command.line().equals(ContainerNetworking.COMMAND.line())) {
            return new CommandResult(0, "Docker's iptables rules are missing from FORWARD\n", "");
        }
        return host.computer()
                .answer(command)
                .map(world::passed)
                .map(answer -> SimulatedInspection.timed(command, answer, world.clock(host)))
                .or(() -> host.engine().answer(command))
                .orElseThrow(() -> new IllegalStateException(
                        "simulated hosts do not support this command; add it to SimulatedComputer or SimulatedEngine: " + command));
    }

    @Override
    public Optional<byte[]> download(String path) throws RemoteException, InterruptedException {
        return done("look", host -> host.computer().file(path));
    }

    @Override
    public void upload(byte[] content, String path, String mode) throws RemoteException, InterruptedException {
        done("upload", host -> {
            checkDisk(host, path);
            host.computer().write(path, content);
            world.keep(host);
            return path;
        });
    }

    @Override
    public void upload(Path file, String path) throws RemoteException, InterruptedException {
        done("upload", host -> {
            checkDisk(host, path);
            try {
                host.computer().copy(file, path);
            } catch (IOException failed) {
                throw new RemoteException(name + ": cannot copy " + file, false, failed);
            }
            world.keep(host);
            return path;
        });
    }

    private void checkDisk(SimulatedHost host, String path) throws RemoteException {
        if (host.diskFull()) {
            throw new RemoteException(name + ": cannot write " + path + ": No space left on device", false);
        }
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException, InterruptedException {
        world.fate(number).before(name, "dial");
        SimulatedHost host = world.reached(number, name);
        if (!host.computer().engineRuns()) {
            throw new RemoteException(name + ": nothing is listening on " + socketPath, true);
        }
        return new SimulatedStream(host.engine().dial(socketPath), world.fate(number), name);
    }
}
