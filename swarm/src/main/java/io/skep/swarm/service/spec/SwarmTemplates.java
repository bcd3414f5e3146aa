package io.skep.swarm.service.spec;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Swarm expands a container's environment, hostname and mounts as Go templates, and refuses a service if one is invalid. A value
 * that cannot be such a template is escaped, so that the container gets it as text. Source: SwarmKit's template package.
 */
final class SwarmTemplates {
    /** Prints two braces. People write that more briefly, so their own escapes are read back as they are. */
    private static final String ESCAPE = "{{\"{{\"|print}}";

    private static final String QUOTED = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"|`[^`]*+`|'(?:[^'\\\\\\n]|\\\\[^'\\n]++|\\\\')'";
    private static final Pattern COMMENT = Pattern.compile("(?s)\\{\\{(?:-\\s)?/\\*.*?\\*/(?:\\s-)?}}");
    private static final Pattern ACTION =
            Pattern.compile("\\{\\{(?:-\\s)?((?:" + QUOTED + "|(?!\\s-}})[^\"`'{}])*+)(?:\\s-)?}}");
    private static final Pattern TOKEN = Pattern.compile(QUOTED + "|:=|[-+]?\\d[\\w.]*|[$.\\w]+|\\S");
    private static final Pattern LITERAL_OR_SIGN = Pattern.compile("(?s)[\"`'].+|[-+]?\\d.*|true|false|nil|:=|[=|(),]");
    private static final Pattern FIELD = Pattern.compile("\\$?(?:\\.|\\.Service(?:\\.(?:ID|Name|Labels(?:\\.\\w+)?))?"
            + "|\\.Node(?:\\.(?:ID|Hostname|Platform(?:\\.(?:Architecture|OS))?))?|\\.Task(?:\\.(?:ID|Name|Slot))?)?");

    private static final Set<String> BLOCKS = Set.of("if", "with", "range", "define", "block");
    private static final Set<String> COMPLETE_WORDS =
            Set.of("else", "end", "break", "continue", "print", "println", "html", "js", "urlquery");
    private static final Set<String> WORDS_WITH_ARGUMENTS = Set.of(
            "template",
            "and",
            "or",
            "not",
            "call",
            "index",
            "slice",
            "len",
            "printf",
            "join",
            "eq",
            "ne",
            "lt",
            "le",
            "gt",
            "ge");

    private SwarmTemplates() {}

    /** Escapes the values in a {@code ContainerSpec} that are no templates. Escaping them again changes nothing. */
    static void escape(JsonNode container) {
        rewrite(container, text -> isTemplate(text) ? text : text.replace("{{", ESCAPE));
    }

    /** Undoes {@link #escape}. */
    static void unescape(JsonNode container) {
        rewrite(container, text -> text.replace(ESCAPE, "{{"));
    }

    private static void rewrite(JsonNode container, UnaryOperator<String> change) {
        if (container.path("Env") instanceof ArrayNode env) {
            for (int index = 0; index < env.size(); index++) {
                String[] parts = env.path(index).asString("").split("=", 2);
                if (parts.length == 2) {
                    env.set(index, parts[0] + "=" + change.apply(parts[1]));
                }
            }
        }
        rewriteFields(container, List.of("Hostname"), change);
        for (JsonNode mount : container.path("Mounts")) {
            rewriteFields(mount, List.of("Source", "Target"), change);
            for (String pointer : List.of("/VolumeOptions/Labels", "/VolumeOptions/DriverConfig/Options")) {
                rewriteFields(mount.at(pointer), List.copyOf(mount.at(pointer).propertyNames()), change);
            }
        }
    }

    private static void rewriteFields(JsonNode owner, List<String> names, UnaryOperator<String> change) {
        for (String name : names) {
            if (owner instanceof ObjectNode object && object.path(name).isString()) {
                object.put(name, change.apply(object.path(name).asString()));
            }
        }
    }

    /** Checks the words and the nesting, but not the grammar. What may be a template is left for Swarm to judge. */
    private static boolean isTemplate(String text) {
        Scope scope = new Scope();
        int start = text.indexOf("{{");
        while (start >= 0) {
            Matcher comment = COMMENT.matcher(text).region(start, text.length());
            Matcher action = ACTION.matcher(text).region(start, text.length());
            if (comment.lookingAt()) {
                start = text.indexOf("{{", comment.end());
            } else if (action.lookingAt() && scope.accepts(action.group(1))) {
                start = text.indexOf("{{", action.end());
            } else {
                return false;
            }
        }
        return scope.blocks.isEmpty();
    }

    /** What the actions so far have opened and declared. */
    private static final class Scope {
        private final Deque<String> blocks = new ArrayDeque<>();
        private final Set<String> variables = new HashSet<>();

        boolean accepts(String action) {
            List<String> tokens =
                    TOKEN.matcher(action).results().map(MatchResult::group).toList();
            if (tokens.isEmpty()) {
                return false;
            }
            tokens.subList(0, tokens.indexOf(":=") + 1).stream()
                    .filter(token -> token.startsWith("$"))
                    .forEach(variables::add);
            return tokens.stream().allMatch(token -> isKnown(token, tokens)) && nests(tokens.getFirst());
        }

        private boolean isKnown(String token, List<String> action) {
            if (token.startsWith(".")) {
                // These make the dot stand for something else than the task's context.
                boolean isRelative = action.contains(")") || blocks.stream().anyMatch(block -> !block.equals("if"));
                return isRelative || FIELD.matcher(token).matches();
            } else if (token.startsWith("$")) {
                return FIELD.matcher(token).matches() || variables.contains(token.split("\\.", 2)[0]);
            }
            return LITERAL_OR_SIGN.matcher(token).matches()
                    || COMPLETE_WORDS.contains(token)
                    || (action.size() > 1 && (BLOCKS.contains(token) || WORDS_WITH_ARGUMENTS.contains(token)));
        }

        private boolean nests(String keyword) {
            if (BLOCKS.contains(keyword)) {
                blocks.push(keyword);
            }
            return switch (keyword) {
                case "end" -> blocks.poll() != null;
                case "else", "break", "continue" -> !blocks.isEmpty();
                default -> true;
            };
        }
    }
}
