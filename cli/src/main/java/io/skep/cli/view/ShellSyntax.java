package io.skep.cli.view;

import io.skep.plans.remote.Command;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The shells whose variables can be set by what skep prints, as {@code docker-machine env} does. */
public enum ShellSyntax {
    /** POSIX: sh, bash, zsh, dash, ksh. */
    SH,
    /** fish. */
    FISH,
    /** PowerShell. */
    POWERSHELL,
    /** cmd.exe. */
    CMD,
    /** tcsh and csh. */
    TCSH,
    /** Emacs Lisp. */
    EMACS;

    private static final Map<String, ShellSyntax> OTHER_NAMES =
            Map.of("bash", SH, "zsh", SH, "dash", SH, "ksh", SH, "csh", TCSH, "pwsh", POWERSHELL);

    /** What one types to choose it. */
    public static List<String> words() {
        return Arrays.stream(values())
                .map(each -> each.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** The shell of a name; empty for one that is unknown. */
    public static Optional<ShellSyntax> of(String word) {
        return Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .or(() -> Optional.ofNullable(OTHER_NAMES.get(word.toLowerCase(Locale.ROOT))));
    }

    /** The shell somebody sits at, from the environment; POSIX where that does not tell. */
    public static ShellSyntax around(Map<String, String> environment) {
        Path program = Path.of(environment.getOrDefault("SHELL", "sh")).getFileName();
        return program == null ? SH : of(program.toString()).orElse(SH);
    }

    /** The line that gives a variable a value. */
    public String set(String name, String value) {
        return switch (this) {
            case SH -> "export " + name + "=" + Command.quoted(List.of(value));
            case FISH -> "set -gx " + name + " '" + value.replace("\\", "\\\\").replace("'", "\\'") + "';";
            case POWERSHELL -> "$Env:" + name + " = '" + value.replace("'", "''") + "'";
            case CMD -> "SET " + name + "=" + value;
            case TCSH -> "setenv " + name + " " + Command.quoted(List.of(value)) + ";";
            case EMACS ->
                "(setenv \"" + name + "\" \"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\")";
        };
    }

    /** The line that takes a variable away. */
    public String unset(String name) {
        return switch (this) {
            case SH -> "unset " + name;
            case FISH -> "set -e " + name + ";";
            case POWERSHELL -> "Remove-Item -ErrorAction Ignore Env:\\" + name;
            case CMD -> "SET " + name + "=";
            case TCSH -> "unsetenv " + name + ";";
            case EMACS -> "(setenv \"" + name + "\" nil)";
        };
    }

    /** The remark that says how what a command prints takes effect. */
    public String usage(String typed) {
        return switch (this) {
            case SH -> "# To use it in this shell, type:\n# eval \"$(" + typed + ")\"";
            case FISH -> "# To use it in this shell, type:\n# " + typed + " | source";
            case POWERSHELL -> "# To use it in this shell, type:\n# & " + typed + " | Invoke-Expression";
            case CMD ->
                "REM To use it in this shell, type:\nREM     @FOR /f \"tokens=*\" %i IN ('" + typed + "') DO @%i";
            case TCSH -> "# To use it in this shell, type:\n# eval `" + typed + "`";
            case EMACS -> ";; To use it, evaluate these lines.";
        };
    }
}
