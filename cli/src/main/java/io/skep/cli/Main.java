package io.skep.cli;

import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.ExitCode;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;

/** The entry point of the {@code skep} command. */
public final class Main {
    private Main() {}

    /** Runs a command and exits the JVM with its {@link ExitCode}. */
    public static void main(String[] typed) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int exit = run(List.of(typed), out, err);
        // System.exit initializes a logger, which takes longer than all of "skep version". It is needed only because a
        // connection's thread could keep the JVM alive, and these commands open no connections.
        boolean connectionless = asksForVersion(ArgumentNormalizer.normalise(List.of(typed)))
                || List.of(typed).contains("validate");
        if (exit != ExitCode.SUCCESS.number() || !connectionless) {
            System.exit(exit);
        }
    }

    public static int run(List<String> typed, PrintWriter out, PrintWriter err) {
        // Libraries log to SLF4J, but skep does its own reporting and bundles no provider. Suppress the warning about
        // that.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        // Otherwise picocli searches every jar for Groovy.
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

    /** Runs a command in the given context and returns the number of its {@link ExitCode}. */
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

    /**
     * Returns whether only the version is requested. Users and scripts do this often, so it is handled before picocli
     * is loaded.
     */
    private static boolean asksForVersion(List<String> arguments) {
        return arguments.size() == 1
                && (arguments.getFirst().equals("version")
                        || arguments.getFirst().equals("--version"));
    }
}
