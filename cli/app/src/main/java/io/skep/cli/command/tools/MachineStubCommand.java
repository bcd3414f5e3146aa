package io.skep.cli.command.tools;

import io.skep.cli.machine.DockerMachine;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import picocli.CommandLine.Command;

/**
 * A placeholder that makes {@code skep machine} appear in the help. Docker Machine has its own argument syntax, so
 * machine commands are passed to {@link DockerMachine} before picocli parses them. If picocli does call this class, it
 * lists the machine commands.
 */
@Command(
        name = "machine",
        description = "Run docker-machine commands, independent of any topology.",
        footer = "  skep machine ls")
public final class MachineStubCommand extends ChildCommand {
    @Override
    public Integer call() {
        DockerMachine.printHelp(skep().invocation() + " machine", skep().context());
        return ExitCode.SUCCESS.number();
    }
}
