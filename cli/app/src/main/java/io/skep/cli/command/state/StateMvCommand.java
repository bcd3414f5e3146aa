package io.skep.cli.command.state;

import io.skep.cli.operation.StateUpdate;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.session.LockOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateAddresses;
import io.skep.plans.core.state.StateMove;
import io.skep.plans.resource.Address;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves resources to another address in the state. The real resources are not changed. */
@Command(
        name = "mv",
        description = "Move a resource to another address in the state.",
        footer = "  skep state mv service.web service.front")
public final class StateMvCommand extends ChildCommand {
    @Mixin
    private final LockOptions lock = new LockOptions();

    @Parameters(
            index = "0",
            paramLabel = "FROM",
            description = "The address of an instance, a resource (all its instances) or a module (all its resources).")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String from;

    @Parameters(
            index = "1",
            paramLabel = "TO",
            description = "The destination address. Omit the index when moving all instances.")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String to;

    @Option(names = "--dry-run", description = "Only show what would be moved.")
    private boolean dryRun;

    @Override
    public Integer call() throws InterruptedException {

        Map<Address, Address> moves = new LinkedHashMap<>();
        StateUpdate.apply(skep(), lock, "state mv " + from + " " + to, dryRun, state -> {
            StateMove move = planMove(StateAddresses.parse(from), StateAddresses.parse(to), state);
            moves.putAll(move.moves());
            return move.state();
        });
        moves.forEach((source, destination) ->
                out().println((dryRun ? "Would move " : "Moved ") + source + " to " + destination));
        out().println("No real resource was changed. Run `skep plan` to check the result: a driver that finds hosts by"
                + " resource address may not find a moved host.");
        return ExitCode.SUCCESS.number();
    }

    private StateMove planMove(Address source, Address destination, State state) {
        return source.isModule() && destination.isModule()
                ? StateMove.ofModule(source, destination, state)
                : StateMove.of(StateAddresses.resolve(from, state), destination, state);
    }
}
