package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Generates scenarios in which {@link RandomCommands} run while an edit is pending, often beside a silent host or after a fault. An
 * apply of that edit ends each round.
 */
final class CommandScenarios {

    private static final List<String> WORKERS = List.of("delta", "echo");

    private final SplittableRandom random;
    private final RandomCommands commands;
    private final List<Operation> operations = new ArrayList<>();

    private CommandScenarios(long seed) {
        this.random = new SplittableRandom(seed);
        this.commands = new RandomCommands(seed);
    }

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        return new CommandScenarios(seed).generate();
    }

    /** Returns the scenario that another series has for the seed, with commands between its applies. */
    static Scenario mixed(long seed) {
        Scenario scenario = switch (Math.floorMod(seed, 3)) {
            case 0 -> PlacementScenarios.scenario(seed);
            case 1 -> VolumeScenarios.scenario(seed);
            default -> OutageScenarios.scenario(seed);
        };
        return RandomCommands.mixInto(scenario, seed);
    }

    private Scenario generate() {
        TopologyShape shape = TopologyShape.parse("alpha=manager delta=worker echo=worker +db=1 +web=3"
                + " :version=27.5 :volume-db=data :page=1"
                + pick(List.of("", " bravo=manager charlie=manager"))
                + pick(List.of("", " :holder-data=delta :backup=1", " :holder-data=echo :backup=1 :backup_stop=true"))
                + pick(List.of("", " :order-web=start-first"))
                + pick(List.of("", " +every=global"))
                + pick(List.of("", "", "", " :autolock=true"))
                + pick(List.of("", "", "", " :batch=2")));
        operations.add(Operation.apply(shape));
        for (int round = 0; round < 2; round++) {
            shape.volumes().values().forEach(host -> event("timers", host));
            TopologyShape edited = edited(edited(shape));
            operations.add(Operation.edit(edited));
            runCommands(shape);
            operations.add(Operation.apply(edited));
            shape = edited;
        }
        return new Scenario(operations);
    }

    private void runCommands(TopologyShape shape) {
        String trouble = pick(List.of("", "", "", "", "down", "isolate", "reboot", "disk"));
        if (!trouble.isEmpty()) {
            event(trouble, pick(List.copyOf(shape.hosts().keySet())));
        }
        operations.addAll(commands.next(shape));
        operations.addAll(commands.next(shape));
        event("repair", "");
    }

    private TopologyShape edited(TopologyShape shape) {
        String number = Integer.toString(2 + random.nextInt(8));
        String worker = pick(WORKERS);
        boolean holdsVolume = shape.volumes().containsValue(worker);
        return switch (random.nextInt(10)) {
            case 0 -> shape.with(pick(List.of("tag-web", "tag-db")), number);
            case 1 -> shape.withService("web", pick(List.of("2", "4", "5")));
            case 2 -> shape.with("page", number).with("mounted", number);
            case 3 -> needsUnlockKey(shape) ? shape : shape.with("version", "28.5");
            case 4 -> shape.with("size", pick(List.of("small", "large")));
            case 5 -> shape.with("tier-" + worker, number);
            case 6 -> holdsVolume ? shape : shape.with("availability-" + worker, pick(List.of("", "drain")));
            case 7 -> needsUnlockKey(shape) ? shape : shape.with("host_settings", pick(List.of("1", "2")));
            case 8 -> shape.volumes().isEmpty() ? shape : movingVolume(shape, worker);
            default -> withOrWithoutFoxtrot(shape);
        };
    }

    /** The first apply that restarts such a manager asks for the key, so it could not take a returned host back. */
    private static boolean needsUnlockKey(TopologyShape shape) {
        return shape.managerCount() == 1 && shape.setting("autolock").equals("true");
    }

    private static TopologyShape movingVolume(TopologyShape shape, String host) {
        return shape.with("holder-data", host).with("availability-" + host, "");
    }

    private static TopologyShape withOrWithoutFoxtrot(TopologyShape shape) {
        TreeMap<String, String> hosts = new TreeMap<>(shape.hosts());
        if (hosts.remove("foxtrot") == null) {
            hosts.put("foxtrot", "worker");
        }
        return new TopologyShape(hosts, shape.services(), shape.settings());
    }

    private void event(String verb, String host) {
        operations.add(new Operation(verb, host, 0, ""));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
