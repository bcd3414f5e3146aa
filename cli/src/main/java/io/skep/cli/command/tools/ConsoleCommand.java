package io.skep.cli.command.tools;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.VariableOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.view.diff.OutputView;
import io.skep.plans.core.config.eval.ExpressionResolver;
import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/**
 * Implements {@code skep console}, which evaluates one expression per line against the topology and the state, without
 * contacting any host. It stops at the end of the input or at {@code exit}. If the input is piped and an expression
 * fails, the exit code is 1.
 */
@Command(
        name = "console",
        description = {"Evaluate expressions interactively.", "Reads one expression per line from standard input."},
        footer = "  skep console -var workers=5")
public final class ConsoleCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    @Override
    public Integer call() throws IOException {
        CommandContext around = skep.around();
        Terminal terminal = around.terminal().apply(false);
        DiagnosticRenderer text = new DiagnosticRenderer(Sources.NONE, terminal.paint().ofDiagnostics(), 78);
        Diagnostics problems = new Diagnostics();
        ExpressionSession expressions = new TopologyReader(around.rooms().get().blocks(), skep.environment(), problems)
                .expressions(skep.directory(), variables.given(skep.directory()));
        problems.forEach(each -> around.err().println(text.render(each)));
        boolean failed = problems.hasErrors();
        Optional<State> state = skep.state();
        prompt(terminal);
        BufferedReader lines = UserFiles.reader(around.in());
        for (String line = lines.readLine(); line != null && !line.strip().equals("exit"); line = lines.readLine()) {
            if (!line.isBlank()) {
                failed |= !answered(expressions.answer(new SourceFile("(console)", line)), state, text);
            }
            prompt(terminal);
        }
        return (failed && !terminal.reads() ? ExitCode.FAILED : ExitCode.SUCCESS).number();
    }

    private void prompt(Terminal terminal) {
        if (terminal.reads()) {
            skep.around().out().print("> ");
            skep.around().out().flush();
        }
    }

    private boolean answered(ExpressionSession.Answer answer, Optional<State> state, DiagnosticRenderer text) {
        PrintWriter err = skep.around().err();
        for (Diagnostic problem : answer.problems()) {
            err.println(text.render(problem));
        }
        if (answer.value().isEmpty() && answer.problems().isEmpty()) {
            err.println("This expression has no value because of an earlier error.");
        }
        err.flush();
        answer.value()
                .map(value -> now(value, state))
                .ifPresent(value -> skep.around().out().println(OutputView.one(value)));
        skep.around().out().flush();
        return answer.value().isPresent();
    }

    /**
     * Replaces "known after apply" values with those in the state. Returns the value unchanged unless the state has all
     * of them.
     */
    private Value now(Value value, Optional<State> state) {
        if (state.isEmpty() || !OpaqueValues.hasLater(value)) {
            return value;
        }
        ExpressionResolver recorded = new ExpressionResolver(
                (address, name) -> output(state.get(), address, name), Map.of(), Functions.in(skep.directory()));
        try {
            return recorded.resolve(value);
        } catch (UserError _) {
            return value; // Not in the state yet, so it prints as "known after apply".
        }
    }

    private static Optional<Value> output(State state, Address address, String name) {
        return state.recorded(address)
                .flatMap(found -> Optional.ofNullable(found.outputs().entries().get(name)));
    }
}
