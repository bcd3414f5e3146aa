package io.skep.swarm.stack.compose.variables;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.variables.Interpolation.InterpolationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Carries values that are unknown until apply through the Compose loader, which works on plain strings. Not
 * thread-safe.
 *
 * <p>Each such value is replaced by a mark: a short, unique string that stands for an expression of the topology
 * language. For example, <code>http://${HOST}/api</code> with an unknown {@code HOST} becomes {@code http://}, a mark
 * and {@code /api}. After loading, {@link #restore} turns that string into an unknown value that joins the three parts
 * during the apply. {@code UnknownPlaces} says where marks are allowed.
 */
public final class UnknownMarks {

    /** Unicode reserves these two noncharacters for a program's internal use. */
    private static final String START = "\uFDD2";

    private static final String END = "\uFDD3";
    private static final Pattern MARK = Pattern.compile(START + "\\d+" + END);
    private static final int MAX_EXPRESSION_LENGTH = 100_000;

    private record Marked(String variable, Source source) {}

    private final SensitiveMarks sensitive;
    private final Map<String, Marked> byMark = new HashMap<>();
    /** Equal expressions get the same mark, because the loader compares texts. */
    private final Map<Marked, String> marks = new HashMap<>();

    private final Map<Value, Integer> capturedNumbers = new HashMap<>();

    public UnknownMarks(SensitiveMarks sensitive) {
        this.sensitive = sensitive;
    }

    public SensitiveMarks sensitive() {
        return sensitive;
    }

    /** Returns the mark of a variable. It may turn out to be null, which means that it is not set. */
    public String mark(String name, Later value) {
        return add(name, capture(name.replaceAll("\\W", "_"), value));
    }

    /** Returns the first unknown variable that a text depends on. */
    public Optional<String> variableIn(String text) {
        return MARK.matcher(text)
                .results()
                .flatMap(mark -> Stream.ofNullable(byMark.get(mark.group())))
                .map(Marked::variable)
                .findFirst();
    }

    /** Returns whether the first of these characters in a text comes before any mark. */
    public static boolean startsWithName(String text, String separators) {
        return Pattern.compile("[^" + START + "]*[" + separators + "]")
                .matcher(text)
                .lookingAt();
    }

    /**
     * Returns a variable's text as {@code $NAME} substitutes it: an unknown value that turns out to be null becomes an
     * empty string.
     */
    String orEmpty(String value) throws InterpolationException {
        Marked marked = byMark.get(value);
        boolean mayBeNull = marked != null
                && marked.source()
                        .captured()
                        .entries()
                        .containsKey(marked.source().expression());
        return mayBeNull ? choose(value, false, value, "") : value;
    }

    /**
     * Returns the mark of a conditional expression, as for <code>${NAME:-default}</code>. The apply evaluates only the
     * chosen text.
     *
     * @param emptyIsUnset whether an empty value selects {@code ifUnset}, as it does in the forms with a colon
     */
    String choose(String value, boolean emptyIsUnset, String ifSet, String ifUnset) throws InterpolationException {
        String mark = compute(
                "%1$s != null" + (emptyIsUnset ? " && %1$s != \"\"" : "") + " ? %2$s : %3$s", value, ifSet, ifUnset);
        if (expression(mark, new TreeMap<>()).length() > MAX_EXPRESSION_LENGTH) {
            throw new InterpolationException("A value depends on too many variables that are known only after apply.");
        }
        return mark;
    }

    /** Returns the mark of an expression that fails once the value is known. The error quotes it with the message. */
    public String fail(String value, String message) {
        String comment = sensitive.named(named(message)).replace("*/", "* /").replace("%", "%%");
        return compute("/* " + comment + " */ index([], %s)", value);
    }

    /**
     * Returns the mark of an expression.
     *
     * @param format the expression, with a {@code %s} for each text
     * @param texts at least one, of which the first is unknown
     */
    public String compute(String format, String... texts) {
        Map<String, Value> captured = new TreeMap<>();
        Object[] operands =
                Stream.of(texts).map(text -> expression(text, captured)).toArray();
        return add(
                variableIn(texts[0]).orElseThrow(),
                new Source("(" + format.formatted(operands) + ")", Entries.of(captured)));
    }

    /** Returns the value with every string that contains marks replaced by an unknown value or a secret. */
    public Value restore(Value value) {
        if (!(value instanceof Value.Text(String text))) {
            return OpaqueValues.mapElements(value, this::restore);
        } else if (variableIn(text).isEmpty()) {
            return sensitive.restore(value);
        }
        Map<String, Value> captured = new TreeMap<>();
        String expression = expression(text, captured);
        return new Later(new Source(expression, Entries.of(captured)), OpaqueValues.origins(captured.values()));
    }

    /** Returns the diagnostic with the names of variables in place of their marks. */
    public Diagnostic explain(Diagnostic diagnostic) {
        Diagnostic named = diagnostic.mapTexts(this::named);
        return named.equals(diagnostic)
                ? sensitive.explain(diagnostic)
                : sensitive
                        .explain(named)
                        .withHint("The variable is known only after apply, so it can only fill in a value.");
    }

    private String named(String text) {
        return MARK.matcher(text)
                .replaceAll(mark ->
                        Matcher.quoteReplacement("${" + variableIn(mark.group()).orElse("") + "}"));
    }

    private String expression(String text, Map<String, Value> captured) {
        List<String> parts = new ArrayList<>();
        for (String part : MARK.splitWithDelimiters(text, 0)) {
            if (!part.isEmpty()) {
                Marked marked = byMark.get(part);
                Source source =
                        marked == null ? capture("text", sensitive.restore(Values.text(part))) : marked.source();
                captured.putAll(source.captured().entries());
                parts.add(source.expression());
            }
        }
        return switch (parts.size()) {
            case 0 -> "\"\"";
            case 1 -> parts.getFirst();
            default -> "join(\"\", [" + String.join(", ", parts) + "])";
        };
    }

    /** A value keeps its number, so the captured values of two expressions can be merged. */
    private Source capture(String prefix, Value value) {
        String name = "_" + prefix + "_" + capturedNumbers.computeIfAbsent(value, _ -> capturedNumbers.size());
        return new Source(name, Entries.NONE.with(name, value));
    }

    private String add(String variable, Source source) {
        Marked marked = new Marked(variable, source);
        String mark = marks.computeIfAbsent(marked, _ -> START + byMark.size() + END);
        byMark.put(mark, marked);
        return mark;
    }
}
