package io.skep.provision.bundle;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import java.nio.file.Path;
import java.util.List;

/** The images that this machine's {@code docker} command has or can pull. */
record LocalImages(LocalPrograms programs) {

    /** What the engine behind the command runs on. */
    Architecture architecture() throws InterruptedException {
        String word = programs.printed(List.of("docker", "version", "--format", "{{.Server.Arch}}"));
        return Architecture.of(word)
                .orElseThrow(() -> new UserError(
                        "The engine that docker speaks with is for " + word + ", which skep does not know."));
    }

    /** Writes an image as {@code docker load} reads it; it is pulled where the engine does not have it. */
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
            throw new UserError("The image " + image + " that docker has is for " + found + ", and the bundle is for "
                    + platform + ". Get that one first: docker pull --platform " + platform + " " + image);
        }
        programs.told().accept("saving " + image);
        programs.printed(List.of("docker", "save", "--output", file.toString(), image));
    }
}
