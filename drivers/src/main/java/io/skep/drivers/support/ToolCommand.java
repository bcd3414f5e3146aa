package io.skep.drivers.support;

import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An immutable invocation of a program on this machine. Secrets belong in {@code input}, never in the arguments.
 *
 * @param input the standard input, which is never displayed
 * @param timeout the time after which the command is aborted
 */
public record ToolCommand(String program, List<String> args, Optional<byte[]> input, Duration timeout) {
    public ToolCommand {
        args = List.copyOf(args);
    }

    public static ToolCommand of(String program, String... args) {
        return new ToolCommand(program, List.of(args), Optional.empty(), Duration.ofMinutes(2));
    }

    public ToolCommand with(String... extraArgs) {
        return with(List.of(extraArgs));
    }

    /** Returns a copy with the given arguments appended. */
    public ToolCommand with(List<String> extraArgs) {
        return new ToolCommand(
                program, Stream.concat(args.stream(), extraArgs.stream()).toList(), input, timeout);
    }

    public ToolCommand withInput(byte[] bytes) {
        return new ToolCommand(program, args, Optional.of(bytes), timeout);
    }

    public ToolCommand withTimeout(Duration limit) {
        return new ToolCommand(program, args, input, limit);
    }

    /** Runs the command with an executable of its program. A non-zero exit status does not throw. */
    public CommandResult run(String executable) throws IOException, InterruptedException {
        LocalProcess process = LocalProcess.quiet(
                Stream.concat(Stream.of(executable), args.stream()).toList(), timeout);
        return input.map(process::withInput).orElse(process).run();
    }

    /** Returns the command line, quoted for a shell. */
    @Override
    public String toString() {
        return program + " " + Command.quoteAll(args);
    }
}
