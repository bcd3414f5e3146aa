package io.skep.cli.machine.command;

import java.nio.file.Path;
import java.util.Map;

/**
 * The shells that {@code env} supports, each with its syntax for setting a variable, unsetting it and evaluating a
 * command's output.
 */
enum MachineShell {
    BASH("export %s=\"%s\"", "unset %s", "#", "eval $(%s)"),
    FISH("set -gx %s \"%s\";", "set -e %s;", "#", "eval (%s)"),
    TCSH("setenv %s \"%s\";", "unsetenv %s;", ":", "eval `%s`"),
    CMD("SET %s=%s", "SET %s=", "REM", "\t@FOR /f \"tokens=*\" %%i IN ('%s') DO @%%i"),
    POWERSHELL("$Env:%s = \"%s\"", "Remove-Item Env:\\\\%s", "#", "& %s | Invoke-Expression"),
    EMACS(
            "(setenv \"%s\" \"%s\")",
            "(setenv \"%s\" nil)", ";;", "(with-temp-buffer (shell-command \"%s\" (current-buffer)) (eval-buffer))");

    private final String setFormat;
    private final String unsetFormat;
    private final String commentPrefix;
    private final String evalFormat;

    MachineShell(String setFormat, String unsetFormat, String commentPrefix, String evalFormat) {
        this.setFormat = setFormat;
        this.unsetFormat = unsetFormat;
        this.commentPrefix = commentPrefix;
        this.evalFormat = evalFormat;
    }

    /** Returns the requested shell, or else the user's shell. Unknown shells are treated as bash. */
    static MachineShell of(String requested, Map<String, String> environment) {
        String name = requested;
        if (name.isEmpty()) {
            Path file = Path.of(environment.getOrDefault("SHELL", "bash")).getFileName();
            name = file == null ? "bash" : file.toString();
        }
        return switch (name) {
            case "fish" -> FISH;
            case "tcsh", "csh" -> TCSH;
            case "cmd" -> CMD;
            case "powershell", "pwsh" -> POWERSHELL;
            case "emacs" -> EMACS;
            default -> BASH;
        };
    }

    String set(String variable, String value) {
        return setFormat.formatted(variable, value);
    }

    String unset(String variable) {
        return unsetFormat.formatted(variable);
    }

    /** Returns two comment lines that tell the user how to evaluate the output of the command line. */
    String usageHint(String commandLine) {
        return commentPrefix + " Run this command to configure your shell: \n" + commentPrefix + " "
                + evalFormat.formatted(commandLine);
    }
}
