package io.skep.swarm.stack.local;

import io.skep.swarm.image.context.BuildContext;
import io.skep.swarm.image.context.DockerfileCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Source code in a build's context that the built service also mounts, as Compose files for development do.
 *
 * @param code the files that the service needs at the mount's target
 */
public record MountedSources(Path context, Path directory, List<Path> code) {
    private static final Pattern CODE =
            Pattern.compile(".*\\.(py|[cm]?[jt]sx?|vue|svelte|rb|php|go|rs|java|kt|cs|exs?|pl|lua|html|s?css)");

    /** Directories to which an application adds files, even if it starts with some from its sources. */
    private static final Pattern DATA = Pattern.compile(
            "(?i).*(data|upload|media|storage|files|content|plugins|themes|backup|cache|output|report).*|logs?|var|tmp|db|instance");

    /** Images often leave these out. */
    private static final Pattern DEVELOPMENT_ONLY = Pattern.compile(
            "(.*/)?(\\.[^/]*|_*tests?_*|spec|docs|coverage|dist|build|target)(/.*)?|.*\\.(test|spec|config)\\.\\w+");

    /** Returns the sources in a mounted directory, or empty if it has none, or is not part of the context. */
    public static Optional<MountedSources> in(Path context, Path directory, EditableFiles content) {
        if (!directory.startsWith(context) || !Files.isDirectory(directory)) {
            return Optional.empty();
        }
        for (Path name : context.relativize(directory)) {
            if (SettingsFiles.isNamed(name, DATA)) {
                return Optional.empty();
            }
        }
        List<Path> files = content.files().stream()
                .filter(file -> !DEVELOPMENT_ONLY
                        .matcher(directory.relativize(file).toString())
                        .matches())
                .toList();
        List<Path> code =
                files.stream().filter(file -> SettingsFiles.isNamed(file, CODE)).toList();
        if (code.isEmpty() && directory.equals(context)) {
            // A whole context is source code in any language.
            code = files.stream().filter(file -> !file.endsWith("Dockerfile")).toList();
        }
        return code.isEmpty() ? Optional.empty() : Optional.of(new MountedSources(context, directory, code));
    }

    /** Returns whether the image has the code where the mount would show it, apart from what .dockerignore excludes. */
    public boolean areCopiedTo(String target, String dockerfile, Optional<String> stage) {
        try {
            BuildContext build = BuildContext.read(context, dockerfile);
            Map<Path, Path> image = DockerfileCopies.of(build, stage);
            Set<Path> included = Set.copyOf(build.paths());
            List<Path> needed = code.stream()
                    .filter(file -> included.contains(context.relativize(file)))
                    .toList();
            return !needed.isEmpty()
                    && needed.stream().allMatch(file -> {
                        Path mounted = Path.of(target).resolve(directory.relativize(file));
                        return context.relativize(file).equals(image.get(mounted));
                    });
        } catch (IOException unreadable) {
            // The plan reports a context that it cannot read.
            return false;
        }
    }

    /** Returns the instruction that would put the code at the target. */
    public String copyInstruction(String target) {
        return "COPY " + (directory.equals(context) ? "." : context.relativize(directory)) + " " + target;
    }
}
