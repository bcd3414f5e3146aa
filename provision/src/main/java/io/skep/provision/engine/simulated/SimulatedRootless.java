package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.daemon.RootlessService;
import io.skep.provision.engine.daemon.ServiceControl;
import io.skep.provision.engine.step.ChangeEngineUser;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * As whom the engine of a simulated computer runs. Everybody is a user there, and nothing hinders any.
 *
 * @param files of the computer, by path: the user is named in one of them
 * @param stop stops the engine
 */
record SimulatedRootless(SortedMap<String, String> files, Runnable stop) {

    private static final Optional<CommandResult> DONE = Optional.of(new CommandResult(0, "", ""));

    /** The command for root's engine that does the same as one for a user's; any other as it is. */
    static Command asRoot(Command command) {
        ServiceControl user = RootlessService.CONTROL;
        int index = List.of(user.restart(), user.reload(), user.stop(), user.journal())
                .indexOf(command);
        return index < 0
                ? command
                : List.of(EngineService.RESTART, EngineService.RELOAD, EngineService.STOP, EngineService.JOURNAL)
                        .get(index);
    }

    /** Does what one of the other commands of {@link RootlessService} does; empty for any other. */
    Optional<CommandResult> answer(Command command) {
        String line = command.line();
        // Most commands are others, and to make these for comparing takes long.
        if (!line.contains("runuser") && !line.contains(Rootless.MARK) && !line.startsWith("stat ")) {
            return Optional.empty();
        }
        if (command.equals(RootlessService.LEAVE)) {
            if (files.remove(Rootless.MARK) != null) {
                stop.run();
            }
            return DONE;
        }
        String last = line.substring(line.lastIndexOf(' ') + 1);
        if (command.equals(RootlessService.enter(last))) {
            files.put(Rootless.MARK, last + "\n");
            stop.run();
            return DONE;
        }
        List<Command> quiet = List.of(
                RootlessService.MISSING,
                RootlessService.hindrances(last),
                RootlessService.making(last),
                ChangeEngineUser.owning(last));
        return quiet.contains(command) ? DONE : Optional.empty();
    }
}
