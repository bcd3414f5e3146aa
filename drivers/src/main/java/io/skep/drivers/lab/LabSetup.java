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

/** What the lab can install or start on this machine, with the installation's {@code libexec/lab-setup.sh}. */
enum LabSetup implements LocalSetup {
    INSTALL_ENGINE("engine", "Install Docker Engine (apt-get install docker.io) and start it"),
    START_ENGINE("engine", "Start Docker Engine"),
    INSTALL_IMAGE_BUILDER(
            "image-builder", "Install mmdebstrap (apt-get install mmdebstrap), which builds the host image");

    private static final Duration LIMIT = Duration.ofMinutes(15);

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
                .orElseThrow(() -> new UserError("Only an installed skep can do this: " + description + "."));
        List<String> command = List.of("sh", script.toString(), argument);
        try {
            CommandResult output =
                    new LocalProcess(command, Optional.empty(), Optional.empty(), LIMIT, _ -> {}, progress).run();
            if (!output.ok()) {
                throw new UserError("The lab could not be set up on this machine: " + DockerCli.reason(output));
            }
        } catch (IOException failed) {
            throw new UserError("Cannot run " + script + ": " + failed.getMessage(), failed);
        }
    }
}
