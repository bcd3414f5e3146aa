package io.skep.cli.command.tools;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.machine.DockerMachine;
import io.skep.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/**
 * A placeholder that makes {@code skep machine} appear in the help. Docker Machine has its own argument syntax, so
 * machine commands are passed to {@link DockerMachine} before picocli parses them. If picocli does call this class, it
 * lists the machine commands.
 */
@Command(
        name = "machine",
        description = "Run docker-machine commands, independent of any topology.",
        footer = "  skep machine ls")
public final class MachineStubCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Override
    public Integer call() {
        DockerMachine.printHelp(skep.invocation() + " machine", skep.context());
        return ExitCode.SUCCESS.number();
    }
}
