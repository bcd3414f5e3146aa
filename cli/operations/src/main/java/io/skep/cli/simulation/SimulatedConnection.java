package io.skep.cli.simulation;

import io.skep.drivers.host.login.LoginScript;
import io.skep.plans.hook.RunHook;
import io.skep.plans.log.DebugLog;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.simulated.Fate;
import io.skep.provision.doctor.ContainerNetworking;
import io.skep.provision.doctor.LatencyProbe;
import io.skep.provision.doctor.SimulatedInspection;
import io.skep.provision.firewall.swarm.NodeContacts;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.service.database.DataDirectory;
import io.skep.swarm.service.mount.SimulatedTaskFiles;
import io.skep.swarm.volume.bind.BindSurvey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A connection to one simulated host. Operations complete immediately, unless the fleet injects a fault or the host is
 * unreachable.
 */
final class SimulatedConnection implements Connection {

    private static final CommandResult DISK_FULL_RESULT =
            new CommandResult(1, "E: Write error - write (28: No space left on device)\n", "");

    private final SimulatedFleet fleet;
    private final int machineNumber;
    private final String hostName;

    SimulatedConnection(SimulatedFleet fleet, int machineNumber, String hostName) {
        this.fleet = fleet;
        this.machineNumber = machineNumber;
        this.hostName = hostName;
    }

    /** An operation on the host. */
    private interface HostOperation<T> {
        T apply(SimulatedHost host) throws RemoteException;
    }

    private <T> T execute(String description, HostOperation<T> operation) throws RemoteException, InterruptedException {
        Fate faultInjector = fleet.faultInjectorFor(machineNumber);
        faultInjector.before(hostName, description);
        T result = operation.apply(fleet.requireReachable(machineNumber, hostName));
        faultInjector.after(hostName, description);
        return result;
    }

    /** Executes a command, and logs it as a real connection does. */
    private CommandResult execute(String description, Command command, HostOperation<CommandResult> operation)
            throws RemoteException, InterruptedException {
        try (DebugLog.Call call = DebugLog.start("ssh", hostName, command.toString())) {
            CommandResult result = execute(description, operation);
            call.ended("exit " + result.exitCode());
            return result;
        }
    }

    @Override
    public CommandResult query(Command command) throws RemoteException, InterruptedException {
        if (command.mutates()) {
            throw new IllegalArgumentException("not a read-only command: " + command);
        }
        return execute("look", command, host -> respond(host, command));
    }

    @Override
    public CommandResult run(Command command) throws RemoteException, InterruptedException {
        return execute("run " + command, command, host -> runAndPersist(host, command));
    }

    /** Runs a command entered by the user. Like a minimal system, a simulated host supports only a few commands. */
    @Override
    public int run(Command command, Consumer<String> out, Consumer<String> err)
            throws RemoteException, InterruptedException {
        CommandResult commandResult = execute(
                "run " + command,
                command,
                host -> runBuiltin(command)
                        .or(() -> fleet.volumesOf(host).respond(command))
                        .or(() -> host.computer()
                                .respond(command, fleet.kinds())
                                .map(result -> {
                                    fleet.persist(host);
                                    return result;
                                }))
                        .orElseGet(() -> new CommandResult(
                                127, "", "sh: 1: " + command.line().split(" ", 2)[0] + ": not found\n")));
        commandResult.stdout().lines().forEach(out);
        commandResult.stderr().lines().forEach(err);
        return commandResult.exitCode();
    }

    private Optional<CommandResult> runBuiltin(Command command) {
        return switch (command.line().split(" ", 2)[0]) {
            case "timeout" ->
                Optional.of(new CommandResult(0, "", ""))
                        .filter(_ -> command.line().endsWith(RunHook.MARKER));
            case "true" -> Optional.of(new CommandResult(0, "", ""));
            case "false" -> Optional.of(new CommandResult(1, "", ""));
            case "hostname" -> Optional.of(new CommandResult(0, hostName + "\n", ""));
            default -> Optional.empty();
        };
    }

    private CommandResult runAndPersist(SimulatedHost host, Command command) {
        CommandResult commandResult = respond(host, command);
        host.afterCommand(command);
        fleet.persist(host);
        return commandResult;
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> onOutputLine)
            throws RemoteException, InterruptedException {
        CommandResult commandResult = execute(
                "detached " + command,
                command,
                host -> host.computer().detachedResult(id).orElseGet(() -> {
                    CommandResult result = host.isDiskFull() ? DISK_FULL_RESULT : respond(host, command);
                    host.computer().storeDetachedResult(id, result);
                    host.afterCommand(command);
                    fleet.persist(host);
                    return result;
                }));
        commandResult.stdout().lines().forEach(onOutputLine);
        return commandResult;
    }

