package io.skep.cli.machine.commandline;

import java.util.Map;
import java.util.Optional;

/**
 * An option of a command.
 *
 * @param name without dashes
 * @param letter that stands for it; empty where none does
 * @param kind what follows it
 * @param preset its value where it is not given; of a list, nothing
 * @param variable of the environment that gives its value where it is not typed; empty where none does
 * @param usage for the help
 */
public record Flag(String name, String letter, Kind kind, String preset, String variable, String usage) {

    /** What follows an option. */
    public enum Kind {
        TEXT,
        NUMBER,
        /** Nothing follows, or {@code =true} and {@code =false} directly. */
        TRUTH,
        /** A text; it may be given several times. */
        LIST
    }

    /** One that takes a text. */
    public static Flag text(String name, String preset, String usage) {
        return new Flag(name, "", Kind.TEXT, preset, "", usage);
    }

    /** One that takes a whole number. */
    public static Flag number(String name, int preset, String usage) {
        return new Flag(name, "", Kind.NUMBER, String.valueOf(preset), "", usage);
    }

    /** One that is there or not. */
    public static Flag truth(String name, String usage) {
        return new Flag(name, "", Kind.TRUTH, "", "", usage);
    }

    /** One that may be given several times. */
    public static Flag list(String name, String usage) {
        return new Flag(name, "", Kind.LIST, "", "", usage);
    }

    /** The same with a letter that stands for it. */
    public Flag orLetter(String another) {
        return new Flag(name, another, kind, preset, variable, usage);
    }

    /** The same, which the environment may give too. */
    public Flag orVariable(String another) {
        return new Flag(name, letter, kind, preset, another, usage);
    }

    boolean called(String typed) {
        return typed.equals(name) || (!letter.isEmpty() && typed.equals(letter));
    }

    /** What the environment gives. */
    public Optional<String> given(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(variable)).filter(value -> !variable.isEmpty() && !value.isEmpty());
    }

    /** How the help writes it. */
    public String spelled() {
        String shown = "--" + name + (letter.isEmpty() ? "" : ", -" + letter);
        return switch (kind) {
            case TRUTH -> shown;
            case LIST -> shown + " [--" + name + " option --" + name + " option]";
            case TEXT, NUMBER -> shown + (preset.isEmpty() ? " " : " \"" + preset + "\"");
        };
    }

    /** What the help says of it. */
    public String explained() {
        return usage + (variable.isEmpty() ? "" : " [$" + variable + "]");
    }
}
