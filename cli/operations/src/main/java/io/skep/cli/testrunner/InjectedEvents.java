package io.skep.cli.testrunner;

import io.skep.cli.simulation.SimulatedFleet;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.plans.core.config.eval.expression.ExpressionSession;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SchemaDecoder;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Applies the {@code world} block of a test run. The block lists events, such as reboots and network outages, that are
 * injected into the simulated hosts before the run's plan is created.
 */
final class InjectedEvents {

    private static final Duration REBOOT_DURATION = Duration.ofSeconds(30);
    private static final Duration INDEFINITELY = Duration.ofDays(36_500);
    private static final Attribute FAULTS =
            Drivers.named("simulated").settings().attribute("faults").orElseThrow();

    private static final Schema SCHEMA = Schema.of(
            hostListAttribute("vanish", "Hosts to destroy outside of skep."),
            hostListAttribute("reboot", "Hosts to reboot. Each is unreachable for 30 seconds."),
            hostListAttribute("cut", "Hosts that are unreachable until the run ends."),
            hostListAttribute("fill_disk", "Hosts whose disk is full until the run ends."),
            Attribute.optional("pass", new Type.Duration(), "How far to advance the simulated clock."),
            FAULTS);

    private static final SpecReader<Events> READER = SpecReader.of(Events.class, SCHEMA);

    private record Events(
            List<String> vanish,
            List<String> reboot,
            List<String> cut,
            List<String> fillDisk,
            Optional<Duration> pass,
            Entries faults) {}

    private final Block block;
    private final Diagnostics diagnostics;

    InjectedEvents(Block block, Diagnostics diagnostics) {
        this.block = block;
        this.diagnostics = diagnostics;
    }

    private static Attribute hostListAttribute(String name, String description) {
        return Attribute.optional(name, new Type.ListOf(new Type.Reference(Kinds.HOST), true), description);
    }

    /** Injects the events. Injects none if the block has errors. */
    void inject(TestSandbox sandbox, ExpressionSession expressions) throws InterruptedException {
        Events events = READER.read(SchemaDecoder.decode(
                        block.body(),
                        SCHEMA,
                        block.title(),
                        block.header(),
                        Set.of(),
                        expression -> {
                            ExpressionSession.EvaluationResult result = expressions.evaluate(expression);
                            result.diagnostics().forEach(diagnostics::add);
                            return result.value();
                        },
                        diagnostics)
                .values());
        Drivers.named("simulated")
                .problems(Entries.NONE.with("faults", events.faults()))
                .forEach(problem -> diagnostics.error("Invalid faults", problem, rangeOf("faults")));
        new TreeMap<>(Map.of(
                        "vanish",
                        events.vanish(),
                        "reboot",
                        events.reboot(),
                        "cut",
                        events.cut(),
                        "fill_disk",
                        events.fillDisk()))
                .forEach((event, hosts) -> hosts.stream()
                        .filter(host -> sandbox.resolveHostName(host).isEmpty())
                        .forEach(host -> diagnostics.error(
                                "No such host",
                                "Host " + host + " does not exist in the simulation before this run. "
                                        + (sandbox.hostNames().isEmpty()
                                                ? "No hosts exist yet."
                                                : "Existing hosts: " + String.join(", ", sandbox.hostNames()) + "."),
                                rangeOf(event))));
        if (!diagnostics.hasErrors()) {
            applyEvents(sandbox, events);
        }
    }

    private SourceRange rangeOf(String attribute) {
        return block.body()
                .attribute(attribute)
                .map(entry -> entry.expression().range())
                .orElse(block.header());
    }

    private static void applyEvents(TestSandbox sandbox, Events events) throws InterruptedException {
        SimulatedFleet fleet = sandbox.fleet();
        UnaryOperator<String> name = host -> sandbox.resolveHostName(host).orElseThrow();
        for (String host : events.vanish()) {
            fleet.vanish(name.apply(host));
        }
        events.reboot().forEach(host -> fleet.reboot(name.apply(host), REBOOT_DURATION));
        events.cut().forEach(host -> fleet.cut(name.apply(host), INDEFINITELY));
        events.fillDisk().forEach(host -> fleet.fillDisk(name.apply(host), true));
        if (events.pass().isPresent()) {
            sandbox.advanceClock(events.pass().get());
        }
        if (!events.faults().equals(Entries.NONE)) {
            sandbox.injectFaults(SimulatedDriver.encodeFaults(events.faults()));
        }
    }
}
