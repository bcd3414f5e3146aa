package io.skep.drivers.virtualbox;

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

/** VirtualBox in memory: understands exactly the commands of {@link VBoxCommands}, and remembers every line. */
final class FakeVirtualBox implements VBoxManage {

    /** What showvminfo tells and what getextradata does. */
    record Machine(Map<String, String> facts, Map<String, String> marks) {}

    final List<String> lines = new ArrayList<>();
    final Map<String, Machine> machines = new TreeMap<>();
    final TreeSet<String> media = new TreeSet<>();
    Optional<String> hindrance = Optional.empty();
    String stateAfterStart = "running";
    private final Path folder;

    FakeVirtualBox(Path folder) {
        this.folder = folder;
    }

    @Override
    public Optional<String> hindrance() {
        return hindrance;
    }

    @Override
    public synchronized CommandResult run(VBoxCommand command) {
        lines.add(command.toString());
        List<String> words = command.words();
        String second = words.get(1);
        return switch (words.getFirst()) {
            case "list" ->
                good(machines.entrySet().stream()
                        .map(each -> "\"" + each.getValue().facts.get("name") + "\" {" + each.getKey() + "}")
                        .collect(Collectors.joining("\n")));
            case "showvminfo" -> good(told(machine(second).facts, "%s=\"%s\""));
            case "getextradata" -> good(told(machine(second).marks, "Key: %s, Value: %s"));
            case "setextradata" -> good("" + machine(second).marks.put(words.get(2), words.get(3)));
            case "createvm" -> create(words);
            case "modifyvm" -> modify(machine(second), words);
            case "sharedfolder" -> set(machine(words.get(2)), "SharedFolder", after("--hostpath", words));
            case "storagectl" -> set(machine(second), "storagecontrollername0", after("--name", words));
            case "storageattach" -> attach(machine(second), words);
            case "createmedium" -> medium(Path.of(after("--filename", words)), Path.of(after("--diffparent", words)));
            case "modifymedium" -> media.contains(words.get(2)) ? good("") : bad("Could not find file for the medium");
            case "closemedium" -> close(words.get(2), words.contains("--delete"));
            case "convertfromraw" -> convert(Path.of(second), Path.of(words.get(2)));
            case "startvm" -> state(machine(second), stateAfterStart);
            case "controlvm" -> control(machine(second), words.get(2));
            case "discardstate" -> state(machine(second), "poweroff");
            case "unregistervm" -> remove(second);
            default -> throw new AssertionError("unknown: " + command);
        };
    }

    Machine machine(String id) {
        return Objects.requireNonNull(machines.get(id), id);
    }

    Machine add(String name, String id) {
        Machine made = new Machine(new TreeMap<>(), new TreeMap<>());
        Path own = folder.resolve(name);
        set(made, "name", name);
        set(made, "UUID", id);
        set(made, "VMState", "poweroff");
        set(made, "CfgFile", own.resolve(name + ".vbox").toString());
        set(made, "cpus", "1");
        set(made, "memory", "128");
        machines.put(id, made);
        try {
            Files.createDirectories(own);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return made;
    }

    private CommandResult create(List<String> words) {
        String name = after("--name", words);
        if (Files.exists(folder.resolve(name))) {
            return bad("Machine settings file '" + name + ".vbox' already exists");
        }
        add(name, after("--uuid", words));
        return good("is created and registered");
    }

    private static CommandResult modify(Machine machine, List<String> words) {
        if (!Objects.equals(machine.facts.get("VMState"), "poweroff")) {
            return bad("The machine is not mutable (state is Running)");
        }
        for (int at = 2; at < words.size(); at++) {
            switch (words.get(at)) {
                case "--cpus", "--memory" -> set(machine, words.get(at).substring(2), words.get(at + 1));
                case "--natpf1" -> {
                    if (words.get(at + 1).equals("delete")) {
                        machine.facts.values().removeIf(rule -> rule.startsWith(words.getLast() + ","));
                    } else {
                        set(machine, "Forwarding(" + at + ")", words.get(at + 1));
                    }
                }
                default -> {
                    // The rest is looked at as text, in VBoxCommandsTest.
                }
            }
        }
        return good("");
    }

    private CommandResult attach(Machine machine, List<String> words) {
        String medium = after("--medium", words);
        String place = after("--storagectl", words) + "-" + after("--port", words) + "-0";
        if (!medium.matches("emptydrive|none") && !Files.exists(Path.of(medium))) {
            return bad("Could not find file for the medium '" + medium + "'");
        }
        if (medium.endsWith(".iso")) {
            media.add(medium);
        }
        return set(machine, place, medium);
    }

    private CommandResult medium(Path disk, Path base) {
        if (!Files.exists(base)) {
            return bad("Could not find file for the medium '" + base + "'");
        }
        media.add(disk.toString());
        return convert(base, disk);
    }

    private CommandResult close(String medium, boolean delete) {
        if (machines.values().stream().anyMatch(each -> each.facts.containsValue(medium))) {
            return bad("medium '" + medium + "' is still attached");
        }
        try {
            media.remove(medium);
            return good("" + (delete && Files.deleteIfExists(Path.of(medium))));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static CommandResult convert(Path from, Path to) {
        try {
            Files.copy(from, to);
            return good("");
        } catch (IOException failed) {
            return bad(failed.toString());
        }
    }

    private static CommandResult control(Machine machine, String word) {
        if (!machine.facts.getOrDefault("VMState", "").matches("running|paused")) {
            return bad("Machine is not currently running.");
        }
        return state(machine, Map.of("resume", "running", "savestate", "saved").getOrDefault(word, "poweroff"));
    }

    static CommandResult state(Machine machine, String state) {
        return set(machine, "VMState", state);
    }

    private CommandResult remove(String id) {
        Machine machine = machine(id);
        if (!Objects.equals(machine.facts.get("VMState"), "poweroff")) {
            return bad("Cannot unregister the machine while it is locked");
        }
        try {
            Files.deleteIfExists(folder.resolve(machine.facts.get("name")));
        } catch (IOException notEmpty) {
            throw new AssertionError("a file would be left", notEmpty);
        }
        machines.remove(id);
        return good("");
    }

    private static CommandResult set(Machine machine, String fact, String value) {
        machine.facts.put(fact, value);
        return good("");
    }

    private static String told(Map<String, String> pairs, String form) {
        return pairs.entrySet().stream()
                .map(pair -> form.formatted(pair.getKey(), pair.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private static String after(String option, List<String> words) {
        return words.get(words.indexOf(option) + 1);
    }

    private static CommandResult good(String out) {
        return new CommandResult(0, out + "\n", "");
    }

    private static CommandResult bad(String err) {
        return new CommandResult(
                1, "", "WARNING: The character device /dev/vboxdrv does not exist.\nVBoxManage: error: " + err + "\n");
    }
}
