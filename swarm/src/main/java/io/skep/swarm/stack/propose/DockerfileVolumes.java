package io.skep.swarm.stack.propose;

import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.KnownImageVolumes;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.stack.compose.variables.ShellWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the {@code VOLUME} paths of the image that a Dockerfile builds, with those of a well-known base. It leaves out a
 * path that depends on a variable of the base. Not thread-safe.
 */
final class DockerfileVolumes {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)(?::?-([^}]*))?}|\\$(\\w+)");
    private static final Pattern HEREDOC = Pattern.compile("(?ms)<<-?[\"']?(\\w+)[\"']?.*?^\\s*\\1$");

    private final Map<String, String> arguments;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, Found> stages = new HashMap<>();
    private Found stage = new Found(new ArrayList<>(), false);

    /** @param hasUndecidedBase whether the base may add paths that its reference does not tell */
    record Found(List<String> paths, boolean hasUndecidedBase) {}

    private DockerfileVolumes(Map<String, String> arguments) {
        this.arguments = arguments;
    }

    /** Returns the paths of the stage {@code target}, or of the last stage. */
    static Found of(String dockerfile, Map<String, String> arguments, Optional<String> target) {
        DockerfileVolumes volumes = new DockerfileVolumes(arguments);
        String joined = dockerfile.replaceAll("(?m)^\\h*#.*\\R?", "").replaceAll("\\\\\\h*\\R", " ");
        HEREDOC.matcher(joined).replaceAll("").lines().forEach(volumes::follow);
        Found built = target.map(volumes.stages::get).orElse(volumes.stage);
        List<String> paths = built.paths().stream()
                .filter(path -> path.startsWith("/") && !path.contains("$"))
                .map(ImageVolumes::clean)
                .toList();
        return new Found(paths, built.hasUndecidedBase());
    }

    private void follow(String instruction) {
        // Without its punctuation, the JSON form has the same words as the shell form.
        List<String> words = ShellWords.split(expand(instruction).replaceAll("[\\[\\],]", " "))
                .orElse(List.of());
        List<String> operands =
                words.stream().skip(1).filter(word -> !word.startsWith("--")).toList();
        if (operands.isEmpty()) {
            return;
        }
        switch (words.getFirst().toUpperCase(Locale.ROOT)) {
            case "FROM" -> startStage(operands);
            case "VOLUME" -> stage.paths().addAll(operands);
            case "ARG" -> operands.forEach(operand -> define(operand, arguments));
            case "ENV" -> {
                boolean isOldForm = !operands.getFirst().contains("=");
                List<String> assignments =
                        isOldForm ? List.of(operands.getFirst() + "=" + operands.getLast()) : operands;
                assignments.forEach(assignment -> define(assignment, Map.of()));
            }
            default -> {}
        }
    }

    private void startStage(List<String> operands) {
        ImageName image = new ImageName(operands.getFirst());
        Found base = stages.getOrDefault(
                image.text(), new Found(KnownImageVolumes.of(image), KnownImageVolumes.isUndecided(image)));
        stage = new Found(new ArrayList<>(base.paths()), base.hasUndecidedBase());
        if (operands.size() > 1) {
            stages.put(operands.getLast(), stage);
        }
    }

    private void define(String assignment, Map<String, String> overrides) {
        String[] parts = assignment.split("=", 2);
        Optional.ofNullable(overrides.get(parts[0]))
                .or(() -> Stream.of(parts).skip(1).findFirst())
                .ifPresent(value -> variables.put(parts[0], value));
    }

    private String expand(String text) {
        return VARIABLE.matcher(text).replaceAll(use -> {
            String name = use.group(1) == null ? use.group(3) : use.group(1);
            String fallback = use.group(2) == null ? use.group() : use.group(2);
            return Matcher.quoteReplacement(variables.getOrDefault(name, fallback));
        });
    }
}
