package io.skep.provision.engine.daemon.check;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.daemon.EngineFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a running engine holds that cannot be pulled or scheduled again.
 *
 * @param containers the containers that are no swarm tasks, running or not
 */
public record EngineContents(List<String> containers, List<String> volumes) {

    public static final Command COMMAND = Command.readOnly(
            "sh", "-c", TimeLimits.scaleScript(Scripts.load(EngineContents.class, "contents.sh")), "sh");

    /**
     * Reads the contents.
     *
     * @param nextRoot the data root that the engine is about to use, if that is known; volumes that are there too are left out
     */
    public static EngineContents read(ReadOnlyConnection host, Optional<String> nextRoot)
            throws RemoteException, InterruptedException {
        Command command = new Command(
                COMMAND.line() + " " + Command.quote(nextRoot.orElse("")), false, Optional.empty(), COMMAND.timeout());
        Map<String, List<String>> answers = Scripts.answers(
                EngineFiles.requireSuccess(host.query(command)).stdout().lines());
        return new EngineContents(
                answers.getOrDefault("container", List.of()), answers.getOrDefault("volume", List.of()));
    }
}
