package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.nio.file.Path;
import java.util.List;

/** The {@code config} command, which prints the flags that connect the Docker client to a machine's engine. */
public final class MachineConfigCommand implements MachineCommand {
    @Override
    public String name() {
        return "config";
    }

    @Override
    public String usage() {
        return "Print the connection config for machine";
    }

    @Override
    public String description() {
        return "Argument is a machine name.";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.truth("swarm", "Display the Swarm config instead of the Docker daemon"));
    }

    @Override
    public void run(MachineInvocation call) {
        MachineConfig machine = call.target();
        String url;
        try {
            url = call.drivers().checkedUrl(machine, call.typed().truth("swarm"));
        } catch (MachineError error) {
            throw MachineError.failed("Error running connection boilerplate: " + error.getMessage());
        }
        Path folder = call.drivers().certificates(machine);
        call.out().println("--tlsverify");
        List.of("ca", "cert", "key")
                .forEach(each -> call.out()
                        .println("--tls" + (each.equals("ca") ? "cacert" : each) + "=\"" + folder.resolve(each + ".pem")
                                + "\""));
        call.out().println("-H=" + url);
    }
}
