package io.skep.cli;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.ExitCode;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;

/** Where skep starts. */
public final class Main {
    private Main() {}

    /** Runs the words typed and ends the JVM with the number of an {@link ExitCode}. */
    public static void main(String[] typed) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int exit = run(List.of(typed), out, err);
        // System.exit first sets up a logger, which takes longer than all of "skep version". Without it a thread of a
        // connection could keep the JVM alive; these words make none.
        boolean connectionless = asksForVersion(ArgumentNormalizer.normalise(List.of(typed)))
                || List.of(typed).contains("validate");
        if (exit != ExitCode.SUCCESS.number() || !connectionless) {
            System.exit(exit);
        }
    }

    public static int run(List<String> typed, PrintWriter out, PrintWriter err) {
        // Libraries log to SLF4J; skep tells people itself, so no provider is packed and nobody needs to hear of that.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        // Else picocli has every jar searched for Groovy.
        System.setProperty("picocli.disable.closures", "true");
        if (SkepCommand.startedAsDockerMachine()) {
            return MachineEntryPoint.runDockerMachine(typed, CommandContext.ours(out, err));
        }
        List<String> arguments = ArgumentNormalizer.normalise(typed);
        if (asksForVersion(arguments)) {
            out.println(SkepVersion.text());
            return ExitCode.SUCCESS.number();
        }
        ClassPreloader.begin();
        return run(typed, CommandContext.ours(out, err));
    }

    /** Runs the words typed in surroundings of one's own and gives the number of an {@link ExitCode}. */
    public static int run(List<String> typed, CommandContext around) {
        OptionalInt machine = MachineEntryPoint.run(typed, around);
        if (machine.isPresent()) {
            return machine.getAsInt();
        }
        List<String> arguments = EnvironmentArguments.with(ArgumentNormalizer.normalise(typed), around.environment());
        CommandContext escaping = around.escaping(
                arguments.stream().takeWhile(argument -> !argument.equals("--")).anyMatch("--no-color"::equals));
        return new CommandLines(escaping).run(arguments);
    }

    /** Answered before picocli is loaded: people and scripts ask this often. */
    private static boolean asksForVersion(List<String> arguments) {
        return arguments.size() == 1
                && (arguments.getFirst().equals("version")
                        || arguments.getFirst().equals("--version"));
    }
}
