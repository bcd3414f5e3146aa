package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates scenarios in which restic's archives come, change and go, while a backed-up volume moves and its host is replaced. */
public final class ResticScenarios {

    private ResticScenarios() {}

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape shape = edit(
                TopologyShape.parse("alpha=manager delta=worker echo=worker +db=1 :version=27.5 :backup=1"
                        + " :volume-db=data :holder-data=delta"
                        + " :image-manager=debian-12 :image-worker=debian-12 :image-engine=debian-12"),
                random);
        List<Operation> operations = new ArrayList<>(List.of(Operation.apply(shape)));
        for (int remaining = 2 + random.nextInt(2); remaining > 0; remaining--) {
            String holder = shape.volumes().getOrDefault("data", "");
            shape = switch (random.nextInt(5)) {
                case 0 -> shape.with("holder-data", holder.equals("delta") ? "echo" : "delta");
                case 1 -> VolumeScenarios.replacing(shape, holder);
                case 2 -> shape.with("backup", shape.setting("backup").isEmpty() ? "1" : "");
                default -> shape;
            };
            shape = edit(shape, random);
            operations.add(Operation.random(random, shape));
        }
        return new Scenario(operations);
    }

    public static String render(TopologyShape shape) {
        return block("all", "", shape.setting("restic"))
                + block("workers", "hosts = [\"role=worker\"]", shape.setting("restic-workers"));
    }

    /** Returns a block whose checksum repeats a digit, or nothing without one. */
    public static String block(String label, String hosts, String digit) {
        return digit.isEmpty()
                ? ""
                : "restic \"%s\" {\n%s\narchive { url = \"https://restic.invalid/restic.bz2\"  sha256 = \"%s\" }\n}\n"
                        .formatted(label, hosts, digit.repeat(64));
    }

    private static TopologyShape edit(TopologyShape shape, SplittableRandom random) {
        return shape.with(
                random.nextInt(3) == 0 ? "restic-workers" : "restic",
                List.of("", "1", "2").get(random.nextInt(3)));
    }
}
