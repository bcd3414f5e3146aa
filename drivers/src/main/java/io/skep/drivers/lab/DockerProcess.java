package io.skep.drivers.lab;

import io.skep.drivers.DriverUnavailableException;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The docker command of this machine, with its own ways to choose an engine: DOCKER_HOST, contexts, TLS, ssh://. */
final class DockerProcess implements DockerCli {

    @Override
    public CommandResult run(DockerCommand command) throws RemoteException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("docker"));
        words.addAll(command.words());
        try {
            LocalProcess docker = LocalProcess.quiet(words, command.limit());
            return command.input().map(docker::fed).orElse(docker).run();
        } catch (IOException missing) {
            throw new DriverUnavailableException("The docker command cannot be started (" + missing.getMessage()
                    + "); install it with: sudo apt-get install docker.io");
        }
    }
}
