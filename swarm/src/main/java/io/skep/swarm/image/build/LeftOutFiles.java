package io.skep.swarm.image.build;

import io.skep.plans.topology.Beside;
import io.skep.plans.topology.WorkspaceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the files in a build context that only this run knows to hold secrets, such as a {@code -var-file} of any name, or another
 * workspace's env file. The image's spec lists them, so that a saved plan and later runs leave them out too.
 */
public final class LeftOutFiles {
    private LeftOutFiles() {}

    /** Returns where the other workspaces' env files are left out: beside the topology, and at the top of the context. */
    public static List<Path> ofOtherWorkspaces(Path context, Beside files) {
        return WorkspaceFiles.in(files.environment()).envFilesOfOthers(files.path("")).stream()
                .flatMap(name -> Stream.of(files.path(name), context.resolve(name)))
                .toList();
    }

    /** Returns their paths, relative to the context. */
    static List<String> in(String context, Beside files) {
        List<Path> candidates = Stream.concat(
                        files.secretFiles().stream(), ofOtherWorkspaces(files.path(context), files).stream())
                .distinct()
                .toList();
        return among(candidates, context, files);
    }

    /** Returns those of some files that are in a context, relative to it. */
    static List<String> among(List<Path> candidates, String context, Beside files) {
        List<String> paths = new ArrayList<>();
        try {
            for (Path file : candidates) {
                Path root = files.path(context).toRealPath();
                // A pipe, as from -var-file=<(...), has no real path.
                if (Files.isRegularFile(file) && file.toRealPath().startsWith(root)) {
                    paths.add(root.relativize(file.toRealPath()).toString());
                }
            }
        } catch (IOException unreadable) {
            // The plan reports a context that it cannot read.
            return List.of();
        }
        return paths;
    }
}
