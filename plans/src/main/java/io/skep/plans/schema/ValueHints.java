package io.skep.plans.schema;

import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows how to correct a value of the wrong type, where possible with the user's own content. For a duration, {@code "2
 * days"} gets the hint to write {@code "48h"}. For a command, {@code "npm start"} gets the hint to write {@code ["npm",
 * "start"]}.
 */
final class ValueHints {
    private static final int MAX_QUOTED_LENGTH = 120;
    private static final Pattern COMMAND_FIELD =
            Pattern.compile("(.*\\.)?(command|args|run|check|local|remote|validate)");
    private static final Pattern SHELL_SYNTAX = Pattern.compile("[|&;<>$`'\"*(\\\\\\n]");
    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?) ?([a-z]*)");
    private static final Pattern PORTS = Pattern.compile("(?:(\\d+):)?(\\d+)(?:/(tcp|udp|sctp))?");

    /** Other tools' words for a choice. An entry applies only where its meaning is among the choices. */
    private static final Map<String, List<String>> CHOICES = Map.of(
            "manager", List.of("master", "leader", "primary", "control-plane", "controlplane", "server"),
            "worker", List.of("slave", "node", "agent", "minion"),
            "any", List.of("always", "unless-stopped"),
            "none", List.of("no", "never", "false"),
            "global", List.of("daemonset", "daemon"),
            "replicated", List.of("deployment"),
            "replicated-job", List.of("job", "cronjob"),
            "bind", List.of("host", "hostpath"),
            "changed", List.of("ifnotpresent", "missing"),
            "start-first", List.of("rollingupdate", "rolling"));

    private ValueHints() {}

    /** Returns a hint for a value that is not sensitive. */
    static Optional<String> forMismatch(Type type, String path, Value actual) {
        Optional<String> text = shortText(actual);
        Optional<String> word = text.map(given -> given.toLowerCase(Locale.ROOT));
        return switch (type) {
            case Type.OneOf(List<String> choices) -> word.flatMap(given -> choice(given, choices));
            case Type.Duration _ -> word.flatMap(ValueHints::duration);
            case Type.Size _ -> word.flatMap(ValueHints::size);
            case Type.Number(boolean whole) -> word.flatMap(given -> whole ? ports(path, given) : millicores(given));
            case Type.Bool _ -> word.flatMap(ValueHints::bool);
            case Type.ListOf(Type element, boolean _) ->
                Optional.of(write(text.map(given -> list(path, given, element)).orElse(FieldForms.sample(type))));
            case Type.MapOf _ -> Optional.of(write(map(actual).orElse(FieldForms.sample(type))));
            case Type.Text _ -> reference(actual);
            case Type.Form _, Type.Reference _, Type.Anything _ -> Optional.empty();
        };
    }

    private static Optional<String> shortText(Value value) {
        return Conversions.toText(value).map(Value.Text::text).filter(text -> text.length() <= MAX_QUOTED_LENGTH);
    }

    private static String write(String form) {
        return "Write `" + form + "`.";
    }

    private static Optional<String> choice(String given, List<String> choices) {
        return choices.stream()
                .filter(choice -> CHOICES.getOrDefault(choice, List.of()).contains(given))
                .findFirst()
                .map(choice -> "Did you mean \"" + choice + "\"?")
                .or(() -> NameSuggester.hint(given, choices));
    }

    private static Optional<String> duration(String given) {
        Matcher quantity = QUANTITY.matcher(given);
        if (!quantity.matches()) {
            return Optional.empty();
        }
        String number = quantity.group(1);
        String unit = quantity.group(2);
        if (unit.isEmpty()) {
            return Optional.of(
                    "Add the unit, as in \"" + number + "s\" for seconds or \"" + number + "m\" for minutes.");
        }
        if (unit.matches("d|days?|w|weeks?")) {
            BigDecimal hours = new BigDecimal(number).multiply(BigDecimal.valueOf(unit.startsWith("d") ? 24 : 168));
            return Optional.of("The largest unit is the hour. " + write("\"" + hours.toPlainString() + "h\""));
        }
        return unit.matches("s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?")
                ? Optional.of(write("\"" + number + unit.charAt(0) + "\""))
                : Optional.empty();
    }

    private static Optional<String> size(String given) {
        Matcher quantity = QUANTITY.matcher(given);
        return quantity.matches() && quantity.group(2).matches("[kmgt].*")
                ? Optional.of(write("\"" + quantity.group(1) + quantity.group(2).charAt(0) + "\""))
                : Optional.empty();
    }

    private static Optional<String> millicores(String given) {
        return given.matches("\\d{1,9}m")
                ? Optional.of(write(new BigDecimal(given.substring(0, given.length() - 1))
                        .movePointLeft(3)
                        .stripTrailingZeros()
                        .toPlainString()))
                : Optional.empty();
    }

    private static Optional<String> ports(String path, String given) {
        Matcher ports = PORTS.matcher(given);
        if (!path.startsWith("port[") || !ports.matches()) {
            return Optional.empty();
        }
        return Optional.of(write("port { " + (ports.group(1) == null ? "" : "published = " + ports.group(1) + "  ")
                + "target = " + ports.group(2)
                + (ports.group(3) == null ? "" : "  protocol = \"" + ports.group(3) + "\"") + " }"));
    }

    private static Optional<String> bool(String given) {
        if (given.matches("yes|on|1|true|enabled?")) {
            return Optional.of(write("true"));
        }
        return given.matches("no|off|0|false|disabled?") ? Optional.of(write("false")) : Optional.empty();
    }

    private static String list(String path, String given, Type element) {
        if (element instanceof Type.Reference(String kind) && ValuePrinter.isIdentifier(given)) {
            return "[" + kind + "." + given + "]";
        }
        Stream<String> items;
        if (!COMMAND_FIELD.matcher(path).matches()) {
            items = Stream.of(given.split(" *, *", -1));
        } else if (path.equals("health.command")) {
            items = Stream.of("CMD-SHELL", given);
        } else {
            items = SHELL_SYNTAX.matcher(given).find()
                    ? Stream.of("sh", "-c", given)
                    : Stream.of(given.strip().split(" +", -1));
        }
        return items.map(ValuePrinter::quote).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Turns the names of {@code ["A=1", "B=2"]} into a map. The values are left out, because they are often passwords. */
    private static Optional<String> map(Value actual) {
        List<String> names = Conversions.toList(actual).orElse(List.of(actual)).stream()
                .flatMap(item -> shortText(item).stream())
                .filter(item -> item.indexOf('=') > 0)
                .map(item -> item.substring(0, item.indexOf('=')))
                .limit(3)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(names.stream()
                        .map(name -> (ValuePrinter.isIdentifier(name) ? name : ValuePrinter.quote(name)) + " = \"...\"")
                        .collect(Collectors.joining(", ", "{ ", " }")));
    }

    /** Answers a whole resource where one of its attributes is needed. */
    private static Optional<String> reference(Value actual) {
        if (actual instanceof Value.Entries entries
                && entries.get(AttributeConversion.RESOURCE_KEY) instanceof Value.Text(String address)) {
            return Optional.of("Name one of its attributes, as in `" + address + ".name`.");
        }
        return Conversions.toList(actual).map(_ -> "Write one string, without brackets.");
    }
}
