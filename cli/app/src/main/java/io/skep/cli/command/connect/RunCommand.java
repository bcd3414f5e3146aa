package io.skep.cli.command.connect;

import io.skep.cli.access.OneOffContainer;
import io.skep.cli.access.SelectedTask;
import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.report.Signals;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.document.OneOff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a one-off command in a new container that is a copy of a service's. Takes no lock and writes no state. */
@Command(
        name = "run",
        description = {
            "Run a one-off command in a new container of a service.",
            "Like docker compose run --rm. The container has the service's image, variables, secrets, configs, networks and mounts, but no published port and none of its traffic. The service needs no running task. Exits with the command's exit code."
        },
        footer = {
            "  skep run -service=web -- ./manage.py migrate",
            "  skep run -service=web -e DRY_RUN=1 -e API_TOKEN -- ./backfill",
            "  skep run -service=web -tty -- sh",
            "  skep run -service=web -- ./import < users.csv"
        })
@UsesFlags({})
public final class RunCommand extends TopologyCommand {
    /** How long a command has to end after Ctrl-C, as under {@code docker stop}. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    @Option(
            names = "--service",
            paramLabel = "SERVICE",
            description = "Service name, Compose name or resource address.")
    private @Nullable String service;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "Run on this host. Default: where the service's volumes and tasks are.")
    private @Nullable String host;

    @Option(
            names = "--entrypoint",
            paramLabel = "PROGRAM",
            description = "Replace the service's entrypoint. An empty value removes it.")
    private @Nullable String entrypoint;

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME[=VALUE]",
            description = "Set a variable for the command. Without a value, take it from the environment. Repeatable.")
    private final List<String> env = new ArrayList<>();

    @Option(
            names = {"-i", "--stdin"},
            defaultValue = "true",
            fallbackValue = "true",
            description =
                    "Pass standard input to the command. Default: true. In a loop that reads it, use -stdin=false.")
    private boolean stdin;

    @Option(
            names = {"-t", "--tty"},
            description = "Open an interactive terminal.")
    private boolean tty;

    /** One dash also starts a long flag, so the parser cannot take {@code -it} for two short ones. */
    @Option(
            names = {"--it", "--ti"},
            hidden = true)
    private boolean stdinAndTty;

    @Option(
            names = "--clean",
            description = "Run nothing, and only remove the containers that a killed skep has left behind.")
    private boolean clean;

    @Parameters(
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "The command and its arguments, after --. Default: the service's own.")
    private final List<String> command = new ArrayList<>();

    private final AtomicInteger signals = new AtomicInteger();
    private final CountDownLatch graceEnded = new CountDownLatch(1);
    private int commandExitCode;

    @Override
    public Integer call() throws Exception {
        String name = service;
        if (clean && (name != null || !command.isEmpty())) {
            throw new UserError("-clean runs nothing, so it cannot be combined with -service or a command.");
        } else if (!clean && name == null) {
            throw new UserError(
                    "Specify a service: `skep run -service=SERVICE -- COMMAND`. To create or update what the topology describes, run `skep apply`.");
        }
        TaskCommand inTask =
                new TaskCommand(skep().context(), options.output().json(), stdin, tty || stdinAndTty, variables());
        int exitCode = SwarmQuery.run(options, (_, access) -> {
            List<String> removed = OneOffContainer.removeAbandoned(access);
            removed.forEach(leftover -> printRemark("Removed " + leftover + ", which an earlier run had left behind."));
            if (name != null) {
                commandExitCode = run(
                        OneOffContainer.of(access, skep().context().clock(), name, Optional.ofNullable(host)), inTask);
            } else if (removed.isEmpty()) {
                printRemark("Nothing to remove. A container counts as left behind " + OneOff.LEASE.toSeconds()
                        + " seconds after its skep has ended.");
            }
            return ExitCode.SUCCESS;
        });
        return exitCode == ExitCode.SUCCESS.number() ? commandExitCode : exitCode;
    }

    /** As under {@code docker run}, the last value of a name counts, and a name that the environment lacks is unset. */
    private List<String> variables() {
        Map<String, String> byName = new LinkedHashMap<>();
        for (String variable : env) {
            String name = variable.split("=", 2)[0];
            if (name.isBlank()) {
                throw new UserError(
                        "-e needs a name: -e NAME=VALUE, or -e NAME to take the value from the environment.");
            }
            String inherited = skep().context().environment().get(name);
            byName.put(name, variable.contains("=") || inherited == null ? variable : name + "=" + inherited);
        }
        return List.copyOf(byName.values());
    }

    private int run(OneOffContainer container, TaskCommand inTask) throws RemoteException, InterruptedException {
        try (Signals _ = Signals.install(() -> onSignal(container))) {
            try {
                SelectedTask task = container.start();
                return inTask.run(task, container.commandLine(Optional.ofNullable(entrypoint), command));
            } catch (RemoteException | InterruptedException | UserError e) {
                if (signals.get() == 0) {
                    throw e;
                }
                // The signal has removed the container from under this thread.
                printRemark("Interrupted.");
                return ExitCode.INTERRUPTED.number();
            } finally {
                graceEnded.countDown();
                remove(container);
            }
        }
    }

    /** The first signal goes to the command, the second kills it, and the third leaves the removal to a later skep. */
    private void onSignal(OneOffContainer container) {
        switch (signals.incrementAndGet()) {
            case 1 -> Thread.startVirtualThread(() -> stop(container));
            case 2 -> graceEnded.countDown();
            default -> Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
        }
    }

    private void stop(OneOffContainer container) {
        try {
            try {
                if (graceEnded.getCount() > 0
                        && container.interruptCommand()
                        && !graceEnded.await(GRACE_PERIOD.toSeconds(), TimeUnit.SECONDS)) {
                    printRemark(
                            "The command has not ended after " + GRACE_PERIOD.toSeconds() + " seconds. Killing it.");
                }
            } catch (RemoteException e) {
                printRemark("Cannot interrupt the command, so it is killed: " + e.getMessage());
            }
            remove(container);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** A failure here must not hide the command's exit code, or a pipeline would repeat a command that has succeeded. */
    private void remove(OneOffContainer container) throws InterruptedException {
        try {
            container.close();
        } catch (RemoteException e) {
            printRemark(
                    "The container may be left behind: " + e.getMessage() + ". To remove it, run `skep run -clean`.");
        }
    }
}
