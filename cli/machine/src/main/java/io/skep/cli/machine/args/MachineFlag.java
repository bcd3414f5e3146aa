package io.skep.cli.machine.args;

import java.util.Map;
import java.util.Optional;

/**
 * The definition of a command-line flag.
 *
 * @param name the name, without dashes
 * @param shortName the one-letter alias, or empty if there is none
 * @param valueType the type of value that the flag takes
 * @param defaultValue the value to use if the flag is not set; empty for a list
 * @param envVar the environment variable that supplies the value if the flag is not on the command line, or empty if
 *     there is none
 * @param usage the description in the help
 */
public record MachineFlag(
        String name, String shortName, ValueType valueType, String defaultValue, String envVar, String usage) {

    /** The type of value that a flag takes. */
    public enum ValueType {
        TEXT,
        NUMBER,
        /** Takes no separate value, but accepts {@code =true} and {@code =false}. */
        BOOLEAN,
        /** Takes a string and may be repeated. */
        LIST
    }

    /** Returns a flag that takes a string. */
    public static MachineFlag text(String name, String defaultValue, String usage) {
        return new MachineFlag(name, "", ValueType.TEXT, defaultValue, "", usage);
    }

    /** Returns a flag that takes an integer. */
    public static MachineFlag number(String name, int defaultValue, String usage) {
        return new MachineFlag(name, "", ValueType.NUMBER, String.valueOf(defaultValue), "", usage);
    }

    /** Returns a boolean flag. */
    public static MachineFlag bool(String name, String usage) {
        return new MachineFlag(name, "", ValueType.BOOLEAN, "", "", usage);
    }

    /** Returns a repeatable flag that takes a string each time. */
    public static MachineFlag list(String name, String usage) {
        return new MachineFlag(name, "", ValueType.LIST, "", "", usage);
    }

    /** Returns a copy of this flag with a one-letter alias. */
    public MachineFlag withShortName(String alias) {
        return new MachineFlag(name, alias, valueType, defaultValue, envVar, usage);
    }

    /** Returns a copy of this flag that an environment variable can also set. */
    public MachineFlag withEnvVar(String variableName) {
        return new MachineFlag(name, shortName, valueType, defaultValue, variableName, usage);
    }

    boolean hasName(String candidate) {
        return candidate.equals(name) || (!shortName.isEmpty() && candidate.equals(shortName));
    }

    /** Returns the value of this flag's environment variable, if it is set and not empty. */
    public Optional<String> fromEnvironment(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(envVar)).filter(value -> !envVar.isEmpty() && !value.isEmpty());
    }

    /** Returns the flag's syntax as the help shows it, including the default value. */
    public String synopsis() {
        String names = "--" + name + (shortName.isEmpty() ? "" : ", -" + shortName);
        return switch (valueType) {
            case BOOLEAN -> names;
            case LIST -> names + " [--" + name + " option --" + name + " option]";
            case TEXT, NUMBER -> names + (defaultValue.isEmpty() ? " " : " \"" + defaultValue + "\"");
        };
    }

    /** Returns the flag's description as the help shows it, including the environment variable. */
    public String description() {
        return usage + (envVar.isEmpty() ? "" : " [$" + envVar + "]");
    }
}
