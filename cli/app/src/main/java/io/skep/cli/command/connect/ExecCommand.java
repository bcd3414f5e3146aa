package io.skep.cli.command.connect;

import io.skep.cli.access.SelectedTask;
import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.apply.ParallelExec;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.HostLookup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command on hosts over SSH, or in the container of one task of a service. */
@picocli.CommandLine.Command(
        name = "exec",
        description = {
            "Run a command on hosts, or in a service's container.",
            "On hosts, the command runs as root, in parallel and without a shell. To use a shell, pass -- sh -c '...'. Exits with 1 if it fails anywhere or a host is unreachable."
        },
        footer = {
            "  skep exec -all -- uptime",
            "  skep exec -service=web -- cat /etc/hostname",
            "  skep exec -service=web -tty -- sh",
            "  skep exec -service=db -stdin -- psql -U postgres < dump.sql"
        })
@UsesFlags(SessionFlags.PARALLELISM)
public final class ExecCommand extends TopologyCommand {
    /** Effectively unlimited: the command runs until the user interrupts it. */
    private static final Duration TIMEOUT = Duration.ofDays(365);

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "Run on this host; with -service, in a task on this host. Repeatable.")
    private final List<String> hostNames = new ArrayList<>();

    @Option(names = "--all", description = "Run on every host in the state.")
    private boolean all;

    @Option(
            names = "--service",
            paramLabel = "SERVICE",
            description = "Run in the container of one running task of this service.")
    private @Nullable String service;

    @Option(
            names = {"-i", "--stdin"},
            description = "Pass standard input to the command, like docker exec -i.")
    private boolean stdin;

    @Option(
            names = {"-t", "--tty"},
            description =
                    "With -service, open an interactive terminal, like kubectl exec -it. Implies -stdin, and exits with the command's exit code.")
    private boolean tty;

    /** One dash also starts a long flag, so the parser cannot take {@code -it} for two short ones. */
    @Option(
            names = {"--it", "--ti"},
            hidden = true)
    private boolean stdinAndTty;

    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "The command and its arguments, after --.")
    private final List<String> command = new ArrayList<>();

    private int taskExitCode;

    @Override
    public Integer call() throws Exception {
        tty |= stdinAndTty;
        stdin |= tty;
        if (tty && service == null) {
            throw new UserError(
                    "-tty opens a terminal in a task. Run `skep exec -service=SERVICE -tty -- COMMAND`. For a shell on a host, run `skep ssh HOST`.");
        }
        TaskCommand inTask =
                new TaskCommand(skep().context(), options.output().json(), stdin, tty, /* env= */ List.of());
        if (service != null && (all || hostNames.size() > 1)) {
            throw new UserError(
                    "-service runs the command in a single task, so it cannot be combined with -all or more than one -host.");
        }
        boolean selectsHostsInOneWay = all ? hostNames.isEmpty() : !hostNames.isEmpty();
        if (service == null && !selectsHostsInOneWay) {
            throw new UserError("Specify where to run the command: -host=HOST (repeatable), -all or -service=SERVICE.");
        }
        int exitCode = SwarmQuery.run(
                options, (_, access) -> service == null ? runOnHosts(access) : runInTask(access, service, inTask));
        // If input is piped but -stdin is not set, only print a note. skep may be running inside a shell loop such as
        // `while read`, which owns that input, so skep must neither consume the input nor fail.
        if (!stdin && hasPipedInput()) {
            skep().context().err().println("The command did not get skep's standard input. To pass it on, add -stdin.");
        }
        return tty && exitCode == ExitCode.SUCCESS.number() ? taskExitCode : exitCode;
    }

    private boolean hasPipedInput() {
        try {
            return !skep().context().terminal().apply(/* noColor */ true).interactiveInput()
                    && skep().context().in().available() > 0;
        } catch (IOException _) {
            // A closed standard input has nothing to lose.
            return false;
        }
    }

    /**
     * Builds the command for the hosts. With {@code -stdin}, reads all input first, because each host gets a full copy.
     */
    private Command hostCommand() {
        Command plain = Command.mutating(command.toArray(String[]::new)).withTimeout(TIMEOUT);
        try {
            return stdin ? plain.withInput(skep().context().in().readAllBytes()) : plain;
        } catch (IOException e) {
            throw new UserError("Cannot read standard input: " + e.getMessage(), e);
        }
    }

    private SortedSet<Address> selectHosts(HostAccess access) {
        SortedSet<Address> allHosts =
                new TreeSet<>(access.readContext().outputs(Kinds.HOST).keySet());
        if (all) {
            return allHosts;
        }
        return HostLookup.resolve(access.readContext(), hostNames);
    }

    private ExitCode runOnHosts(HostAccess access) throws InterruptedException {
        ExecReporter reporter =
                ExecReporter.of(skep().context(), options.output().json());
        List<ParallelExec.ExecResult> results = new ParallelExec(
                        access, options.planning().parallelism())
                .run(
                        selectHosts(access),
                        hostCommand(),
                        (host, isStderr, line) -> reporter.printHostLine(host.label(), isStderr, line));
        reporter.reportHostResults(results);
        return results.stream().allMatch(ParallelExec.ExecResult::isSuccess) ? ExitCode.SUCCESS : ExitCode.FAILED;
    }

    private ExitCode runInTask(HostAccess access, String serviceName, TaskCommand inTask)
            throws RemoteException, InterruptedException {
        SelectedTask target = SelectedTask.candidates(
                        access, serviceName, hostNames.stream().findFirst())
                .getFirst();
        taskExitCode = inTask.run(target, command);
        return taskExitCode == 0 || tty ? ExitCode.SUCCESS : ExitCode.FAILED;
    }
}
