package io.skep.drivers.machine;

import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Something a plugin can be told, known to Docker Machine's users as {@code --name}.
 *
 * @param variables of the environment that it is taken from where it is not written; the first that is set counts
 * @param usual what it is otherwise
 * @param usage what the plugin says of it
 */
public record PluginFlag(String name, Kind kind, List<String> variables, Value usual, String usage) {
    public PluginFlag {
        variables = List.copyOf(variables);
    }

    /** What it holds; {@code type} is Go's word. */
    public enum Kind {
        TEXT("string", "a string"),
        WHOLE("int", "a whole number"),
        TRUTH("bool", "true or false"),
        TEXTS("[]string", "a list of strings");

        private final String type;
        private final String words;

        Kind(String type, String words) {
            this.type = type;
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    /** Reads what a plugin says of one of its flags; empty for a kind that Docker Machine does not know either. */
    static Optional<PluginFlag> of(Value sent) {
        GobInterfaceValue named = GobInterfaceValue.of(sent);
        Entries fields = (Entries) named.value();
        return kind(named.type())
                .map(kind -> new PluginFlag(
                        Values.textOf(fields, "Name").orElse(""),
                        kind,
                        List.of(Values.textOf(fields, "EnvVar").orElse("").split("[, ]+")),
                        fields.get("Value") instanceof Value.Nothing ? zero(kind) : fields.get("Value"),
                        Values.textOf(fields, "Usage").orElse("")));
    }

    private static Optional<Kind> kind(String type) {
        return switch (type.substring(type.lastIndexOf('.') + 1)) {
            case "StringFlag" -> Optional.of(Kind.TEXT);
            case "IntFlag" -> Optional.of(Kind.WHOLE);
            case "BoolFlag" -> Optional.of(Kind.TRUTH);
            case "StringSliceFlag" -> Optional.of(Kind.TEXTS);
            default -> Optional.empty();
        };
    }

    private static Value zero(Kind kind) {
        return switch (kind) {
            case TEXT -> Values.text("");
            case WHOLE -> Values.number(0);
            case TRUTH -> Values.bool(false);
            case TEXTS -> Values.texts(List.of());
        };
    }

    /** What was written, as this flag holds it; empty where it does not fit. */
    public Optional<Value> read(Value written) {
        return switch (kind) {
            case TEXT -> text(written);
            case WHOLE -> whole(written);
            case TRUTH ->
                switch (written) {
                    case Bool _ -> Optional.of(written);
                    case Text(String text)
                    when text.matches("(?i)true|1|false|0") -> Optional.of(Values.bool(text.matches("(?i)true|1")));
                    default -> Optional.empty();
                };
            case TEXTS ->
                switch (written) {
                    case Items(List<Value> items)
                    when items.stream().allMatch(item -> text(item).isPresent()) ->
                        Optional.of(new Items(items.stream()
                                .flatMap(item -> text(item).stream())
                                .toList()));
                    case Unique unique -> Optional.of(Values.texts(List.copyOf(unique.members())));
                    default -> text(written).map(one -> new Items(List.of(one)));
                };
        };
    }

    private static Optional<Value> text(Value written) {
        return switch (written) {
            case Text _ -> Optional.of(written);
            case Numeric number -> Optional.of(Values.text(number.plain()));
            case Bool(boolean truth) -> Optional.of(Values.text(Boolean.toString(truth)));
            default -> Optional.empty();
        };
    }

    private static Optional<Value> whole(Value written) {
        return switch (written) {
            case Numeric number when number.whole().isPresent() -> Optional.of(written);
            case Text(String text) when text.matches("-?\\d{1,18}") -> Optional.of(Values.number(Long.parseLong(text)));
            default -> Optional.empty();
        };
    }

    /** What the environment says; a list has commas. */
    public Optional<Value> from(Map<String, String> environment) {
        return variables.stream()
                .map(variable -> environment.getOrDefault(variable, ""))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .flatMap(text -> read(
                        kind == Kind.TEXTS
                                ? Values.texts(List.of(text.strip().split("\\s*,\\s*")))
                                : Values.text(text)));
    }

    /** A value of this flag as it is sent. */
    public Value sent(Value value) {
        return new GobInterfaceValue(kind.type, value).toEntries();
    }
}
