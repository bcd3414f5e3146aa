package io.skep.swarm.image.context;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows the {@code COPY} and {@code ADD} instructions of a Dockerfile, to tell where the files of a context end up in
 * the image. It knows nothing of base images or of what {@code RUN} does. Not thread-safe.
 */
public final class DockerfileCopies {
    /** Stands for whatever another stage or image has supplied at a path, such as a compiler's output. */
    public static final Path BUILT = Path.of("");

    private static final Path ROOT = Path.of("/");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}|\\$(\\w+)");

    /** A build stage, with the context's file at each path. */
    private record CopiedStage(Path workdir, Map<Path, Path> files) {}

    private final Map<Path, Path> context = new HashMap<>();
    private final Map<String, CopiedStage> stages = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private CopiedStage stage = new CopiedStage(ROOT, new HashMap<>());
    private List<String> stageNames = List.of();
    private int stageCount;

    private DockerfileCopies(BuildContext build) {
        build.paths().stream()
                .filter(path -> !Files.isDirectory(build.root().resolve(path)))
                .forEach(path -> context.put(ROOT.resolve(path), path));
    }

    /**
     * Returns the file, relative to the context, at each path of the image, or {@link #BUILT}.
     *
     * @param target the stage to build, instead of the last one
     */
    public static Map<Path, Path> of(BuildContext build, Optional<String> target) throws IOException {
        DockerfileCopies copies = new DockerfileCopies(build);
        String text = new String(Files.readAllBytes(build.dockerfile()), StandardCharsets.UTF_8);
        String joined = text.replaceAll("(?m)^\\h*#.*\\R?", "").replaceAll("\\\\\\h*\\R", " ");
        joined.lines().forEach(copies::follow);
        return target.map(copies.stages::get).orElse(copies.stage).files();
    }

    private void follow(String instruction) {
        // Without its punctuation, the JSON form has the same words as the shell form.
        List<String> words = List.of(expand(instruction)
                .replace("\"", "")
                .replaceAll("[\\[\\],\0]", " ")
                .strip()
                .split("\\s+", -1));
        List<String> operands =
                words.stream().skip(1).filter(word -> !word.startsWith("--")).toList();
        if (operands.isEmpty()) {
            return;
        }
        switch (words.getFirst().toUpperCase(Locale.ROOT)) {
            case "FROM" -> startStage(operands);
            case "WORKDIR" -> stage = new CopiedStage(resolve(operands.getFirst()), stage.files());
            case "ARG", "ENV" -> define(operands);
            case "COPY", "ADD" -> {
                Map<Path, Path> origin = Map.copyOf(originOf(words));
                operands.subList(0, operands.size() - 1).forEach(source -> copy(origin, source, operands.getLast()));
                if (words.stream().anyMatch(word -> word.startsWith("--from="))) {
                    stage.files().putIfAbsent(resolve(operands.getLast()), BUILT);
                }
            }
            default -> {}
        }
        stageNames.forEach(name -> stages.put(name, stage));
    }

    private String expand(String text) {
        return VARIABLE.matcher(text).replaceAll(use -> {
            String name = use.group(1) == null ? use.group(2) : use.group(1);
            return Matcher.quoteReplacement(variables.getOrDefault(name, use.group()));
        });
    }

    private void startStage(List<String> operands) {
        CopiedStage base = stageNamed(operands.getFirst());
        stage = new CopiedStage(base.workdir(), new HashMap<>(base.files()));
        stageNames = new ArrayList<>(List.of(Integer.toString(stageCount++)));
        if (operands.size() > 1) {
            stageNames.add(operands.getLast());
        }
    }

    /** Any other name is that of an image, which has no files of the context. */
    private CopiedStage stageNamed(String name) {
        return stages.getOrDefault(name, new CopiedStage(ROOT, Map.of()));
    }

    private void define(List<String> operands) {
        if (operands.size() == 2 && !operands.getFirst().contains("=")) {
            variables.put(operands.getFirst(), operands.getLast());
        }
        operands.stream()
                .map(operand -> operand.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> variables.put(pair[0], pair[1]));
    }

    private Map<Path, Path> originOf(List<String> words) {
        return words.stream()
                .filter(word -> word.startsWith("--from="))
                .findFirst()
                .map(flag -> stageNamed(flag.substring("--from=".length())).files())
                .orElse(context);
    }

    /** A directory's content goes into the destination. A file does too, if the destination is a directory. */
    private void copy(Map<Path, Path> origin, String source, String destination) {
        String literal =
                Pattern.quote(FileNames.resolve(ROOT, source).normalize().toString());
        Pattern pattern = Pattern.compile(literal.replace("*", "\\E[^/]*\\Q").replace("?", "\\E[^/]\\Q"));
        Path target = resolve(destination);
        boolean isDirectory = destination.endsWith("/") || stage.workdir().startsWith(target);
        origin.forEach((path, file) -> {
            if (pattern.matcher(path.toString()).matches()) {
                stage.files().put(isDirectory ? target.resolve(path.getFileName()) : target, file);
            }
            for (Path parent = path.getParent(); parent != null; parent = parent.getParent()) {
                if (pattern.matcher(parent.toString()).matches()) {
                    stage.files().put(target.resolve(parent.relativize(path)), file);
                }
            }
        });
    }

    private Path resolve(String path) {
        return FileNames.resolve(stage.workdir(), path).normalize();
    }
}
