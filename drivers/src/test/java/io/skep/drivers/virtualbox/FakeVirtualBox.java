package io.skep.drivers.virtualbox;

import io.skep.drivers.support.ToolCommand;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * An in-memory VirtualBox that supports exactly the commands of {@link VBoxCommands} and records every command line.
 */
final class FakeVirtualBox implements VBoxManage {

    /** The values that showvminfo and getextradata print for a machine. */
    record Machine(Map<String, String> properties, Map<String, String> extraData) {}

    final List<String> commandLines = new ArrayList<>();
    final Map<String, Machine> machines = new TreeMap<>();
    final TreeSet<String> media = new TreeSet<>();
    Optional<String> unavailableReason = Optional.empty();
    String stateAfterStart = "running";
    private final Path directory;

    FakeVirtualBox(Path directory) {
        this.directory = directory;
    }

    @Override
    public Optional<String> unavailableReason() {
        return unavailableReason;
    }

    @Override
    public synchronized CommandResult run(ToolCommand command) {
        commandLines.add(command.toString());
        List<String> args = command.args();
        String second = args.get(1);
        return switch (args.getFirst()) {
            case "list" ->
                success(machines.entrySet().stream()
                        .map(each -> "\"" + each.getValue().properties.get("name") + "\" {" + each.getKey() + "}")
                        .collect(Collectors.joining("\n")));
            case "showvminfo" -> success(formatPairs(machine(second).properties, "%s=\"%s\""));
            case "getextradata" -> success(formatPairs(machine(second).extraData, "Key: %s, Value: %s"));
            case "setextradata" -> success("" + machine(second).extraData.put(args.get(2), args.get(3)));
            case "createvm" -> create(args);
            case "modifyvm" -> modify(machine(second), args);
            case "sharedfolder" -> set(machine(args.get(2)), "SharedFolder", optionValue("--hostpath", args));
            case "storagectl" -> set(machine(second), "storagecontrollername0", optionValue("--name", args));
            case "storageattach" -> attach(machine(second), args);
            case "createmedium" ->
                createMedium(Path.of(optionValue("--filename", args)), Path.of(optionValue("--diffparent", args)));
            case "modifymedium" ->
                media.contains(args.get(2)) ? success("") : failure("Could not find file for the medium");
            case "closemedium" -> close(args.get(2), args.contains("--delete"));
            case "convertfromraw" -> convert(Path.of(second), Path.of(args.get(2)));
            case "startvm" -> setState(machine(second), stateAfterStart);
            case "controlvm" -> control(machine(second), args.get(2));
            case "discardstate" -> setState(machine(second), "poweroff");
            case "unregistervm" -> remove(second);
            default -> throw new AssertionError("unknown: " + command);
        };
    }

    Machine machine(String id) {
        return Objects.requireNonNull(machines.get(id), id);
    }

    Machine add(String name, String id) {
        Machine created = new Machine(new TreeMap<>(), new TreeMap<>());
        Path machineDirectory = directory.resolve(name);
        set(created, "name", name);
        set(created, "UUID", id);
        set(created, "VMState", "poweroff");
        set(created, "CfgFile", machineDirectory.resolve(name + ".vbox").toString());
        set(created, "cpus", "1");
        set(created, "memory", "128");
        machines.put(id, created);
        try {
            Files.createDirectories(machineDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return created;
    }

    private CommandResult create(List<String> args) {
        String name = optionValue("--name", args);
        if (Files.exists(directory.resolve(name))) {
            return failure("Machine settings file '" + name + ".vbox' already exists");
        }
        add(name, optionValue("--uuid", args));
        return success("is created and registered");
    }

    private static CommandResult modify(Machine machine, List<String> args) {
        if (!Objects.equals(machine.properties.get("VMState"), "poweroff")) {
            return failure("The machine is not mutable (state is Running)");
        }
        for (int index = 2; index < args.size(); index++) {
            switch (args.get(index)) {
                case "--cpus", "--memory" -> set(machine, args.get(index).substring(2), args.get(index + 1));
                case "--natpf1" -> {
                    if (args.get(index + 1).equals("delete")) {
                        machine.properties.values().removeIf(rule -> rule.startsWith(args.getLast() + ","));
                    } else {
                        set(machine, "Forwarding(" + index + ")", args.get(index + 1));
                    }
                }
                default -> {
                    // VBoxCommandsTest checks the other options as text.
                }
            }
        }
        return success("");
    }

    private CommandResult attach(Machine machine, List<String> args) {
        String medium = optionValue("--medium", args);
        String slot = optionValue("--storagectl", args) + "-" + optionValue("--port", args) + "-0";
        if (!medium.matches("emptydrive|none") && !Files.exists(Path.of(medium))) {
            return failure("Could not find file for the medium '" + medium + "'");
        }
        if (medium.endsWith(".iso")) {
            media.add(medium);
        }
        return set(machine, slot, medium);
    }

    private CommandResult createMedium(Path disk, Path base) {
        if (!Files.exists(base)) {
            return failure("Could not find file for the medium '" + base + "'");
        }
        media.add(disk.toString());
        return convert(base, disk);
    }

    private CommandResult close(String medium, boolean delete) {
        if (machines.values().stream().anyMatch(each -> each.properties.containsValue(medium))) {
            return failure("medium '" + medium + "' is still attached");
        }
        try {
            media.remove(medium);
            return success("" + (delete && Files.deleteIfExists(Path.of(medium))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CommandResult convert(Path from, Path to) {
        try {
            Files.copy(from, to);
            return success("");
        } catch (IOException e) {
            return failure(e.toString());
        }
    }

    private static CommandResult control(Machine machine, String action) {
        if (!machine.properties.getOrDefault("VMState", "").matches("running|paused")) {
            return failure("Machine is not currently running.");
        }
        return setState(
                machine, Map.of("resume", "running", "savestate", "saved").getOrDefault(action, "poweroff"));
    }

    static CommandResult setState(Machine machine, String state) {
        return set(machine, "VMState", state);
    }

    private CommandResult remove(String id) {
        Machine machine = machine(id);
        if (!Objects.equals(machine.properties.get("VMState"), "poweroff")) {
            return failure("Cannot unregister the machine while it is locked");
        }
        try {
            Files.deleteIfExists(directory.resolve(machine.properties.get("name")));
        } catch (IOException notEmpty) {
            throw new AssertionError("a file would be left behind", notEmpty);
        }
        machines.remove(id);
        return success("");
    }

    private static CommandResult set(Machine machine, String property, String value) {
        machine.properties.put(property, value);
        return success("");
    }

    private static String formatPairs(Map<String, String> pairs, String format) {
        return pairs.entrySet().stream()
                .map(pair -> format.formatted(pair.getKey(), pair.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private static String optionValue(String option, List<String> args) {
        return args.get(args.indexOf(option) + 1);
    }

    private static CommandResult success(String out) {
        return new CommandResult(0, out + "\n", "");
    }

    private static CommandResult failure(String err) {
        return new CommandResult(
                1, "", "WARNING: The character device /dev/vboxdrv does not exist.\nVBoxManage: error: " + err + "\n");
    }
}
