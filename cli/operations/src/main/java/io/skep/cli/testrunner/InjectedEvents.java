package io.skep.cli.testrunner;

import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SchemaDecoder;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the {@code world} block of a test run. The block lists events, such as reboots and network outages, that are
 * injected into the simulated hosts before the run's plan is created.
 */
final class InjectedEvents {

    private static final Attribute FAULTS =
            new SimulatedDriver().settings().attribute("faults").orElseThrow();

    private static final Schema SCHEMA = Schema.of(
            hostListAttribute("vanish", "Hosts to destroy outside of skep."),
            hostListAttribute("reboot", "Hosts to reboot. Each is unreachable for 30 seconds."),
            hostListAttribute("cut", "Hosts that are unreachable until the run ends."),
            hostListAttribute("fill_disk", "Hosts whose disk is full until the run ends."),
            Attribute.optional("pass", new Type.Duration(), "How far to advance the simulated clock."),
            FAULTS);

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
        Entries events = SchemaDecoder.decode(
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
                .values();
        Entries faults = Values.entriesOf(events, "faults");
        new SimulatedDriver()
                .problems(Entries.NONE.with("faults", faults))
                .forEach(problem -> diagnostics.error("Invalid faults", problem, rangeOf("faults")));
        for (String event : Set.of("vanish", "reboot", "cut", "fill_disk")) {
            Values.textsOf(events, event).stream()
                    .filter(host -> sandbox.resolveHostName(host).isEmpty())
                    .forEach(host -> diagnostics.error(
                            "No such host",
                            "Host " + host + " does not exist in the simulation before this run. "
                                    + (sandbox.hostNames().isEmpty()
                                            ? "No hosts exist yet."
                                            : "Existing hosts: " + String.join(", ", sandbox.hostNames()) + "."),
                            rangeOf(event)));
        }
        if (!diagnostics.hasErrors()) {
            applyEvents(sandbox, events, faults);
        }
    }

    private SourceRange rangeOf(String attribute) {
        return block.body()
                .attribute(attribute)
                .map(entry -> entry.expression().range())
                .orElse(block.header());
    }

    private static void applyEvents(TestSandbox sandbox, Entries events, Entries faults) throws InterruptedException {
        for (String host : Values.textsOf(events, "vanish")) {
            sandbox.destroyHost(host);
        }
        Values.textsOf(events, "reboot").forEach(sandbox::reboot);
        Values.textsOf(events, "cut").forEach(sandbox::disconnect);
        Values.textsOf(events, "fill_disk").forEach(sandbox::fillDisk);
        Optional<Duration> timeToAdvance = Values.textOf(events, "pass")
                .flatMap(DurationSyntax::nanoseconds)
                .map(Duration::ofNanos);
        if (timeToAdvance.isPresent()) {
            sandbox.advanceClock(timeToAdvance.get());
        }
        if (!faults.equals(Entries.NONE)) {
            sandbox.injectFaults(SimulatedDriver.encodeFaults(faults));
        }
    }
}
