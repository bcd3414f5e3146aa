package io.skep.cli.session;

import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.config.VariableInput;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options of every command that works on the whole topology: what to plan, and how to show it. */
public final class SessionOptions {
    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli before the command is called
    private CommandSpec command;

    @Mixin
    private final PlanningOptions planning = new PlanningOptions();

    @Mixin
    private final OutputOptions shown = new OutputOptions();

    public SkepCommand skep() {
        return SkepCommand.of(command);
    }

    public PlanningOptions planning() {
        return planning;
    }

    public OutputOptions shown() {
        return shown;
    }

    /** The variables that were typed. */
    public List<VariableInput> given() {
        return planning.variables().given(skep().directory());
    }

    /** Does an act as the options say; the result is the exit code. */
    public int doing(CommandSession.Act act) throws Exception {
        return CommandSession.doing(skep(), planning, shown, act);
    }
}
