package io.skep.cli.command.connect;

import io.skep.cli.access.SelectedTask;
import io.skep.cli.forward.ForwardedPort;
import io.skep.cli.forward.PortForwarder;
import io.skep.cli.forward.ServiceDialer;
import io.skep.cli.operation.SwarmQuery;
import io.skep.cli.report.LinePrinter;
import io.skep.cli.report.Signals;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Forwards local ports to a service's task until it is interrupted. Takes no lock and changes nothing. */
@Command(
        name = "forward",
        description = {
            "Forward local ports to a service, through SSH.",
            "Like kubectl port-forward. The service needs no published port. If its task is replaced, new connections go to another. Runs until you press Ctrl-C."
        },
        footer = {"  skep forward db 5432", "  skep forward web 8080:80 :9090"})
@UsesFlags({})
public final class ForwardCommand extends TopologyCommand {
    @Parameters(index = "0", paramLabel = "SERVICE", description = "Service name, Compose name or resource address.")
    private String service = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "[LOCAL:]REMOTE",
            description = "The local port, and the container's TCP port. :REMOTE picks a free local port.")
    private final List<String> ports = new ArrayList<>();

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            split = ",",
            defaultValue = "localhost",
            description = "Listen on these IP addresses of this machine. Default: localhost.")
    private List<String> addresses = new ArrayList<>();

    @Option(names = "--host", paramLabel = "HOST", description = "Use only a task on this host.")
    private @Nullable String host;

    @Override
    public Integer call() throws Exception {
        List<ForwardedPort> forwarded = ports.stream().map(ForwardedPort::parse).toList();
        List<InetAddress> local = PortForwarder.parseAddresses(addresses);
        return SwarmQuery.run(options, (session, access) -> forward(dialer(session, access), local, forwarded));
    }

    private ServiceDialer dialer(CommandSession session, HostAccess initial) {
        session.startWatching();
        return new ServiceDialer(
                () -> readCandidates(session, initial), skep().context().clock(), this::printTask);
    }

    /** Reads the state again, because the task may have moved to a host that did not exist at the start. */
    private List<SelectedTask> readCandidates(CommandSession session, HostAccess initial)
            throws RemoteException, InterruptedException {
        HostAccess access = session.store()
                .load()
                .map(state -> HostAccess.of(initial.context(), state))
                .orElse(initial);
        String withoutKubectlPrefix = service.replaceFirst("^(svc|service)/", "");
        return SelectedTask.candidates(access, withoutKubectlPrefix, Optional.ofNullable(host));
    }

    private ExitCode forward(ServiceDialer dialer, List<InetAddress> local, List<ForwardedPort> forwarded)
            throws RemoteException, InterruptedException {
        // A wrong name or an unreachable host fails the command, and not only its first client.
        dialer.select().connect();
        CountDownLatch stopped = new CountDownLatch(1);
        try (PortForwarder forwarder = new PortForwarder(dialer, this::printRemark);
                Signals _ = Signals.install(stopped::countDown)) {
            List<PortForwarder.BoundPort> bound = new ArrayList<>();
            forwarded.forEach(port -> bound.addAll(forwarder.listen(local, port)));
            bound.forEach(this::printListening);
            stopped.await();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot stop listening", e);
        }
        return ExitCode.SUCCESS;
    }

    private void printListening(PortForwarder.BoundPort port) {
        printer()
                .print(
                        out(),
                        "Forwarding from " + port.endpoint() + " -> " + port.remote(),
                        LinePrinter.event("forwarding")
                                .with("address", port.host())
                                .with("local_port", port.local())
                                .with("remote_port", port.remote()));
    }

    private void printTask(SelectedTask task) {
        printRemark("Connections go to " + task.location() + ".");
    }
}
