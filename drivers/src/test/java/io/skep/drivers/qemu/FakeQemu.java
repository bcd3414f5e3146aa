package io.skep.drivers.qemu;

import io.skep.drivers.contract.DriverContract.Killed;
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

/** QEMU in memory: understands exactly the commands of {@link QemuCommands} and the orders of this driver, and remembers every line. */
final class FakeQemu implements Qemu {

    final List<String> lines = new ArrayList<>();
    /** What each running machine is doing, by its socket. */
    final Map<Path, String> running = new TreeMap<>();

    private int left = Integer.MAX_VALUE;

    /** Dies after a number of acts that change something. */
    FakeQemu dyingAfter(int acts) {
        left = acts;
        return this;
    }

    @Override
    public synchronized CommandResult run(QemuCommand command) {
        lines.add(command.toString());
        List<String> words = command.words();
        switch (words.getFirst()) {
            case "qemu-img" -> create(Path.of(words.get(words.size() - 2)));
            case "qemu-system-x86_64" -> start(words);
            default -> throw new AssertionError("unknown: " + command);
        }
        act(command.toString());
        return new CommandResult(0, "", "");
    }

    private static void create(Path disk) {
        try {
            Files.createFile(disk);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private void start(List<String> words) {
        String socket = words.get(words.indexOf("-qmp") + 1).replaceAll("unix:|,server.*", "");
        if (running.containsKey(Path.of(socket))) {
            throw new AssertionError("runs already: " + socket);
        }
        running.put(Path.of(socket), "running");
    }

    @Override
    public synchronized Optional<String> tell(Path socket, String order) {
        if (!running.containsKey(socket)) {
            return Optional.empty();
        }
        switch (order) {
            case "query-status" -> {
                return Optional.of("{\"return\": {\"status\": \"" + running.get(socket) + "\"}}");
            }
            case "cont" -> running.put(socket, "running");
            case "quit", "system_powerdown" -> running.remove(socket);
            default -> throw new AssertionError("unknown: " + order);
        }
        lines.add(order);
        if (Set.of("quit", "system_powerdown").contains(order)) {
            act(order);
        }
        return Optional.of("{\"return\": {}}");
    }

    private void act(String what) {
        if (--left == 0) {
            left = Integer.MAX_VALUE;
            throw new Killed(what);
        }
    }
}
