package io.skep.cli.command.connect;

import io.skep.cli.operation.HostSelection;
import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.task.ContainerCommand;
import io.skep.swarm.task.TaskFilter;
import io.skep.swarm.task.TaskInfo;
import io.skep.swarm.task.TaskListing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command on hosts over SSH, or in the container of one task of a service. */
@picocli.CommandLine.Command(
        name = "exec",
        description = {
            "Run a command on hosts, or in a service's container.",
            "On hosts it runs as root, on several at once, without a shell: use -- sh -c '...' for one. Exits with 1 if it fails anywhere or a host is unreachable."
        },
        footer = {"  skep exec -all -- uptime", "  skep exec -service=web -- cat /etc/hostname"})
public final class ExecCommand implements Callable<Integer> {
    /** Until the user breaks it off. */
    private static final Duration LIMIT = Duration.ofDays(365);

    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "Run on this host; with -service, in a task on this host. Repeatable.")
    private final List<String> named = new ArrayList<>();

    @Option(names = "--all", description = "Run on every host in the state.")
    private boolean all;

    @Option(
            names = "--service",
            paramLabel = "SERVICE",
            description = "Run in the container of one running task of this service.")
    private @Nullable String service;

    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "The command and its arguments, after --.")
    private final List<String> words = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        if (service != null && (all || named.size() > 1)) {
            throw new UserError("-service runs the command in one task: give no -all, and at most one -host.");
        }
        if (service == null && all == !named.isEmpty()) {
            throw new UserError(
                    "Where is it to run? Give -host=HOST, several times if need be, or -all, or -service=SERVICE.");
        }
        return SwarmQuery.doing(
                options, (work, reach) -> service == null ? onHosts(work, reach) : inTask(work, reach, service));
    }

    private SortedSet<Address> hosts(HostAccess reach) {
        SortedSet<Address> known = new TreeSet<>(reach.window().outputs("host").keySet());
        if (all) {
            return known;
        }
        return HostSelection.of(reach.window(), named);
    }

    private ExitCode onHosts(CommandSession work, HostAccess reach) throws InterruptedException {
        ExecReporter report = ExecReporter.of(work, options.shown());
        List<ParallelExec.Ending> endings = new ParallelExec(reach, options.planning().parallelism())
                .run(
                        hosts(reach),
                        Command.changing(words.toArray(String[]::new)).within(LIMIT),
                        (host, err, line) -> report.line(host.label(), err, line));
        report.ended(endings);
        return endings.stream().allMatch(ParallelExec.Ending::ok) ? ExitCode.SUCCESS : ExitCode.FAILED;
    }

    private ExitCode inTask(CommandSession work, HostAccess reach, String typed) throws RemoteException, InterruptedException {
        TaskInfo task = task(reach, typed);
        Address host = task.host()
                .orElseThrow(() -> new UserError(task.name() + " runs on " + task.node()
                        + ", which skep did not bring into the swarm and cannot reach."));
        EngineApi engine = HostEngines.act(reach.connect(host), host);
        ExecReporter report = ExecReporter.of(work, options.shown());
        report.where(task.name() + " on " + host.label());
        int exit = new ContainerCommand(task.container(), words)
                .run(engine, (channel, line) -> report.plain(host.label(), channel != Channel.OUT, line));
        report.ended(task.name() + " on " + host.label(), exit);
        return exit == 0 ? ExitCode.SUCCESS : ExitCode.FAILED;
    }

    /** The first running task of the service, on the host where one is named. */
    private TaskInfo task(HostAccess reach, String typed) throws RemoteException, InterruptedException {
        TaskListing survey = TaskListing.of(reach.window())
                .orElseThrow(() -> new UserError("There is no swarm, and so there are no tasks."));
        String name = TaskFilter.service(survey.services(), typed)
                .orElseThrow(() -> new UserError(
                        "There is no service " + typed + ". Services: " + String.join(", ", survey.services()) + "."));
        SortedSet<Address> on = named.isEmpty() ? new TreeSet<>() : hosts(reach);
        return new TaskFilter(new TreeSet<>(List.of(name)), on)
                .among(survey.tasks()).stream()
                        .filter(TaskInfo::running)
                        .filter(task -> !task.container().isEmpty())
                        .findFirst()
                        .orElseThrow(() -> new UserError("No task of " + name + " runs"
                                + (on.isEmpty() ? "" : " on " + on.first().label()) + ". To see why, type: skep ps "
                                + name));
    }
}
