package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Generates scenarios in which a provider's objects stand around hosts that come, go and are replaced. */
public final class ProviderScenarios {
    private static final TopologyShape INITIAL_SHAPE = TopologyShape.parse(
            "alpha=manager bravo=manager charlie=manager echo=worker foxtrot=worker +web=2 :objects=1");

    private static String shared(String generation) {
        return """
            resource "fake_object" "disk" {
              name  = "disk"
              value = "%1$s"
            }
            resource "fake_object" "certificate" {
              name   = "certificate-%1$s"
              lifecycle { create_before_destroy = true }
            }
            data "fake_object" "disk" { name = fake_object.disk.name }
            resource "fake_object" "listener" {
              name  = "listener"
              value = "${fake_object.certificate.id} ${data.fake_object.disk.value}"
            }
            """.formatted(generation);
    }

    private static String forHost(String host) {
        return """
            resource "fake_object" "record_%1$s" {
              name  = "record-%1$s"
              value = host.%1$s.address
            }
            resource "fake_object" "attachment_%1$s" {
              name   = "attachment-%1$s"
              target = "${host.%1$s.id} ${fake_object.disk.id}"
            }
            """.formatted(host);
    }

    private ProviderScenarios() {}

    /** Returns the blocks that the setting {@code objects} stands for. */
    public static String render(TopologyShape shape) {
        return shape.setting("objects").isEmpty()
                ? ""
                : shared(shape.setting("objects"))
                        + shape.hosts().keySet().stream()
                                .map(ProviderScenarios::forHost)
                                .collect(Collectors.joining());
    }

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape shape = INITIAL_SHAPE;
        List<Operation> operations = new ArrayList<>();
        for (int remaining = 2 + random.nextInt(2); remaining > 0; remaining--) {
            Operation template = Operation.random(random, shape);
            operations.add(new Operation(
                    template.verb(),
                    template.argument(),
                    random.nextInt(3) == 0 ? 0 : -1 - random.nextInt(80),
                    template.faults()));
            shape = random.nextBoolean()
                    ? shape.with("objects", List.of("", "2", "3").get(random.nextInt(3)))
                    : shape;
            shape = ReplacementScenarios.mutate(shape, random);
        }
        return new Scenario(operations);
    }
}
