package io.skep.cli.command.tools;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.machine.DockerMachine;
import io.skep.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/**
 * Represents {@code skep machine} in the list of commands. Docker Machine parses its arguments by its own rules, so
 * they are passed to {@link DockerMachine} before this class is reached. When called, it lists the machine commands.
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
