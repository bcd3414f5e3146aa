package io.skep.provision.bundle;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import java.nio.file.Path;
import java.util.List;

/** Exports images with the local {@code docker} CLI, pulling them first if necessary. */
record LocalImages(LocalPrograms programs) {

    /** Returns the architecture of the engine that the {@code docker} CLI is connected to. */
    Architecture architecture() throws InterruptedException {
        String architectureName = programs.runOrThrow(List.of("docker", "version", "--format", "{{.Server.Arch}}"));
        return Architecture.of(architectureName)
                .orElseThrow(() ->
                        new UserError("The docker CLI is connected to an engine with the unsupported architecture "
                                + architectureName + "."));
    }

    /** Saves an image in the format that {@code docker load} reads. Pulls the image if the engine does not have it. */
    void save(String image, Architecture architecture, Path file) throws InterruptedException {
        String platform = "linux/" + architecture.dockerName();
        List<String> inspectCommand =
                List.of("docker", "image", "inspect", "--format", "{{.Os}}/{{.Architecture}}", image);
        CommandResult inspectResult = programs.run(inspectCommand);
        if (!inspectResult.isSuccess()) {
            programs.progress().accept("pulling " + image);
            programs.runOrThrow(List.of("docker", "pull", "--platform", platform, image));
        }
        String actualPlatform =
                inspectResult.isSuccess() ? inspectResult.stdout().strip() : programs.runOrThrow(inspectCommand);
        if (!actualPlatform.equals(platform)) {
            throw new UserError("The local image " + image + " is for " + actualPlatform + ", but the bundle is for "
                    + platform + ". Pull the right image first: docker pull --platform " + platform + " " + image);
        }
        programs.progress().accept("saving " + image);
        programs.runOrThrow(List.of("docker", "save", "--output", file.toString(), image));
    }
}
