package io.skep.cli.session;

import io.skep.cli.context.BackendConfig;
import io.skep.plans.core.config.VariableInput;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The options of commands that operate on the backend: locking, and the variables that the backend's configuration
 * uses.
 */
public final class BackendOptions {
    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli before the command is called
    private CommandSpec command;

    @Mixin
    private final LockOptions lock = new LockOptions();

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    public LockOptions lock() {
        return lock;
    }

    /** Returns the topology's backend with the currently configured keys. */
    public BackendConfig backend() {
        return BackendConfig.current(RootCommand.of(command), inputs());
    }

    /** Returns the variables from the command line. */
    public List<VariableInput> inputs() {
        return variables.inputs(RootCommand.of(command).directory());
    }

    /** Prints a line to standard output. */
    public void print(String line) {
        RootCommand.of(command).context().out().println(line);
    }
}
