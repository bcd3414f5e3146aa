package io.skep.cli.machine.host;

import io.skep.cli.context.CommandContext;
import java.util.List;

/** Runs a skep command in this process. The machine commands provision a machine by applying a generated topology. */
@FunctionalInterface
public interface SkepRunner {
    /** Runs the command and returns its exit code. */
    int run(List<String> args, CommandContext context);
}
