package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Generates scenarios in which declared volumes come, move and go, while their hosts are replaced, removed and lost. Many
 * applies are interrupted in the middle of a move, and the next one may be partial or go back to an earlier topology.
 */
final class VolumeScenarios {

    private static final List<String> VOLUMES = List.of("data", "logs", "files");
    private static final List<String> SERVICES = List.of("db", "web");
    private static final List<String> MOUNTS = List.of("data", "data", "data,logs", "files", "logs,files");
    private static final List<String> SOURCES = List.of("", "reference", "coalesce", "template", "try");
    private static final List<String> FAULTS = List.of(
            "lose=0.05",
            "cut=0.05",
            "fail=0.05",
            "conflict=0.2",
            "leader=0.1",
            "disk=0.03",
            "reboot=0.02",
            "gone=0.02");

    private final SplittableRandom random;
    private final List<Operation> operations = new ArrayList<>();

    /** Whether db also has a constraint of its own, so that it stays down while a stand-in has its data. */
    private final boolean pinned;

    /** How the mounts' sources are written. */
    private final String source;

    private VolumeScenarios(long seed) {
        this.source = SOURCES.get(Math.floorMod(seed, SOURCES.size()));
        this.random = new SplittableRandom(seed);
        this.pinned = random.nextInt(3) == 0;
    }

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        return new VolumeScenarios(seed).generate();
    }

    private Scenario generate() {
        TopologyShape shape = start();
        TopologyShape earlier = shape;
        for (int remaining = 2 + random.nextInt(2); remaining > 0; remaining--) {
            TopologyShape next = random.nextInt(5) == 0 ? earlier : edited(shape);
            earlier = shape;
            shape = random.nextInt(3) == 0 ? edited(next) : next;
            if (random.nextInt(4) == 0) {
                String verb = pick(List.of("vanish", "vanish", "reboot", "cut", "disk"));
                operations.add(new Operation(verb, random.nextBoolean() ? holder(earlier) : holder(shape), 0, ""));
            }
            apply(remaining > 1 && random.nextInt(3) == 0 ? withOption(shape) : shape, pick(FAULTS));
            if (random.nextBoolean()) {
                operations.add(new Operation("repair", "", 0, ""));
            }
        }
        return new Scenario(operations);
    }

    /** Creates the swarm. A third of the time, the volume is in use before it is declared. */
    private TopologyShape start() {
        TopologyShape shape = TopologyShape.parse((random.nextInt(3) == 0 ? "bravo=manager charlie=manager" : "")
                + " alpha=manager delta=worker echo=worker +db=1 +web=1 :version=27.5"
                + " :image-manager=debian-12 :image-worker=debian-12 :image-engine=debian-12");
        shape = shape.with("backup", pick(List.of("", "", "1"))).with("source", source);
        String host = host(shape);
        if (random.nextInt(3) > 0) {
            shape = mounting(mounting(shape, "web", pick(MOUNTS), host(shape)), "db", pick(MOUNTS), host);
            operations.add(Operation.apply(constrained(shape)));
            return shape;
        }
        operations.add(Operation.apply(shape.with("volume-db", "data").with("where-db", "node.hostname==" + host)));
        shape = mounting(shape, "db", "data", host);
        shape = random.nextBoolean() && isReplaceable(shape, host) ? replacing(shape, host) : shape;
        // Nothing keeps the task with its data until the declaration is complete, so no host fails before that.
        apply(shape, "fail=0.05");
        operations.add(Operation.apply(constrained(shape)));
        return shape;
    }

    private void apply(TopologyShape shape, String faults) {
        boolean aimed = random.nextInt(3) > 0;
        int kill = switch (random.nextInt(5)) {
            case 0, 1 -> 1 + random.nextInt(aimed ? 150 : 600);
            case 2 -> -1 - random.nextInt(random.nextBoolean() ? 12 : 80);
            default -> 0;
        };
        operations.add(new Operation(
                "apply",
                Operation.apply(constrained(shape).with("aim", aimed ? "Volume" : ""))
                        .argument(),
                kill,
                random.nextInt(kill == 0 ? 2 : 4) == 0 ? faults + ",seed=" + random.nextInt(1_000_000) : ""));
    }

    private TopologyShape constrained(TopologyShape shape) {
        return pinned && !shape.mounts("db").isEmpty()
                ? shape.with(
                        "where-db",
                        "node.hostname=="
                                + shape.volumes().get(shape.mounts("db").getFirst()))
                : shape;
    }

    private TopologyShape edited(TopologyShape shape) {
        String volume = pick(VOLUMES);
        String service = pick(SERVICES);
        String holder = holder(shape);
        TopologyShape next = switch (random.nextInt(17)) {
            case 0, 1, 2, 3 -> shape.volumes().containsKey(volume) ? moving(shape, volume, host(shape)) : shape;
            case 4, 5, 6 -> isReplaceable(shape, holder) ? replacing(shape, holder) : shape;
            case 7 -> withoutHost(shape, holder);
            case 8, 9 -> replacingAll(shape);
            case 10 -> shape.with("tag-" + service, Integer.toString(2 + random.nextInt(9)));
            case 11 -> shape.withService(service, pick(List.of("0", "1", "2", "global")));
            case 12 -> withoutVolume(shape, volume);
            case 13 -> mounting(shape, service, pick(MOUNTS), host(shape));
            case 14 -> shape.with(pick(List.of("mtu", "engine_mtu")), pick(List.of("1300", "1400")));
            case 15 -> shape.with("backup", pick(List.of("", "1", "2")));
            default ->
                random.nextBoolean() ? shape.with("data_path-worker", "eth0") : shape.with("order", "start-first");
        };
        return next.equals(shape) ? edited(shape) : next;
    }

    /** Limits the plan, or forces a replacement. Any host may have the data after an interrupted move. */
    private TopologyShape withOption(TopologyShape shape) {
        String host = random.nextBoolean() ? holder(shape) : host(shape);
        String volume = shape.volumes().isEmpty()
                ? "service.db"
                : "volume." + pick(List.copyOf(shape.volumes().keySet()));
        String address = pick(List.of("host." + host, "node." + host, "service." + pick(SERVICES), volume));
        boolean worker = "worker".equals(shape.hosts().get(host));
        return switch (random.nextInt(6)) {
            case 0 -> shape.with("replace", volume);
            case 1 -> shape.with("replace", worker ? "node." + host : "service.db");
            case 2 -> shape.with("target", worker ? "host." + host : volume).with("destroy", "true");
            case 3 -> shape.with("exclude", address);
            default -> shape.with("target", address);
        };
    }

    /** Gives a volume a host, and with it every volume that shares a service with it. */
    private static TopologyShape moving(TopologyShape shape, String volume, String host) {
        TopologyShape next = shape.with("holder-" + volume, host);
        for (String service : SERVICES) {
            for (String other : shape.mounts(service)) {
                if (shape.mounts(service).contains(volume)
                        && !host.equals(next.volumes().get(other))) {
                    next = moving(next, other, host);
                }
            }
        }
        return next;
    }

    private static TopologyShape mounting(TopologyShape shape, String service, String volumes, String host) {
        TopologyShape next = shape.with("volume-" + service, volumes);
        return moving(next, next.mounts(service).getFirst(), host);
    }

    private static TopologyShape withoutVolume(TopologyShape shape, String volume) {
        TopologyShape next = shape.with("holder-" + volume, "");
        for (String service : SERVICES) {
            next = next.with(
                    "volume-" + service,
                    shape.mounts(service).stream()
                            .filter(other -> !other.equals(volume))
                            .collect(Collectors.joining(",")));
        }
        return next;
    }

    /** Takes a worker out of the swarm, often with its host. Another takes its place, and its volumes go to any node. */
    private TopologyShape withoutHost(TopologyShape shape, String host) {
        TreeMap<String, String> hosts = new TreeMap<>(shape.hosts());
        if (!hosts.remove(host, "worker")) {
            return shape;
        }
        if (random.nextInt(3) == 0) {
            hosts.put(host, "engine");
        }
        hosts.put(pick(List.of("delta", "echo", "foxtrot")), "worker");
        TopologyShape next = new TopologyShape(hosts, shape.services(), shape.settings()).with("canary", "");
        for (String volume : shape.volumes().keySet()) {
            next = host.equals(next.volumes().get(volume)) ? moving(next, volume, host(next)) : next;
        }
        return next;
    }

    private static boolean isReplaceable(TopologyShape shape, String host) {
        return shape.managerCount() > 1 || "worker".equals(shape.hosts().get(host));
    }

    /** Gives a host another image. */
    static TopologyShape replacing(TopologyShape shape, String host) {
        return shape.with(
                "image-" + host, shape.setting(shape.imageKey(host)).equals("debian-13") ? "debian-12" : "debian-13");
    }

    private TopologyShape replacingAll(TopologyShape shape) {
        TopologyShape next = shape.with("batch", Integer.toString(1 + random.nextInt(2)))
                .with("canary", random.nextBoolean() ? host(shape) : "");
        for (String host : shape.hosts().keySet()) {
            next = isReplaceable(shape, host) ? replacing(next, host) : next;
        }
        return next;
    }

    /** Returns the host of one of the volumes, or any host if there are none. */
    private String holder(TopologyShape shape) {
        return shape.volumes().isEmpty()
                ? host(shape)
                : pick(List.copyOf(shape.volumes().values()));
    }

    private String host(TopologyShape shape) {
        return pick(shape.hosts().keySet().stream()
                .filter(host -> !"engine".equals(shape.hosts().get(host)))
                .toList());
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
