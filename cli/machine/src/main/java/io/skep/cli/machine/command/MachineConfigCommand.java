package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.nio.file.Path;
import java.util.List;

/** The {@code config} command, which prints the flags that connect the Docker client to a machine's engine. */
public final class MachineConfigCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help("config", "Print the connection config for machine", "Argument is a machine name.");
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.bool("swarm", "Display the Swarm config instead of the Docker daemon"));
    }

    @Override
    public void run(MachineInvocation invocation) {
        MachineConfig machine = invocation.target();
        String url;
        try {
            url = invocation
                    .drivers()
                    .verifiedUrl(machine, invocation.arguments().bool("swarm"));
        } catch (MachineError error) {
            throw MachineError.failed("Error running connection boilerplate: " + error.getMessage());
        }
        Path directory = invocation.drivers().certificateDirectory(machine);
        invocation.out().println("--tlsverify");
        List.of("ca", "cert", "key")
                .forEach(name -> invocation
                        .out()
                        .println("--tls" + (name.equals("ca") ? "cacert" : name) + "=\""
                                + directory.resolve(name + ".pem") + "\""));
        invocation.out().println("-H=" + url);
    }
}
