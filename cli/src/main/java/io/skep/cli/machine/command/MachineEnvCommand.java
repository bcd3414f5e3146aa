package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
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
    private static final String VERIFY = "DOCKER_TLS_VERIFY";
    private static final String HOST = "DOCKER_HOST";
    private static final String CERTIFICATES = "DOCKER_CERT_PATH";
    private static final String MACHINE = "DOCKER_MACHINE_NAME";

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
                MachineFlag.truth("swarm", "Display the Swarm config instead of the Docker daemon"),
                MachineFlag.text(
                        "shell",
                        "",
                        "Force environment to be configured for a specified shell: [fish, cmd, powershell, tcsh, emacs],"
                                + " default is auto-detect"),
                MachineFlag.truth("unset", "Unset variables instead of setting them").orLetter("u"),
                MachineFlag.truth("no-proxy", "Add machine IP to NO_PROXY environment variable"));
    }

    @Override
    public void run(MachineInvocation call) {
        ParsedArguments typed = call.typed();
        MachineShell shell = MachineShell.of(typed.text("shell"), call.around().environment());
        PrintWriter out = call.out();
        if (typed.truth("unset")) {
            if (!typed.words().isEmpty()) {
                throw MachineError.failed("Error: Expected no machine name when the -u flag is present");
            }
            List<String> variables = new ArrayList<>(List.of(VERIFY, HOST, CERTIFICATES, MACHINE));
            if (typed.truth("no-proxy")) {
                variables.add(proxyVariable(call));
            }
            variables.forEach(each -> out.println(shell.forget(each)));
        } else {
            variables(call).forEach((variable, value) -> out.println(shell.set(variable, value)));
        }
        out.println(shell.hint(String.join(" ", call.whole())));
    }

    private static Map<String, String> variables(MachineInvocation call) {
        if (call.typed().words().size() > 1) {
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
        MachineConfig machine = call.target();
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(VERIFY, "1");
        try {
            variables.put(HOST, call.drivers().checkedUrl(machine, call.typed().truth("swarm")));
        } catch (MachineError error) {
            throw MachineError.failed("Error checking TLS connection: " + error.getMessage());
        }
        variables.put(CERTIFICATES, call.drivers().certificates(machine).toString());
        variables.put(MACHINE, machine.name());
        if (call.typed().truth("no-proxy")) {
            String variable = proxyVariable(call);
            String before = call.around().environment().getOrDefault(variable, "");
            String address = call.drivers().of(machine).address(machine);
            variables.put(
                    variable, before.isEmpty() ? address : before.contains(address) ? before : before + "," + address);
        }
        return variables;
    }

    private static String proxyVariable(MachineInvocation call) {
        return call.around().environment().getOrDefault("no_proxy", "").isEmpty() ? "NO_PROXY" : "no_proxy";
    }
}
