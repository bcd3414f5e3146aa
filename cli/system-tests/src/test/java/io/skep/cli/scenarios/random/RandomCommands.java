package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Generates the commands that change a cluster between applies, and mixes them into other scenarios. */
public final class RandomCommands {

    private static final String APPROVED = " -auto-approve";
    private static final List<String> FAULTS =
            List.of("lose=0.1", "cut=0.1", "fail=0.1", "conflict=0.3", "leader=0.2", "disk=0.05");

    private final SplittableRandom random;

    RandomCommands(long seed) {
        // The scenario that the commands go into has used the seed itself.
        this.random = new SplittableRandom(seed).split();
    }

    /** Returns the scenario with commands after half of its applies, while the next apply's edit is pending. */
    static Scenario mixInto(Scenario scenario, long seed) {
        RandomCommands commands = new RandomCommands(seed);
        return mix(scenario, (_, shape) -> commands.random.nextBoolean() ? commands.next(shape) : List.of());
    }

    /**
     * Like {@link #mixInto}, for real hosts. Their checks need a swarm that has converged, so commands follow a third of the
     * applies that are not killed, and they leave every host in service.
     */
    public static Scenario mixIntoLab(Scenario scenario, long seed) {
        RandomCommands commands = new RandomCommands(seed);
        return mix(
                scenario,
                (apply, shape) ->
                        apply.kill() == 0 && commands.random.nextInt(3) == 0 ? commands.nextOnLab(shape) : List.of());
    }

    private interface CommandSource {
        List<Operation> after(Operation apply, TopologyShape shape);
    }

    private static Scenario mix(Scenario scenario, CommandSource source) {
        List<Operation> operations = scenario.operations();
        List<Operation> mixed = new ArrayList<>();
        Set<String> silent = new HashSet<>();
        for (int index = 0; index < operations.size(); index++) {
            Operation operation = operations.get(index);
            mixed.add(operation);
            if (operation.verb().matches("down|isolate")) {
                silent.add(operation.argument());
            } else if (operation.verb().equals("return")) {
                silent.remove(operation.argument());
            }
            List<Operation> commands =
                    isApply(operation) ? source.after(operation, TopologyShape.parse(operation.argument())) : List.of();
            if (!commands.isEmpty() && commands.stream().noneMatch(command -> powersOff(command, silent))) {
                Optional<Operation> nextApply = operations.stream()
                        .skip(index + 1L)
                        .filter(RandomCommands::isApply)
                        .findFirst();
                nextApply.ifPresent(apply -> mixed.add(Operation.edit(TopologyShape.parse(apply.argument()))));
                mixed.addAll(commands);
            }
        }
        return new Scenario(mixed);
    }

    /** The next apply would start such a host, and rightly fail when it does not answer. */
    private static boolean powersOff(Operation command, Set<String> silent) {
        return command.argument().matches("(stop|restart) .*")
                && silent.stream()
                        .anyMatch(host -> command.words().contains(host)
                                || command.words().contains("-all"));
    }

    private static boolean isApply(Operation operation) {
        return operation.verb().equals("apply");
    }

    /** Returns a command, often with those that a user would run next. */
    List<Operation> next(TopologyShape shape) {
        List<String> lines = commandLines(shape);
        List<Operation> operations = new ArrayList<>();
        for (String line : lines.subList(0, random.nextInt(3) == 0 ? 1 : lines.size())) {
            Operation operation = disturbed(line + sometimes(" -strict", 5));
            operations.add(operation);
            if (!operation.isUndisturbed() && random.nextBoolean()) {
                operations.add(Operation.command(line));
            }
        }
        return operations;
    }

    private List<String> commandLines(TopologyShape shape) {
        List<String> nodes = shape.hosts().keySet().stream()
                .filter(host -> shape.hosts().getOrDefault(host, "").matches("manager|worker"))
                .toList();
        String hosts = pick(nodes) + sometimes(" " + pick(nodes), 3);
        String force = sometimes(" -force", 2);
        return switch (random.nextInt(shape.volumes().isEmpty() ? 13 : 17)) {
            case 0, 1, 2 ->
                List.of(
                        "drain " + hosts + force + sometimes(" -surge=all", 4),
                        "activate " + hosts,
                        "rebalance" + APPROVED);
            case 3, 4 -> List.of("stop " + hosts + APPROVED, "start " + hosts + APPROVED);
            case 5 -> List.of("stop -all" + APPROVED, "start -all" + APPROVED, "swarm unlock");
            case 6, 7 -> List.of("restart " + hosts + force + APPROVED);
            case 8 ->
                List.of("restart "
                        + (shape.services().isEmpty()
                                ? hosts + force
                                : "-service="
                                        + pick(List.copyOf(shape.services().keySet())))
                        + APPROVED);
            case 9 -> List.of("restart -all" + force + APPROVED);
            case 10, 11 -> List.of("swarm backup" + sometimes(" -without-majority", 2));
            case 12 -> List.of(pick(List.of("restart " + hosts + force, "activate " + hosts, "swarm recover")));
            default -> volumeCommandLines(pick(List.copyOf(shape.volumes().keySet())));
        };
    }

    /** A simulated host numbers its old copies. A restore in place leaves one. */
    private List<String> volumeCommandLines(String volume) {
        String restore = "volume restore " + volume;
        String copy = volume + ".old-1";
        return switch (random.nextInt(5)) {
            case 0 -> List.of("volume backup " + volume, "volume drill " + volume);
            case 1 -> List.of(restore + " -to=scratch" + APPROVED);
            case 2 -> List.of(restore + APPROVED, "volume erase " + copy + APPROVED);
            default -> List.of(restore + APPROVED, restore + " -copy=" + copy + APPROVED);
        };
    }

    private Operation disturbed(String line) {
        int kill = switch (random.nextInt(8)) {
            case 0 -> 1 + random.nextInt(random.nextBoolean() ? 12 : 80);
            case 1 -> -1 - random.nextInt(24);
            default -> 0;
        };
        String faults = sometimes(pick(FAULTS) + ",seed=" + random.nextInt(1_000_000), 6);
        return new Operation("skep", line, kill, faults);
    }

    private List<Operation> nextOnLab(TopologyShape shape) {
        String host = pick(shape.hosts().keySet().stream()
                .filter(name -> shape.hosts().getOrDefault(name, "").matches("manager|worker"))
                .filter(name -> shape.setting("availability-" + name).isEmpty())
                .toList());
        String flags = sometimes(" -force", 2) + sometimes(" -strict", 5);
        List<String> lines = switch (random.nextInt(5)) {
            case 0, 1 -> List.of("drain " + host + flags, "activate " + host, "rebalance" + APPROVED);
            case 2 -> List.of("stop " + host + APPROVED, "start " + host + APPROVED);
            default -> List.of("restart " + host + flags + APPROVED);
        };
        return lines.stream().map(Operation::command).toList();
    }

    private String sometimes(String text, int oneIn) {
        return random.nextInt(oneIn) == 0 ? text : "";
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
