package io.skep.cli.machine.args;

import java.util.Map;
import java.util.Optional;

/**
 * The definition of a command-line flag.
 *
 * @param name the name, without dashes
 * @param letter the one-letter alias, or empty if there is none
 * @param kind the type of value that the flag takes
 * @param preset the value to use if the flag is not set; empty for a list
 * @param variable the environment variable that supplies the value if the flag is not on the command line, or empty if
 *     there is none
 * @param usage the description in the help
 */
public record MachineFlag(String name, String letter, Kind kind, String preset, String variable, String usage) {

    /** The type of value that a flag takes. */
    public enum Kind {
        TEXT,
        NUMBER,
        /** Takes no separate value, but accepts {@code =true} and {@code =false}. */
        TRUTH,
        /** Takes a string and may be repeated. */
        LIST
    }

    /** Returns a flag that takes a string. */
    public static MachineFlag text(String name, String preset, String usage) {
        return new MachineFlag(name, "", Kind.TEXT, preset, "", usage);
    }

    /** Returns a flag that takes an integer. */
    public static MachineFlag number(String name, int preset, String usage) {
        return new MachineFlag(name, "", Kind.NUMBER, String.valueOf(preset), "", usage);
    }

    /** Returns a boolean flag. */
    public static MachineFlag truth(String name, String usage) {
        return new MachineFlag(name, "", Kind.TRUTH, "", "", usage);
    }

    /** Returns a repeatable flag that takes a string each time. */
    public static MachineFlag list(String name, String usage) {
        return new MachineFlag(name, "", Kind.LIST, "", "", usage);
    }

    /** Returns a copy of this flag with a one-letter alias. */
    public MachineFlag orLetter(String another) {
        return new MachineFlag(name, another, kind, preset, variable, usage);
    }

    /** Returns a copy of this flag that an environment variable can also set. */
    public MachineFlag orVariable(String another) {
        return new MachineFlag(name, letter, kind, preset, another, usage);
    }

    boolean called(String typed) {
        return typed.equals(name) || (!letter.isEmpty() && typed.equals(letter));
    }

    /** Returns the value of this flag's environment variable, if it is set and not empty. */
    public Optional<String> given(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(variable)).filter(value -> !variable.isEmpty() && !value.isEmpty());
    }

    /** Returns the flag's syntax as the help shows it, including the default value. */
    public String spelled() {
        String shown = "--" + name + (letter.isEmpty() ? "" : ", -" + letter);
        return switch (kind) {
            case TRUTH -> shown;
            case LIST -> shown + " [--" + name + " option --" + name + " option]";
            case TEXT, NUMBER -> shown + (preset.isEmpty() ? " " : " \"" + preset + "\"");
        };
    }

    /** Returns the flag's description as the help shows it, including the environment variable. */
    public String explained() {
        return usage + (variable.isEmpty() ? "" : " [$" + variable + "]");
    }
}
