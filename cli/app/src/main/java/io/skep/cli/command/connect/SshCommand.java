package io.skep.cli.command.connect;

import io.skep.cli.access.SshConfig;
import io.skep.cli.context.StateLocalizer;
import io.skep.cli.operation.SelectedHost;
import io.skep.cli.session.EvaluatingCommand;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.pace.SshPort;
import io.skep.plans.remote.Endpoint;
import io.skep.provision.ssh.config.SshSyntax;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Opens a shell or runs a command on a host, using this machine's {@code ssh} and the generated SSH configuration. */
@Command(
        name = "ssh",
        description = {
            "Open a shell or run a command on a host.",
            "Runs this machine's ssh with the topology's keys, jump hosts and host keys, and exits with its exit code."
        },
        footer = {"  skep ssh manager-1", "  skep ssh manager-1 -- docker node ls"})
public final class SshCommand extends EvaluatingCommand {
    private static final String PROGRAM = "ssh";

    @Parameters(index = "0", paramLabel = "HOST", description = "Name or resource address of a host in the state.")
    private String host = "";

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "A command to run, after --. Default: open a shell.")
    private final List<String> remoteCommand = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        Optional<State> state = StateLocalizer.loadState(skep(), inputs());
        SelectedHost selected = SelectedHost.find(host, state);
        new LocalPaths(skep().directory())
                .missingGeneratedKey(selected.resourceState().outputs())
                .ifPresent(key -> {
                    throw new UserError(GeneratedKeys.missingKeyMessage(key) + ".");
                });
        SshConfig config = new SshConfig(skep());
        state.ifPresent(config::write);
        List<String> command = new ArrayList<>(List.of(
                findSsh(skep().context().environment()).toString(),
                "-F",
                config.file().toString(),
                SshSyntax.alias(selected.name())));
        if (!remoteCommand.isEmpty()) {
            command.add("--");
            command.addAll(remoteCommand);
        }
        out().flush();
        Optional<Endpoint> direct = Endpoint.fromOutputs(
                        selected.resourceState().outputs())
                .filter(endpoint -> endpoint.via().isEmpty());
        if (direct.isPresent()) {
            SshPort.of(selected.name(), direct.get().address(), direct.get().port())
                    .makeRoom();
        }
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor();
        } catch (IOException e) {
            throw new UserError("Cannot start " + command.getFirst() + ": " + e.getMessage(), e);
        }
    }

    private static Path findSsh(Map<String, String> environment) {
        for (String directory : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            Path program = Path.of(directory.isEmpty() ? "." : directory).resolve(PROGRAM);
            if (Files.isExecutable(program)) {
                return program;
            }
        }
        throw new UserError("Cannot find ssh in PATH. To install it, run `apt-get install openssh-client`.");
    }
}
