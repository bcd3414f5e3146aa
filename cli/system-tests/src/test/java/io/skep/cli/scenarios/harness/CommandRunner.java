package io.skep.cli.scenarios.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.apply.Pace;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs skep's commands in this process, without a terminal. Unlike {@link SimulatedSkep}, it lets a test replace the
 * components and the streams.
 */
public record CommandRunner(
        Path directory, Map<String, String> environment, Pace clock, Supplier<Components> components) {

    public RunResult run(String... args) {
        return runWithInput(new byte[0], args);
    }

    public RunResult runWithInput(byte[] input, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        return new RunResult(run(context(input, out, err), args), out.toString(), err.toString());
    }

    /** Runs a command that prints to the given writers, and returns its exit code. */
    public int run(Writer out, Writer err, String... args) {
        return run(context(new byte[0], out, err), args);
    }

    private int run(CommandContext context, String... args) {
        return Main.run(
                Stream.concat(Stream.of("-chdir=" + directory), Stream.of(args)).toList(), context);
    }

    /** Runs a command that must end with the exit code, and returns both streams in the order of printing. */
    public String output(int exitCode, String... args) {
        return output(new StringWriter(), "", exitCode, args);
    }

    /** Like {@link #output(int, String...)}, for a test that types or watches what is printed. */
    public String output(StringWriter text, String input, int exitCode, String... args) {
        int exit = run(context(input.getBytes(StandardCharsets.UTF_8), text, text), args);
        assertThat(exit).as("skep %s%n%s", String.join(" ", args), text).isEqualTo(exitCode);
        return text.toString();
    }

    /** Returns a context that has no input and discards its output. */
    public CommandContext silentContext() {
        return context(new byte[0], Writer.nullWriter(), Writer.nullWriter());
    }

    private CommandContext context(byte[] input, Writer out, Writer err) {
        return new CommandContext(
                new ByteArrayInputStream(input),
                new PrintWriter(out),
                new PrintWriter(err),
                environment,
                _ -> Terminal.NONE,
                clock,
                components);
    }
}
