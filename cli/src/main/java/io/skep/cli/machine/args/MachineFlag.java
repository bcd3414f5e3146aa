package io.skep.cli.machine.args;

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
public record MachineFlag(String name, String letter, Kind kind, String preset, String variable, String usage) {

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
    public static MachineFlag text(String name, String preset, String usage) {
        return new MachineFlag(name, "", Kind.TEXT, preset, "", usage);
    }

    /** One that takes a whole number. */
    public static MachineFlag number(String name, int preset, String usage) {
        return new MachineFlag(name, "", Kind.NUMBER, String.valueOf(preset), "", usage);
    }

    /** One that is there or not. */
    public static MachineFlag truth(String name, String usage) {
        return new MachineFlag(name, "", Kind.TRUTH, "", "", usage);
    }

    /** One that may be given several times. */
    public static MachineFlag list(String name, String usage) {
        return new MachineFlag(name, "", Kind.LIST, "", "", usage);
    }

    /** The same with a letter that stands for it. */
    public MachineFlag orLetter(String another) {
        return new MachineFlag(name, another, kind, preset, variable, usage);
    }

    /** The same, which the environment may give too. */
    public MachineFlag orVariable(String another) {
        return new MachineFlag(name, letter, kind, preset, another, usage);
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
