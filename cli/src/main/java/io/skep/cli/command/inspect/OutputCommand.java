package io.skep.cli.command.inspect;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.diff.OutputView;
import io.skep.cli.view.plan.PlanJson;
import io.skep.cli.view.plan.PlanJsonValues;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Prints outputs as they were after the last apply. */
@Command(
        name = "output",
        description = "Show the output values of the last apply.",
        footer = {"  skep output", "  skep output -raw manager"})
public final class OutputCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Show only this output.")
    private @Nullable String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--raw", description = "Print one output as plain text, without quotes or a newline.")
    private boolean raw;

    @Override
    public Integer call() {
        SortedMap<String, Value> outputs = skep.state().map(State::outputs).orElseGet(TreeMap::new);
        if (name == null) {
            if (raw) {
                throw new UserError("-raw prints one output. Type its name: skep output -raw NAME");
            }
            skep.around().out().println(all(outputs).stripTrailing());
        } else {
            print(name, one(name, outputs));
        }
        return ExitCode.SUCCESS.number();
    }

    private String all(SortedMap<String, Value> outputs) {
        if (json) {
            return JsonWriter.text(PlanJson.outputs(outputs));
        }
        return outputs.isEmpty()
                ? "There are no outputs. A topology gives them in output blocks."
                : OutputView.all(outputs);
    }

    private void print(String wanted, Value value) {
        if ((raw || json) && value instanceof Value.Masked) {
            throw new UserError(
                    "The output \"" + wanted + "\" is sensitive, and no secret is stored. To have it computed,"
                            + " type skep console and there: nonsensitive(VALUE), with the value as the output block has it.");
        }
        if (raw) {
            skep.around()
                    .data()
                    .print(Values.textOf(new Entries(new TreeMap<>()).with(wanted, value), wanted)
                            .orElseThrow(() ->
                                    new UserError("The output \"" + wanted + "\" is no text, number or truth value."
                                            + " For a list or map, type: skep output -json "
                                            + wanted)));
            skep.around().out().flush();
        } else {
            skep.around().out().println(json ? JsonWriter.text(PlanJsonValues.known(value)) : OutputView.one(value));
        }
    }

    private static Value one(String wanted, SortedMap<String, Value> outputs) {
        Value value = outputs.get(wanted);
        if (value == null) {
            throw new UserError("There is no output \"" + wanted + "\"."
                    + NameSuggester.closest(wanted, outputs.keySet())
                            .map(close -> " Did you mean \"" + close + "\"?")
                            .orElse(" skep output shows all there are."));
        }
        return value;
    }
}
