package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates scenarios with public addresses, in which hosts are replaced, owners turn firewalls on, and ports are published. */
public final class ExposureScenarios {

    private ExposureScenarios() {}

    /** Returns the part of a host's {@code swarm} block that gives it a public address, if the shape asks for one. */
    public static String renderAddress(TopologyShape shape, String host) {
        return shape.setting("public").isEmpty()
                ? ""
                : " advertise_addr = \"203.0.113.%d\" ".formatted(1 + Math.floorMod(host.hashCode(), 251));
    }

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape shape = TopologyShape.random(random).with("public", "1");
        List<Operation> operations = new ArrayList<>(List.of(Operation.random(random, shape)));
        for (int remaining = 1 + random.nextInt(3); remaining > 0; remaining--) {
            shape = shape.managerCount() == 3 && random.nextBoolean()
                    ? ReplacementScenarios.mutate(shape, random)
                    : shape.mutate(random);
            operations.add(Operation.random(random, shape));
        }
        operations.add(Operation.event("repair", ""));
        operations.add(Operation.apply(shape));
        shape.hosts().keySet().stream()
                .filter(_ -> random.nextInt(3) == 0)
                .forEach(host -> operations.add(Operation.event("wall", host)));
        int port = 8080;
        for (String service : shape.services().keySet()) {
            operations.add(Operation.change("+" + service + "=global :port-" + service + "=" + port++));
        }
        return new Scenario(operations);
    }
}
