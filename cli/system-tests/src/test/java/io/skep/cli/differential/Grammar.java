package io.skep.cli.differential;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates expressions by type, so that nearly all are valid. {@code grammar.txt} has the alternatives and their notation. */
final class Grammar {
    static final List<String> TYPES =
            List.of("string", "number", "bool", "list", "numbers", "set", "map", "object", "objects", "groups");

    private static final Pattern HOLE = Pattern.compile("«(known )?(\\w+)([^»]*)»");
    private static final Map<Character, String> VARIABLE_TYPES =
            Map.of('s', "string", 'k', "string", 'n', "number", 'o', "object", 'l', "list");

    /** An expression that others may use. It is {@code known} if no plan can have an unknown part in it. */
    record Reference(String type, String text, boolean known) {}

    /** The references that an expression may use, the nearest last. */
    record Scope(List<Reference> references) {
        static final Scope EMPTY = new Scope(List.of());

        Scope with(String type, String text, boolean known) {
            return new Scope(Stream.concat(references.stream(), Stream.of(new Reference(type, text, known)))
                    .toList());
        }

        Scope onlyKnown() {
            return new Scope(references.stream().filter(Reference::known).toList());
        }

        Scope onlyKnownIf(boolean known) {
            return known ? onlyKnown() : this;
        }
    }

    private final Map<String, List<String>> sections = new TreeMap<>();

    Grammar() throws IOException {
        Stream.of(Configuration.read("grammar").split("(?m)^### ")).skip(1).forEach(section -> {
            List<String> lines = section.lines().filter(line -> !line.isBlank()).toList();
            sections.put(lines.getFirst(), lines.subList(1, lines.size()));
        });
    }

    static <T> T pick(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns one line of a section, with its holes still open. */
    String alternative(String section, RandomGenerator random) {
        return pick(Objects.requireNonNull(sections.get(section), section), random)
                .replace(" ⏎ ", "\n");
    }

    /** Returns an expression with at most {@code depth} operations above its references and literals. */
    String expression(String section, Scope scope, int depth, RandomGenerator random) {
        if (!TYPES.contains(section) || (depth > 0 && random.nextInt(5) > 0)) {
            return fill(alternative(section, random), scope, depth - 1, random);
        }
        List<Reference> candidates = scope.references().stream()
                .filter(reference -> reference.type().equals(section))
                .toList();
        if (candidates.isEmpty() || random.nextInt(4) == 0) {
            return fill(alternative(section + " leaf", random), scope, 0, random);
        }
        return candidates
                .get(Math.max(random.nextInt(candidates.size()), random.nextInt(candidates.size())))
                .text();
    }

    /** Fills each hole of a template with an expression. */
    String fill(String template, Scope scope, int depth, RandomGenerator random) {
        return HOLE.matcher(template).replaceAll(hole -> {
            Scope inner = scope.onlyKnownIf(hole.group(1) != null);
            for (char variable : hole.group(3).replace(" ", "").toCharArray()) {
                inner = inner.with(Objects.requireNonNull(VARIABLE_TYPES.get(variable)), "" + variable, false);
            }
            return Matcher.quoteReplacement(expression(hole.group(2), inner, depth, random));
        });
    }
}
