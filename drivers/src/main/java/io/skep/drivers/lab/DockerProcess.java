package io.skep.drivers.lab;

import io.skep.drivers.DriverUnavailableException;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs this machine's docker CLI, which selects the engine in its usual ways: DOCKER_HOST, contexts, TLS and ssh://.
 */
final class DockerProcess implements DockerCli {

    @Override
    public CommandResult run(DockerCommand command) throws RemoteException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("docker"));
        words.addAll(command.words());
        try {
            LocalProcess docker = LocalProcess.quiet(words, command.limit());
            return command.input().map(docker::fed).orElse(docker).run();
        } catch (IOException missing) {
            throw new DriverUnavailableException("Cannot run the docker command (" + missing.getMessage() + "). To install it, run: sudo apt-get install docker.io");
        }
    }
}