    private CommandResult respond(SimulatedHost host, Command command) {
        if (host.isFirewallFlushed() && command.line().equals(ContainerNetworking.COMMAND.line())) {
            return new CommandResult(0, "Docker's iptables rules are missing from FORWARD\n", "");
        }
        return fleet.volumesOf(host)
                .respond(command)
                .or(() -> SimulatedTaskFiles.respond(
                        command, host.engine()::runningTasks, new SimulatedDisk(fleet, host)::read))
                .or(() -> DataDirectory.simulate(command, new SimulatedDisk(fleet, host)::read))
                .or(() -> listNodes(host, command))
                .or(() -> fleet.repositories().respond(command))
                .or(() -> LoginScript.simulate(
                        command,
                        () -> fleet.machines()
                                .findByNumber(machineNumber)
                                .orElseThrow()
                                .authorizedKeys(),
                        keys -> fleet.machines().authorize(machineNumber, keys)))
                .or(() -> host.computer().respond(command, fleet.kinds()))
                .map(fleet.links()::applyPortBlocks)
                .map(response -> SimulatedInspection.withClock(command, response, fleet.timeOn(host)))
                .or(() ->
                        LatencyProbe.simulate(command, address -> fleet.links().roundTrip(hostName, address)))
                .or(() -> host.engine()
                        .directory()
                        .respond(command, host.computer()::readFile, host.computer()::writeFile))
                .or(() -> host.computer().controlTunnel(command, machineNumber))
                .or(() -> host.engine().answer(command))
                .map(response -> host.computer().withTunnels(command, response))
                .or(() -> BindSurvey.simulate(command, host.computer()::hasPath, host.computer()::readFile))
                .orElseThrow(() -> new IllegalStateException(
                        "simulated hosts do not support this command; add it to its kind or to SimulatedEngine: "
                                + command));
    }

    private static Optional<CommandResult> listNodes(SimulatedHost host, Command command) {
        if (!command.equals(NodeContacts.COMMAND)) {
            return Optional.empty();
        }
        FakeSwarm swarm = host.engine().swarm();
        if (swarm == null || !host.computer().isEngineRunning()) {
            return Optional.of(new CommandResult(1, "", "This node is not a swarm manager.\n"));
        }
        swarm.reconcile();
        String nodes = swarm.objects("nodes").stream()
                .map(NodeView::new)
                .map(node -> String.join(
                        "|", node.id(), node.hostname(), node.state(), node.isOutOfContact() ? "Unreachable" : ""))
                .collect(Collectors.joining("\n"));
        return Optional.of(new CommandResult(0, "5\n" + nodes, ""));
    }

    @Override
    public Optional<byte[]> download(String path) throws RemoteException, InterruptedException {
        return execute("look", host -> host.computer().readFile(path));
    }

    @Override
    public void upload(byte[] content, String path, String mode) throws RemoteException, InterruptedException {
        execute("upload", host -> {
            requireDiskSpace(host, path);
            host.computer().writeFile(path, content);
            fleet.persist(host);
            return path;
        });
    }

    @Override
    public void upload(Path file, String path) throws RemoteException, InterruptedException {
        execute("upload", host -> {
            requireDiskSpace(host, path);
            try {
                host.computer().uploadArchive(file, path);
            } catch (IOException e) {
                throw new RemoteException(hostName + ": cannot copy " + file, false, e);
            }
            fleet.persist(host);
            return path;
        });
    }

    private void requireDiskSpace(SimulatedHost host, String path) throws RemoteException {
        if (host.isDiskFull()) {
            throw new RemoteException(hostName + ": cannot write " + path + ": No space left on device", false);
        }
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException, InterruptedException {
        fleet.faultInjectorFor(machineNumber).before(hostName, "dial");
        SimulatedHost host = fleet.requireReachable(machineNumber, hostName);
        if (!host.computer().isEngineRunning()) {
            throw new RemoteException(hostName + ": nothing is listening on " + socketPath, true);
        }
        return new SimulatedStream(host.engine().dial(socketPath), fleet.faultInjectorFor(machineNumber), hostName);
    }
}
