package io.skep.provision.bundle;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import java.nio.file.Path;
import java.util.List;

/** Exports images with the local {@code docker} CLI, pulling them first if necessary. */
record LocalImages(LocalPrograms programs) {

    /** Returns the architecture of the engine that the {@code docker} CLI is connected to. */
    Architecture architecture() throws InterruptedException {
        String word = programs.printed(List.of("docker", "version", "--format", "{{.Server.Arch}}"));
        return Architecture.of(word)
                .orElseThrow(() -> new UserError(
                        "The docker CLI is connected to an engine with the unsupported architecture " + word + "."));
    }

    /** Saves an image in the format that {@code docker load} reads. Pulls the image if the engine does not have it. */
    void save(String image, Architecture architecture, Path file) throws InterruptedException {
        String platform = "linux/" + architecture.word();
        List<String> inspection = List.of("docker", "image", "inspect", "--format", "{{.Os}}/{{.Architecture}}", image);
        CommandResult there = programs.output(inspection);
        if (!there.ok()) {
            programs.told().accept("pulling " + image);
            programs.printed(List.of("docker", "pull", "--platform", platform, image));
        }
        String found = there.ok() ? there.out().strip() : programs.printed(inspection);
        if (!found.equals(platform)) {
            throw new UserError("The local image " + image + " is for " + found + ", but the bundle is for " + platform + ". Pull the right image first: docker pull --platform " + platform + " " + image);
        }
        programs.told().accept("saving " + image);
        programs.printed(List.of("docker", "save", "--output", file.toString(), image));
    }
}
