package io.skep.swarm.stack.compose.variables;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries sensitive values through the Compose loader, which works on plain strings. Each sensitive
 * variable is replaced by a <em>mark</em>, a short placeholder string, so the loader never sees its
 * value and cannot copy or quote it. After loading, {@link #restore} turns each string with marks
 * into a secret. Not thread-safe.
 */
public final class SensitiveMarks {
    /** Unicode reserves these two noncharacters for a program's internal use. */
    private static final String START = "\uFDD0";

    private static final String END = "\uFDD1";
    private static final String JOIN = "join(\"\", parts)";
    private static final Pattern MARK = Pattern.compile(START + "(\\d{1,9})" + END);

    private final List<Variable> variables = new ArrayList<>();
    private final Map<Variable, Integer> indexes = new HashMap<>();
    private final boolean enabled;
    private final Set<String> publicNames;
    private boolean isUsed;

    /** A value behind a mark. One from outside is hidden only after the loader has interpreted it. */
    private record Variable(String name, Secret secret, boolean isFromOutside) {}

    /** Creates marks for one load of a stack. If they are not enabled, the loader gets the values themselves. */
    public SensitiveMarks(boolean enabled) {
        this(enabled, Set.of());
    }

    /** Creates marks for a stack that declares some of its variables from outside public. */
    public SensitiveMarks(boolean enabled, Set<String> publicNames) {
        this.enabled = enabled;
        this.publicNames = publicNames;
    }

    /** Returns whether a variable of an env file or the shell is left in clear. */
    public boolean isPublic(String name) {
        return !enabled || publicNames.contains(name);
    }

    /**
     * Returns the text to substitute for a sensitive variable. An empty value gets no mark, so that
     * <code>${NAME:-default}</code> still selects its default.
     */
    public String mark(String name, Secret secret) {
        if (!enabled || textOf(secret).isEmpty()) {
            return textOf(secret);
        }
        isUsed = true;
        return add(new Variable(name, secret, /* isFromOutside= */ false));
    }

    /** Returns the mark of a value from an env file or the shell. */
    public String hide(String name, Secret secret) {
        return textOf(secret).isEmpty() ? "" : add(new Variable(name, secret, /* isFromOutside= */ true));
    }

    private String add(Variable variable) {
        int index = indexes.computeIfAbsent(variable, _ -> variables.size());
        if (index == variables.size()) {
            variables.add(variable);
        }
        return START + index + END;
    }

    /** Returns a text with the values from outside in place of their marks. */
    public String unhide(String text) {
        return MARK.matcher(text)
                .replaceAll(mark -> Matcher.quoteReplacement(find(mark.group(1))
                        .filter(Variable::isFromOutside)
                        .map(variable -> textOf(variable.secret()))
                        .orElse(mark.group())));
    }

    /**
     * Returns the mark of a text that is computed from one with marks.
     *
     * @param expression computes the result again, with {@code %s} for the text
     */
    public String derive(String result, String expression, String text) {
        Source source = new Source(expression.formatted("text"), Entries.NONE.with("text", restore(Values.text(text))));
        String name = MARK.matcher(text)
                .results()
                .flatMap(mark -> find(mark.group(1)).stream())
                .map(Variable::name)
                .findFirst()
                .orElse("");
        return hide(name, new Secret(Values.revealed(restore(Values.text(result))), source));
    }

    /** Returns the mark of what follows a prefix in a text, where a hidden value holds some of the prefix. */
    public String withoutPrefix(String text, String prefix) {
        String whole = textOf(restore(Values.text(text)));
        String literal = HclLiterals.string(prefix).replace("%", "%%");
        return derive(whole.replaceFirst("^" + Pattern.quote(prefix), ""), "trimprefix(%s, " + literal + ")", text);
    }

    /** Returns whether any sensitive variable was substituted. */
    public boolean isUsed() {
        return isUsed;
    }

    /** Returns whether a text contains a mark. */
    public static boolean isMarked(String text) {
        return text.contains(START);
    }

    /** Returns the value with every string that contains marks replaced by a secret that apply can recompute. */
    Value restore(Value value) {
        if (variables.isEmpty()) {
            return value;
        }
        return value instanceof Text(String text) && isMarked(text)
                ? toSecret(text)
                : OpaqueValues.mapElements(value, this::restore);
    }

    private Value toSecret(String text) {
        List<Value> parts = new ArrayList<>();
        Matcher mark = MARK.matcher(text);
        int end = 0;
        while (mark.find()) {
            parts.add(Values.text(text.substring(end, mark.start())));
            parts.add(find(mark.group(1)).<Value>map(Variable::secret).orElse(Values.text(mark.group())));
            end = mark.end();
        }
        parts.add(Values.text(text.substring(end)));
        parts.removeIf(Values.text("")::equals);
        return parts.size() == 1
                ? parts.getFirst()
                : new Secret(
                        Values.text(parts.stream().map(SensitiveMarks::textOf).collect(Collectors.joining())),
                        new Source(JOIN, Entries.NONE.with("parts", new Items(parts))));
    }

    /**
     * Returns the strings into which the loader may turn a value that it gets without a mark, so
     * that the caller can recognize the value in the loaded resources.
     *
     * <p>The loader capitalizes capabilities, splits pairs and options, and splits a command into
     * words. In a command, the value may start or end inside quotes, so every combination of quotes
     * is tried.
     */
    public static Stream<String> interpretations(String value) {
        List<String> quotes = List.of("", "'", "\"");
        Stream<String> words = quotes.stream()
                .flatMap(before -> quotes.stream().map(after -> before + value + after))
                .flatMap(command -> ShellWords.split(command).stream().flatMap(List::stream));
        return Stream.of(
                        Stream.of(value, value.toUpperCase(Locale.ROOT)),
                        Stream.of(value.split("\\s+")),
                        Stream.of(value.split("=", 2)),
                        Stream.of(value.split("[:,]")),
                        words)
                .flatMap(texts -> texts)
                .distinct();
    }

    /** Returns the diagnostic with the names of variables in place of their marks. */
    Diagnostic explain(Diagnostic diagnostic) {
        Diagnostic named = diagnostic.mapTexts(this::named);
        boolean namesSensitive =
                !diagnostic.mapTexts(this::unhide).mapTexts(this::named).equals(diagnostic.mapTexts(this::unhide));
        return !namesSensitive
                ? named
                : named.withHint("The variable is sensitive, so skep does not interpret its value."
                        + " If it is no secret, pass it to the stack with nonsensitive(...).");
    }

    String named(String text) {
        return MARK.matcher(text)
                .replaceAll(mark -> Matcher.quoteReplacement(
                        "${" + find(mark.group(1)).map(Variable::name).orElse("") + "}"));
    }

    private Optional<Variable> find(String index) {
        int number = Integer.parseInt(index);
        return number < variables.size() ? Optional.of(variables.get(number)) : Optional.empty();
    }

    public static String textOf(Value value) {
        return Conversions.toText(Values.revealed(value)).map(Text::text).orElse("");
    }
}
