package io.skep.cli.context;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options of every command that works on where a state is kept: the lock, and the variables that name the place. */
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

    /** Where the topology says that its state is kept, with the keys configured now. */
    public BackendConfig keeping() {
        SkepCommand skep = SkepCommand.of(command);
        return BackendConfig.here(skep, variables.given(skep.directory()));
    }

    /** Prints one line. */
    public void say(String line) {
        SkepCommand.of(command).around().out().println(line);
    }
}
