package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@code env} command, which prints shell commands that point the Docker client at a machine's engine, or that
 * unset those variables.
 */
final class MachineEnvCommand {
    private static final String TLS_VERIFY = "DOCKER_TLS_VERIFY";
    private static final String HOST = "DOCKER_HOST";
    private static final String CERT_PATH = "DOCKER_CERT_PATH";
    private static final String MACHINE_NAME = "DOCKER_MACHINE_NAME";

    private MachineEnvCommand() {}

    static void run(MachineInvocation invocation) {
        ParsedArguments arguments = invocation.arguments();
        MachineShell shell = MachineShell.of(arguments.text("shell"), invocation.environment());
        PrintWriter out = invocation.out();
        if (arguments.bool("unset")) {
            if (!arguments.positional().isEmpty()) {
                throw MachineError.failed("Error: Expected no machine name when the -u flag is present");
            }
            List<String> variables = new ArrayList<>(List.of(TLS_VERIFY, HOST, CERT_PATH, MACHINE_NAME));
            if (arguments.bool("no-proxy")) {
                variables.add(noProxyVariable(invocation));
            }
            variables.forEach(name -> out.println(shell.unset(name)));
        } else {
            clientVariables(invocation).forEach((variable, value) -> out.println(shell.set(variable, value)));
        }
        out.println(shell.usageHint(String.join(" ", invocation.commandLine())));
    }

    private static Map<String, String> clientVariables(MachineInvocation invocation) {
        invocation.requireAtMostOneName();
        MachineConfig machine = invocation.target();
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(TLS_VERIFY, "1");
        variables.put(HOST, invocation.verifiedUrl(machine, "Error checking TLS connection: "));
        variables.put(
                CERT_PATH, invocation.drivers().certificateDirectory(machine).toString());
        variables.put(MACHINE_NAME, machine.name());
        if (invocation.arguments().bool("no-proxy")) {
            String variable = noProxyVariable(invocation);
            String current = invocation.environment().getOrDefault(variable, "");
            String address = invocation.drivers().reader(machine).address(machine);
            variables.put(
                    variable,
                    current.isEmpty() ? address : current.contains(address) ? current : current + "," + address);
        }
        return variables;
    }

    private static String noProxyVariable(MachineInvocation invocation) {
        return invocation.environment().getOrDefault("no_proxy", "").isEmpty() ? "NO_PROXY" : "no_proxy";
    }

    /**
     * The shells that {@code env} supports, each with its syntax for setting a variable, unsetting it and evaluating a
     * command's output.
     */
    private enum MachineShell {
        BASH("export %s=\"%s\"", "unset %s", "#", "eval $(%s)"),
        FISH("set -gx %s \"%s\";", "set -e %s;", "#", "eval (%s)"),
        TCSH("setenv %s \"%s\";", "unsetenv %s;", ":", "eval `%s`"),
        CMD("SET %s=%s", "SET %s=", "REM", "\t@FOR /f \"tokens=*\" %%i IN ('%s') DO @%%i"),
        POWERSHELL("$Env:%s = \"%s\"", "Remove-Item Env:\\\\%s", "#", "& %s | Invoke-Expression"),
        EMACS(
                "(setenv \"%s\" \"%s\")",
                "(setenv \"%s\" nil)",
                ";;",
                "(with-temp-buffer (shell-command \"%s\" (current-buffer)) (eval-buffer))");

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
}
