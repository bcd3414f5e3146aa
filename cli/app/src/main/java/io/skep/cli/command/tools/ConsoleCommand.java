package io.skep.cli.command.tools;

import io.skep.cli.context.CommandContext;
import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.view.diff.OutputView;
import io.skep.plans.core.config.eval.expression.ExpressionSession;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.value.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/**
 * Implements {@code skep console}, which evaluates one expression per line against the topology and the state, without
 * contacting any host. It stops at the end of the input or at {@code exit}. If the input is piped and an expression
 * fails, the exit code is 1.
 */
@Command(
        name = "console",
        description = {"Evaluate expressions interactively.", "Reads one expression per line from standard input."},
        footer = "  skep console -var workers=5")
public final class ConsoleCommand extends EvaluatingCommand {

    @Override
    public Integer call() throws IOException {
        CommandContext context = skep().context();
        Terminal terminal = context.terminal().apply(/* noColor */ false);
        DiagnosticRenderer renderer = terminal.diagnosticRenderer(Sources.NONE);
        Diagnostics diagnostics = new Diagnostics();
        DeferredValues state = DeferredValues.ofState(
                skep().resolver(TreeMap::new),
                skep().state().orElseGet(() -> State.empty(/* lineage= */ "", /* topology= */ "")));
        ExpressionSession expressions = new TopologyReader(
                        context.components().get().blocks(), skep().environment(), diagnostics)
                .withProviders(skep().providerCatalog())
                .expressionSession(skep().directory(), inputs(), state::resolveKnown);
        diagnostics.forEach(diagnostic -> context.err().println(renderer.render(diagnostic)));
        boolean failed = diagnostics.hasErrors();

        printPrompt(terminal);
        BufferedReader lines = terminal.interactiveInput()
                ? new BufferedReader(new InputStreamReader(context.in(), StandardCharsets.UTF_8))
                : UserFiles.reader(context.in());
        for (String line = lines.readLine(); line != null && !line.strip().equals("exit"); line = lines.readLine()) {
            if (!line.isBlank()) {
                failed |= !printResult(expressions.evaluate(new SourceFile("(console)", line)), state, renderer);
            }
            printPrompt(terminal);
        }
        return (failed && !terminal.interactiveInput() ? ExitCode.FAILED : ExitCode.SUCCESS).number();
    }

    private void printPrompt(Terminal terminal) {
        if (terminal.interactiveInput()) {
            out().print("> ");
            out().flush();
        }
    }

    /** Prints an expression's diagnostics and value, and returns whether it had a value. */
    private boolean printResult(
            ExpressionSession.EvaluationResult result, DeferredValues state, DiagnosticRenderer renderer) {
        PrintWriter err = err();
        for (Diagnostic diagnostic : result.diagnostics()) {
            err.println(renderer.render(diagnostic));
        }
        if (result.value().isEmpty() && result.diagnostics().isEmpty()) {
            err.println("This expression has no value because of an earlier error.");
        }
        err.flush();
        result.value()
                .map(value -> resolve(value, state))
                .ifPresent(value -> out().println(OutputView.renderValue(value)));
        out().flush();
        return result.value().isPresent();
    }

    /**
     * Resolves a value with the state's values. If that fails or needs a sensitive variable, returns the value
     * unresolved.
     */
    private static Value resolve(Value value, DeferredValues stored) {
        try {
            return stored.resolveKnown(value);
        } catch (UserError _) {
            return value; // It prints as "known after apply".
        }
    }
}
