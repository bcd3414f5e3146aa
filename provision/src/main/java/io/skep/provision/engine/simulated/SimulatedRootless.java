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
 * Simulates switching an engine between root and a rootless user. Every user exists and meets the prerequisites.
 *
 * @param files the host's files, by path; a marker file names the rootless user
 * @param stopEngine stops the engine
 */
record SimulatedRootless(SortedMap<String, String> files, Runnable stopEngine) {

    private static final Optional<CommandResult> SUCCESS = Optional.of(new CommandResult(0, "", ""));

    /** Maps a rootless service command to its equivalent for a root engine. Returns any other command unchanged. */
    static Command asRoot(Command command) {
        ServiceControl rootless = RootlessService.CONTROL;
        int index = List.of(rootless.restart(), rootless.reload(), rootless.stop(), rootless.journal())
                .indexOf(command);
        return index < 0
                ? command
                : List.of(EngineService.RESTART, EngineService.RELOAD, EngineService.STOP, EngineService.JOURNAL)
                        .get(index);
    }

    /** Executes one of the remaining {@link RootlessService} commands, or returns empty for any other command. */
    Optional<CommandResult> respond(Command command) {
        String line = command.line();
        // Reject unrelated commands early, because building the commands to compare with is slow.
        if (!line.contains("runuser") && !line.contains(Rootless.MARKER_FILE) && !line.startsWith("stat ")) {
            return Optional.empty();
        }
        if (command.equals(RootlessService.DISABLE)) {
            if (files.remove(Rootless.MARKER_FILE) != null) {
                stopEngine.run();
            }
            return SUCCESS;
        }
        String lastArgument = line.substring(line.lastIndexOf(' ') + 1);
        if (command.equals(RootlessService.enableCommand(lastArgument))) {
            files.put(Rootless.MARKER_FILE, lastArgument + "\n");
            stopEngine.run();
            return SUCCESS;
        }
        List<Command> noOps = List.of(
                RootlessService.FIND_MISSING_PROGRAMS,
                RootlessService.SHARE_SETTINGS,
                RootlessService.prerequisitesCommand(lastArgument),
                RootlessService.createDataRootCommand(lastArgument),
                ChangeEngineUser.ownerCommand(lastArgument));
        return noOps.contains(command) ? SUCCESS : Optional.empty();
    }
}
