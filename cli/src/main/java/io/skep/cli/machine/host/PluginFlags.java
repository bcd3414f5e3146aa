package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.drivers.machine.PluginFlag;
import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;

/** The options of a plugin: how they are typed behind {@code create}, and how the plugin is told of them. */
final class PluginFlags {
    private PluginFlags() {}

    /** A plugin's option as one of the command line. */
    static MachineFlag typed(PluginFlag told) {
        String usual = switch (told.usual()) {
            case Text(String text) -> text;
            case Numeric number -> number.plain();
            default -> "";
        };
        return new MachineFlag(told.name(), "", kind(told.kind()), usual, String.join(", $", told.variables()), told.usage());
    }

    private static MachineFlag.Kind kind(PluginFlag.Kind kind) {
        return switch (kind) {
            case TEXT -> MachineFlag.Kind.TEXT;
            case WHOLE -> MachineFlag.Kind.NUMBER;
            case TRUTH -> MachineFlag.Kind.TRUTH;
            case TEXTS -> MachineFlag.Kind.LIST;
        };
    }

    /**
     * All that Docker Machine tells a plugin: the values of its own options, and of those that {@code create} has for every driver.
     *
     * @param typed behind {@code create}
     */
    static Entries told(ParsedArguments typed, List<MachineFlag> shared, List<PluginFlag> own, Map<String, String> environment) {
        Entries told = Entries.NONE;
        for (MachineFlag flag : shared) {
            told = told.with(flag.name(), value(typed, flag).toEntries());
        }
        for (PluginFlag flag : own) {
            told = told.with(flag.name(), flag.sent(value(typed, flag, environment)));
        }
        return told;
    }

    private static GobInterfaceValue value(ParsedArguments typed, MachineFlag flag) {
        return switch (flag.kind()) {
            case TEXT -> new GobInterfaceValue("string", Values.text(typed.text(flag.name())));
            case NUMBER -> new GobInterfaceValue("int", Values.number(typed.number(flag.name())));
            case TRUTH -> new GobInterfaceValue("bool", Values.bool(typed.truth(flag.name())));
            case LIST -> new GobInterfaceValue("[]string", Values.texts(typed.list(flag.name())));
        };
    }

    /** What was typed, else what the environment says, else what is usual. */
    private static Value value(ParsedArguments typed, PluginFlag flag, Map<String, String> environment) {
        List<String> given = typed.given(flag.name());
        if (given.isEmpty()) {
            return flag.from(environment).orElse(flag.usual());
        }
        return switch (flag.kind()) {
            case TEXT, WHOLE -> flag.read(Values.text(given.getLast())).orElse(flag.usual());
            case TRUTH -> Values.bool(typed.truth(flag.name()));
            case TEXTS -> Values.texts(given);
        };
    }
}
