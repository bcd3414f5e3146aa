package io.skep.cli.command.tools;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.machine.DockerMachine;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/**
 * {@code skep machine} in the list of commands. The words behind it are Docker Machine's, which has rules of its own about them, so {@link
 * DockerMachine} is given them before this class is; alone it shows which there are.
 */
@Command(
        name = "machine",
        description = "Run docker-machine commands on a separate machine store.",
        footer = "  skep machine ls")
public final class MachineStubCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private SkepCommand skep;

    @Override
    public Integer call() throws InterruptedException {
        return new DockerMachine(skep.typed() + " machine", skep.around()).run(List.of());
    }
}
