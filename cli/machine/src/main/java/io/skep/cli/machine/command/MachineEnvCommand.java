package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@code env} command, which prints shell commands that point the Docker client at a machine's engine, or that
 * unset those variables.
 */
public final class MachineEnvCommand implements MachineCommand {
    private static final String TLS_VERIFY = "DOCKER_TLS_VERIFY";
    private static final String HOST = "DOCKER_HOST";
    private static final String CERT_PATH = "DOCKER_CERT_PATH";
    private static final String MACHINE_NAME = "DOCKER_MACHINE_NAME";

    @Override
    public String name() {
        return "env";
    }

    @Override
    public String usage() {
        return "Display the commands to set up the environment for the Docker client";
    }

    @Override
    public String description() {
        return "Argument is a machine name.";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.bool("swarm", "Display the Swarm config instead of the Docker daemon"),
                MachineFlag.text(
                        "shell",
                        "",
                        "Force environment to be configured for a specified shell: [fish, cmd, powershell, tcsh, emacs],"
                                + " default is auto-detect"),
                MachineFlag.bool("unset", "Unset variables instead of setting them")
                        .withShortName("u"),
                MachineFlag.bool("no-proxy", "Add machine IP to NO_PROXY environment variable"));
    }

    @Override
    public void run(MachineInvocation invocation) {
        ParsedArguments arguments = invocation.arguments();
        MachineShell shell = MachineShell.of(
                arguments.text("shell"), invocation.commandContext().environment());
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
        if (invocation.arguments().positional().size() > 1) {
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
        MachineConfig machine = invocation.target();
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(TLS_VERIFY, "1");
        try {
            variables.put(
                    HOST,
                    invocation
                            .drivers()
                            .verifiedUrl(machine, invocation.arguments().bool("swarm")));
        } catch (MachineError error) {
            throw MachineError.failed("Error checking TLS connection: " + error.getMessage());
        }
        variables.put(
                CERT_PATH, invocation.drivers().certificateDirectory(machine).toString());
        variables.put(MACHINE_NAME, machine.name());
        if (invocation.arguments().bool("no-proxy")) {
            String variable = noProxyVariable(invocation);
            String current = invocation.commandContext().environment().getOrDefault(variable, "");
            String address = invocation.drivers().reader(machine).address(machine);
            variables.put(
                    variable,
                    current.isEmpty() ? address : current.contains(address) ? current : current + "," + address);
        }
        return variables;
    }

    private static String noProxyVariable(MachineInvocation invocation) {
        return invocation
                        .commandContext()
                        .environment()
                        .getOrDefault("no_proxy", "")
                        .isEmpty()
                ? "NO_PROXY"
                : "no_proxy";
    }
}
