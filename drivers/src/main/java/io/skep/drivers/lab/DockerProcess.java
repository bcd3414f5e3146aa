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
        List<String> args = new ArrayList<>(List.of("docker"));
        args.addAll(command.args());
        try {
            LocalProcess docker = LocalProcess.quiet(args, command.timeout());
            return command.input().map(docker::withInput).orElse(docker).run();
        } catch (IOException e) {
            throw new DriverUnavailableException("Cannot run the docker command (" + e.getMessage()
                    + "). To install it, run: sudo apt-get install docker.io");
        }
    }
}
