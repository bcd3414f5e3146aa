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
 * An option of a plugin, which Docker Machine users know as {@code --name}.
 *
 * @param environmentVariables the environment variables that supply the value if it is not configured; the first one that is set
 *     wins
 * @param defaultValue the default value
 * @param usage the plugin's help text
 */
public record PluginFlag(
        String name, FlagType kind, List<String> environmentVariables, Value defaultValue, String usage) {
    public PluginFlag {
        environmentVariables = List.copyOf(environmentVariables);
    }

    /** The type of a flag's value. {@code goType} is the name of the type in Go. */
    public enum FlagType {
        STRING("string", "a string"),
        INT("int", "a whole number"),
        BOOL("bool", "true or false"),
        STRING_LIST("[]string", "a list of strings");

        private final String goType;
        private final String description;

        FlagType(String type, String description) {
            this.goType = type;
            this.description = description;
        }

        String description() {
            return description;
        }
    }

    /**
     * Parses a plugin's description of a flag. Returns empty for a flag type that Docker Machine does not support
     * either.
     */
    static Optional<PluginFlag> of(Value encoded) {
        GobInterfaceValue typed = GobInterfaceValue.of(encoded);
        Entries fields = (Entries) typed.value();
        return kind(typed.type())
                .map(kind -> new PluginFlag(
                        Values.textOf(fields, "Name").orElse(""),
                        kind,
                        List.of(Values.textOf(fields, "EnvVar").orElse("").split("[, ]+")),
                        fields.get("Value") instanceof Value.Nothing ? zeroValue(kind) : fields.get("Value"),
                        Values.textOf(fields, "Usage").orElse("")));
    }

    private static Optional<FlagType> kind(String type) {
        return switch (type.substring(type.lastIndexOf('.') + 1)) {
            case "StringFlag" -> Optional.of(FlagType.STRING);
            case "IntFlag" -> Optional.of(FlagType.INT);
            case "BoolFlag" -> Optional.of(FlagType.BOOL);
            case "StringSliceFlag" -> Optional.of(FlagType.STRING_LIST);
            default -> Optional.empty();
        };
    }

    private static Value zeroValue(FlagType kind) {
        return switch (kind) {
            case STRING -> Values.text("");
            case INT -> Values.number(0);
            case BOOL -> Values.bool(false);
            case STRING_LIST -> Values.texts(List.of());
        };
    }

    /** Converts a configured value to this flag's type. Returns empty if it cannot be converted. */
    public Optional<Value> convert(Value value) {
        return switch (kind) {
            case STRING -> toText(value);
            case INT -> toInteger(value);
            case BOOL ->
                switch (value) {
                    case Bool _ -> Optional.of(value);
                    case Text(String text)
                    when text.matches("(?i)true|1|false|0") -> Optional.of(Values.bool(text.matches("(?i)true|1")));
                    default -> Optional.empty();
                };
            case STRING_LIST ->
                switch (value) {
                    case Items(List<Value> items)
                    when items.stream().allMatch(item -> toText(item).isPresent()) ->
                        Optional.of(new Items(items.stream()
                                .flatMap(item -> toText(item).stream())
                                .toList()));
                    case Unique unique -> Optional.of(Values.texts(List.copyOf(unique.members())));
                    default -> toText(value).map(item -> new Items(List.of(item)));
                };
        };
    }

    private static Optional<Value> toText(Value value) {
        return switch (value) {
            case Text _ -> Optional.of(value);
            case Numeric number -> Optional.of(Values.text(number.plain()));
            case Bool(boolean bool) -> Optional.of(Values.text(Boolean.toString(bool)));
            default -> Optional.empty();
        };
    }

    private static Optional<Value> toInteger(Value value) {
        return switch (value) {
            case Numeric number when number.whole().isPresent() -> Optional.of(value);
            case Text(String text) when text.matches("-?\\d{1,18}") -> Optional.of(Values.number(Long.parseLong(text)));
            default -> Optional.empty();
        };
    }

    /** Returns the flag's value from the environment. A list is comma-separated. */
    public Optional<Value> fromEnvironment(Map<String, String> environment) {
        return environmentVariables.stream()
                .map(variable -> environment.getOrDefault(variable, ""))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .flatMap(text -> convert(
                        kind == FlagType.STRING_LIST
                                ? Values.texts(List.of(text.strip().split("\\s*,\\s*")))
                                : Values.text(text)));
    }

    /** Encodes a value of this flag for sending to the plugin. */
    public Value encode(Value value) {
        return new GobInterfaceValue(kind.goType, value).toEntries();
    }
}
