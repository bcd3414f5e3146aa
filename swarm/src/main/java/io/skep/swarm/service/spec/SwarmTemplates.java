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
 * Escapes values that Swarm would mistake for Go templates. Swarm expands a container's environment, hostname and
 * mounts as templates, and refuses the service if one of them is invalid.
 *
 * <p>For example, <code>{{.Task.Slot}}</code> is a valid template, and is left for Swarm to expand. <code>Hello
 * {{name}}</code> is not, so its braces are escaped, and the container gets that text unchanged. The fields and
 * functions are those of SwarmKit's template package.
 */
final class SwarmTemplates {
    /**
     * A template that prints two opening braces. It is longer than the usual form on purpose, so that {@link #unescape}
     * leaves a user's own escapes alone.
     */
    private static final String ESCAPE = "{{\"{{\"|print}}";

    /** A string, raw string or character literal of Go. */
    private static final String QUOTED = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"|`[^`]*+`|'(?:[^'\\\\\\n]|\\\\[^'\\n]++|\\\\')'";

    private static final Pattern COMMENT = Pattern.compile("(?s)\\{\\{(?:-\\s)?/\\*.*?\\*/(?:\\s-)?}}");
    /**
     * One pair of double braces, which Go calls an action. The group is the text between them, without the trim
     * markers.
     */
    private static final Pattern ACTION =
            Pattern.compile("\\{\\{(?:-\\s)?((?:" + QUOTED + "|(?!\\s-}})[^\"`'{}])*+)(?:\\s-)?}}");

    private static final Pattern TOKEN = Pattern.compile(QUOTED + "|:=|[-+]?\\d[\\w.]*|[$.\\w]+|\\S");
    private static final Pattern LITERAL_OR_SIGN = Pattern.compile("(?s)[\"`'].+|[-+]?\\d.*|true|false|nil|:=|[=|(),]");
    /** The fields that Swarm gives a template, such as {@code .Node.Hostname}. */
    private static final Pattern FIELD = Pattern.compile("\\$?(?:\\.|\\.Service(?:\\.(?:ID|Name|Labels(?:\\.\\w+)?))?"
            + "|\\.Node(?:\\.(?:ID|Hostname|Platform(?:\\.(?:Architecture|OS))?))?|\\.Task(?:\\.(?:ID|Name|Slot))?)?");

    private static final Set<String> BLOCKS = Set.of("if", "with", "range", "define", "block");
    private static final Set<String> WORDS_WITHOUT_ARGUMENTS =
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
            List<String> declaration = tokens.subList(0, tokens.indexOf(":=") + 1);
            declaration.stream().filter(token -> token.startsWith("$")).forEach(variables::add);
            return tokens.stream().allMatch(token -> isKnown(token, tokens)) && trackNesting(tokens.getFirst());
        }

        private boolean isKnown(String token, List<String> action) {
            if (token.startsWith(".")) {
                // After parentheses, and in any block but "if", the dot may stand for something with other fields.
                boolean isRelative = action.contains(")") || blocks.stream().anyMatch(block -> !block.equals("if"));
                return isRelative || FIELD.matcher(token).matches();
            } else if (token.startsWith("$")) {
                return FIELD.matcher(token).matches() || variables.contains(token.split("\\.", 2)[0]);
            }
            return LITERAL_OR_SIGN.matcher(token).matches()
                    || WORDS_WITHOUT_ARGUMENTS.contains(token)
                    || (action.size() > 1 && (BLOCKS.contains(token) || WORDS_WITH_ARGUMENTS.contains(token)));
        }

        /** Opens or closes a block, and returns false if the keyword needs an open block and there is none. */
        private boolean trackNesting(String keyword) {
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
