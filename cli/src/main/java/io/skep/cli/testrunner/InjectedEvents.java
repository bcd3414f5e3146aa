package io.skep.cli.testrunner;

import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Block;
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

/** A block {@code world} of a run: what happens to its hosts, without skep's doing, before it plans. */
final class InjectedEvents {

    private static final Attribute FAULTS =
            new SimulatedDriver().settings().attribute("faults").orElseThrow();

    private static final Schema SCHEMA = Schema.of(
            hosts("vanish", "Hosts that somebody destroys."),
            hosts("reboot", "Hosts that start again: away for half a minute."),
            hosts("cut", "Hosts that are not reached until the run ends."),
            hosts("fill_disk", "Hosts whose disk is full until the run ends."),
            Attribute.optional("pass", new Type.Duration(), "How far to advance the simulated clock."),
            FAULTS);

    private final Block block;
    private final Diagnostics problems;

    InjectedEvents(Block block, Diagnostics problems) {
        this.block = block;
        this.problems = problems;
    }

    private static Attribute hosts(String name, String meaning) {
        return Attribute.optional(name, new Type.ListOf(new Type.Reference("host"), true), meaning);
    }

    /** Lets it happen; nothing does where something is wrong with it. */
    void happen(TestSandbox world, ExpressionSession expressions) throws InterruptedException {
        Entries asked = SchemaDecoder.decode(
                        block.body(),
                        SCHEMA,
                        block.title(),
                        block.header(),
                        Set.of(),
                        expression -> {
                            ExpressionSession.Answer answer = expressions.answer(expression);
                            answer.problems().forEach(problems::add);
                            return answer.value();
                        },
                        problems)
                .values();
        Entries faults = Values.entriesOf(asked, "faults");
        new SimulatedDriver()
                .problems(Entries.NONE.with("faults", faults))
                .forEach(each -> problems.error("Wrong faults", each, place("faults")));
        for (String happening : Set.of("vanish", "reboot", "cut", "fill_disk")) {
            Values.textsOf(asked, happening).stream()
                    .filter(host -> world.hostNamed(host).isEmpty())
                    .forEach(host -> problems.error(
                            "No such host",
                            "There is no host " + host + " in the simulated world before this run. "
                                    + (world.hosts().isEmpty()
                                            ? "There is none at all."
                                            : "There are: " + String.join(", ", world.hosts()) + "."),
                            place(happening)));
        }
        if (!problems.hasErrors()) {
            happen(world, asked, faults);
        }
    }

    private SourceRange place(String attribute) {
        return block.body()
                .attribute(attribute)
                .map(each -> each.expression().range())
                .orElse(block.header());
    }

    private static void happen(TestSandbox world, Entries asked, Entries faults) throws InterruptedException {
        for (String host : Values.textsOf(asked, "vanish")) {
            world.vanish(host);
        }
        Values.textsOf(asked, "reboot").forEach(world::reboot);
        Values.textsOf(asked, "cut").forEach(world::cut);
        Values.textsOf(asked, "fill_disk").forEach(world::fillDisk);
        Optional<Duration> passes =
                Values.textOf(asked, "pass").flatMap(DurationSyntax::nanoseconds).map(Duration::ofNanos);
        if (passes.isPresent()) {
            world.pass(passes.get());
        }
        if (!faults.equals(Entries.NONE)) {
            world.strike(SimulatedDriver.faults(faults));
        }
    }
}
