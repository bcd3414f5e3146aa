package io.skep.cli.command.inspect;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.diff.OutputView;
import io.skep.cli.view.plan.json.PlanJson;
import io.skep.cli.view.plan.json.PlanJsonValues;
import io.skep.cli.warning.CommandWarnings;
import io.skep.cli.warning.WarningLine;
import io.skep.plans.core.config.eval.expression.ExpressionResolver;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the output values of the last apply. */
@Command(
        name = "output",
        description = "Show the output values of the last apply.",
        footer = {"  skep output", "  skep output -raw manager"})
public final class OutputCommand extends ChildCommand {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Show only this output.")
    private @Nullable String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--raw", description = "Print one output as plain text, without quotes or a newline.")
    private boolean raw;

    @Override
    public Integer call() {
        SortedMap<String, Value> outputs = skep().state().map(State::outputs).orElseGet(TreeMap::new);
        if (name == null) {
            if (raw) {
                throw new UserError("-raw requires the name of a single output. Run `skep output -raw NAME`.");
            }
            out().println(renderAll(outputs).stripTrailing());
        } else {
            print(name, find(name, outputs));
        }
        return ExitCode.SUCCESS.number();
    }

    private String renderAll(SortedMap<String, Value> outputs) {
        if (json) {
            return JsonWriter.toJson(PlanJson.outputs(outputs));
        }
        return outputs.isEmpty()
                ? "No outputs found. Define an output block in the topology, then run `skep apply`."
                : OutputView.renderAll(outputs);
    }

    /**
     * Reveals a value that contains a secret that a provider generated. Such a secret exists only in the encrypted
     * state, so the user has no other source for it. Other values are returned unchanged.
     */
    private Value revealIfStored(Value value) {
        try {
            return StoredSecret.isIn(value)
                    ? OpaqueValues.reveal(new ExpressionResolver(
                                    (_, _) -> Optional.empty(),
                                    Map.of(),
                                    Functions.in(skep().directory()).with(skep().providerCatalog()))
                            .resolve(value))
                    : value;
        } catch (UserError _) {
            return value; // The value also depends on a sensitive variable, which the state does not hold.
        }
    }

    private void print(String outputName, Value stored) {
        // Only -raw and -json reveal a stored secret. A value that is still masked afterward is a secret of which the
        // state has only a digest.
        Value value = raw || json ? revealIfStored(stored) : stored;
        if ((raw || json) && value instanceof Value.Masked) {
            throw new UserError(
                    "Output \"" + outputName + "\" is sensitive, so its value is not stored. To compute it, run"
                            + " `skep console` and enter nonsensitive(VALUE), where VALUE is the output block's expression.");
        }
        if (json && !raw && OpaqueValues.containsSecret(value)) {
            err().println(WarningLine.of(CommandWarnings.SENSITIVE_OUTPUT_OMITTED.of("Output \"" + outputName
                    + "\" contains sensitive values, which are not stored. They are shown as null.")));
        }
        if (raw) {
            skep().context()
                    .dataOut()
                    .print(Values.textOf(new Entries(new TreeMap<>()).with(outputName, value), outputName)
                            .orElseThrow(
                                    () -> new UserError("Output \"" + outputName + "\" is not a string, number or bool."
                                            + " For a list or map, run `skep output -json " + outputName + "`.")));
            out().flush();
        } else {
            // out() removes secrets, so a revealed value must go to dataOut().
            boolean wasRevealed = !value.equals(stored);
            (wasRevealed ? skep().context().dataOut() : out())
                    .println(json ? JsonWriter.toJson(PlanJsonValues.known(value)) : OutputView.renderValue(value));
        }
    }

    private static Value find(String outputName, SortedMap<String, Value> outputs) {
        Value value = outputs.get(outputName);
        if (value == null) {
            throw new UserError("Output \"" + outputName + "\" not found."
                    + NameSuggester.closest(outputName, outputs.keySet())
                            .map(suggestion -> " Did you mean \"" + suggestion + "\"?")
                            .orElse(" Run `skep output` to see all outputs."));
        }
        return value;
    }
}
