package io.skep.drivers.qemu;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.drivers.support.ToolCommand;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * An in-memory QEMU that supports exactly the commands of {@link QemuCommands} and the driver's QMP commands, and
 * records every command line.
 */
final class FakeQemu implements Qemu {

    final List<String> commandLines = new ArrayList<>();
    /** The status of each running machine, by its socket. */
    final Map<Path, String> running = new TreeMap<>();

    private int remaining = Integer.MAX_VALUE;

    /** Simulates a killed process after the given number of mutating operations. */
    FakeQemu crashAfter(int mutations) {
        remaining = mutations;
        return this;
    }

    @Override
    public synchronized CommandResult run(ToolCommand command) {
        commandLines.add(command.toString());
        List<String> args = command.args();
        switch (command.program()) {
            case "qemu-img" -> create(Path.of(args.get(args.size() - 2)));
            case "qemu-system-x86_64" -> start(args);
            default -> throw new AssertionError("unknown: " + command);
        }
        countOperation(command.toString());
        return new CommandResult(0, "", "");
    }

    private static void create(Path disk) {
        try {
            Files.createFile(disk);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void start(List<String> args) {
        String socket = args.get(args.indexOf("-qmp") + 1).replaceAll("unix:|,server.*", "");
        if (running.containsKey(Path.of(socket))) {
            throw new AssertionError("already running: " + socket);
        }
        running.put(Path.of(socket), "running");
    }

    @Override
    public synchronized Optional<String> sendQmp(Path socket, String qmpCommand) {
        if (!running.containsKey(socket)) {
            return Optional.empty();
        }
        switch (qmpCommand) {
            case "query-status" -> {
                return Optional.of("{\"return\": {\"status\": \"" + running.get(socket) + "\"}}");
            }
            case "cont" -> running.put(socket, "running");
            case "quit", "system_powerdown" -> running.remove(socket);
            default -> throw new AssertionError("unknown: " + qmpCommand);
        }
        commandLines.add(qmpCommand);
        if (Set.of("quit", "system_powerdown").contains(qmpCommand)) {
            countOperation(qmpCommand);
        }
        return Optional.of("{\"return\": {}}");
    }

    private void countOperation(String operation) {
        if (--remaining == 0) {
            remaining = Integer.MAX_VALUE;
            throw new Killed(operation);
        }
    }
}
