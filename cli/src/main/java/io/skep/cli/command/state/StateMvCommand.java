package io.skep.cli.command.state;

import io.skep.cli.context.LockOptions;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.operation.StateAddresses;
import io.skep.cli.operation.StateUpdate;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateMove;
import io.skep.plans.resource.Address;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Gives what is recorded another address. Nothing is done to the thing itself. */
@Command(
        name = "mv",
        description = "Move a resource to another address in the state.",
        footer = "  skep state mv service.web service.front")
public final class StateMvCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Mixin
    private final LockOptions lock = new LockOptions();

    @Parameters(
            index = "0",
            paramLabel = "FROM",
            description = "An address, kind.name for all its instances, or module.name for all its resources.")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String from;

    @Parameters(index = "1", paramLabel = "TO", description = "The new address; kind.name if all instances move.")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String to;

    @Option(names = "--dry-run", description = "Only show what would be moved.")
    private boolean tried;

    @Override
    public Integer call() throws InterruptedException {
        SkepCommand skep = SkepCommand.of(spec);
        PrintWriter out = skep.around().out();
        StateUpdate.make(skep, lock, "state mv " + from + " " + to, tried, state -> {
            StateMove moving = moving(StateAddresses.parsed(from), StateAddresses.parsed(to), state);
            moving.moves().forEach((old, now) -> out.println((tried ? "Would move " : "Moved ") + old + " to " + now));
            return moving.state();
        });
        out.println("Nothing was done to what it is about. Run plan: a driver that finds its hosts by their address may"
                + " not find one that was moved.");
        return ExitCode.SUCCESS.number();
    }

    private StateMove moving(Address old, Address now, State state) {
        return old.isModule() && now.isModule()
                ? StateMove.ofModule(old, now, state)
                : StateMove.of(StateAddresses.meantBy(from, state), now, state);
    }
}
