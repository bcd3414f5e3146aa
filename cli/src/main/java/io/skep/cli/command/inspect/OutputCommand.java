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

/** Prints the output values of the last apply. */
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
                throw new UserError("-raw requires the name of a single output. Run `skep output -raw NAME`.");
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
                ? "No outputs found. Define an output block in the topology, then run `skep apply`."
                : OutputView.all(outputs);
    }

    private void print(String wanted, Value value) {
        if ((raw || json) && value instanceof Value.Masked) {
            throw new UserError(
                    "Output \"" + wanted + "\" is sensitive, so its value is not stored. To compute it, run" + " `skep console` and enter nonsensitive(VALUE), where VALUE is the output block's expression.");
        }
        if (raw) {
            skep.around()
                    .data()
                    .print(Values.textOf(new Entries(new TreeMap<>()).with(wanted, value), wanted)
                            .orElseThrow(() ->
                                    new UserError("Output \"" + wanted + "\" is not a string, number or bool." + " For a list or map, run `skep output -json " + wanted + "`.")));
            skep.around().out().flush();
        } else {
            skep.around().out().println(json ? JsonWriter.text(PlanJsonValues.known(value)) : OutputView.one(value));
        }
    }

    private static Value one(String wanted, SortedMap<String, Value> outputs) {
        Value value = outputs.get(wanted);
        if (value == null) {
            throw new UserError("Output \"" + wanted + "\" not found." + NameSuggester.closest(wanted, outputs.keySet()).map(close -> " Did you mean \"" + close + "\"?").orElse(" Run `skep output` to see all outputs."));
        }
        return value;
    }
}
