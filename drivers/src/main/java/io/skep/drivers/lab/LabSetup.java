package io.skep.drivers.lab;

import io.skep.drivers.LocalSetup;
import io.skep.drivers.support.Installation;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The software that the lab can install or start on this machine, using the installation's {@code
 * libexec/lab-setup.sh}.
 */
enum LabSetup implements LocalSetup {
    INSTALL_ENGINE("engine", "Install Docker Engine (apt-get install docker.io) and start it"),
    START_ENGINE("engine", "Start Docker Engine"),
    INSTALL_IMAGE_BUILDER(
            "image-builder", "Install mmdebstrap (apt-get install mmdebstrap), which builds the host image");

    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final String argument;
    private final String description;

    LabSetup(String argument, String description) {
        this.argument = argument;
        this.description = description;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public void run(Consumer<String> progress) throws InterruptedException {
        Path script = Installation.resolve("libexec/lab-setup.sh")
                .orElseThrow(() -> new UserError("This setup step requires an installed skep: " + description + "."));
        List<String> command = List.of("sh", script.toString(), argument);
        try {
            CommandResult output =
                    new LocalProcess(command, Optional.empty(), Optional.empty(), TIMEOUT, _ -> {}, progress).run();
            if (!output.isSuccess()) {
                throw new UserError("Cannot set up the lab on this machine: " + DockerCli.failureReason(output));
            }
        } catch (IOException e) {
            throw new UserError("Cannot run " + script + ": " + e.getMessage(), e);
        }
    }
}
