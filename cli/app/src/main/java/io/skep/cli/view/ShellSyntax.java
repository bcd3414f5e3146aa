package io.skep.cli.view;

import io.skep.plans.remote.Command;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The shells for which {@code skep env} can print variable assignments, as {@code docker-machine env} does. */
public enum ShellSyntax {
    /** POSIX shells: sh, bash, zsh, dash and ksh. */
    SH,
    /** The fish shell. */
    FISH,
    /** PowerShell. */
    POWERSHELL,
    /** cmd.exe. */
    CMD,
    /** tcsh and csh. */
    TCSH,
    /** Emacs Lisp. */
    EMACS;

    private static final Map<String, ShellSyntax> ALIASES =
            Map.of("bash", SH, "zsh", SH, "dash", SH, "ksh", SH, "csh", TCSH, "pwsh", POWERSHELL);

    /** Returns the names that select a shell on the command line. */
    public static List<String> names() {
        return Arrays.stream(values())
                .map(shell -> shell.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns the shell with the given name, or empty if the name is unknown. */
    public static Optional<ShellSyntax> fromName(String name) {
        return Arrays.stream(values())
                .filter(shell -> shell.name().equalsIgnoreCase(name))
                .findFirst()
                .or(() -> Optional.ofNullable(ALIASES.get(name.toLowerCase(Locale.ROOT))));
    }

    /** Detects the user's shell from the environment. Defaults to a POSIX shell. */
    public static ShellSyntax detect(Map<String, String> environment) {
        Path program = Path.of(environment.getOrDefault("SHELL", "sh")).getFileName();
        return program == null ? SH : fromName(program.toString()).orElse(SH);
    }

    /** Returns the statement that sets a variable. */
    public String set(String name, String value) {
        return switch (this) {
            case SH -> "export " + name + "=" + Command.quoteAll(List.of(value));
            case FISH -> "set -gx " + name + " '" + value.replace("\\", "\\\\").replace("'", "\\'") + "';";
            case POWERSHELL -> "$Env:" + name + " = '" + value.replace("'", "''") + "'";
            case CMD -> "SET " + name + "=" + value;
            case TCSH -> "setenv " + name + " " + Command.quoteAll(List.of(value)) + ";";
            case EMACS ->
                "(setenv \"" + name + "\" \"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\")";
        };
    }

    /** Returns the statement that unsets a variable. */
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

    /** Returns a comment that explains how to evaluate the output of the given command. */
    public String usageHint(String command) {
        return switch (this) {
            case SH -> "# To configure your shell, run:\n# eval \"$(" + command + ")\"";
            case FISH -> "# To configure your shell, run:\n# " + command + " | source";
            case POWERSHELL -> "# To configure your shell, run:\n# & " + command + " | Invoke-Expression";
            case CMD ->
                "REM To configure your shell, run:\nREM     @FOR /f \"tokens=*\" %i IN ('" + command + "') DO @%i";
            case TCSH -> "# To configure your shell, run:\n# eval `" + command + "`";
            case EMACS -> ";; To configure Emacs, evaluate these lines.";
        };
    }
}
