package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;
import static io.skep.plans.warning.ProgressWarnings.NETWORK_PROBLEM;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.Backoff;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.spec.ServiceSpec.Port;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks that a converged service is reachable over the network. If the kernel has no ip_vs module, the engine reports
 * tasks as running even though neither virtual IPs nor the routing mesh work.
 */
final class ConnectivityCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private ConnectivityCheck() {}

    /**
     * Fails if the routing mesh cannot serve a published port, and warns if a port, name or virtual IP does not
     * respond.
     */
    static void check(ApplyContext context, Address service, ServiceSpec spec, RolloutSnapshot snapshot)
            throws RemoteException, InterruptedException {
        if (snapshot.runningTasks().isEmpty()) {
            return;
        }
        String name = ObjectNames.dockerName(service);
        List<Port> ingressPorts = spec.ingressPorts();
        if (!ingressPorts.isEmpty()) {
            checkRoutingMesh(context, name, ingressPorts);
        }
        SortedSet<Address> hosts = hostsOf(context, snapshot);
        // The host's network and the default bridge have no virtual IPs or names.
        boolean hasOverlay = spec.plainNetworks().require().stream()
                .anyMatch(network -> !NetworkType.isPredefined(Address.parseReference(Kinds.NETWORK, network)));
        if (spec.hasVirtualIp() && hasOverlay) {
            warnIfVirtualIpUnsupported(context, name, hosts);
        }
        if (hasOverlay) {
            DnsProbe.check(context, name, snapshot);
        }
        for (Port port : spec.ports()) {
            if (port.isHostMode()) {
                boolean isShadowed = spec.ports().stream()
                        .anyMatch(other -> other.sharesHostTargetWith(port) && Port.ORDER.compare(other, port) > 0);
                String advice = isShadowed
                        ? "Docker Engine publishes only one host-mode port for the target "
                                + port.target().get()
                        : listenAdvice(port);
                for (Address host : hosts) {
                    warnIfPortUnreachable(context, name, host, port, advice);
                }
            }
        }
    }

    private static void checkRoutingMesh(ApplyContext context, String name, List<Port> ports)
            throws RemoteException, InterruptedException {
        if (!(Managers.find(context) instanceof Managers.SearchResult.Reached reached)) {
            return;
        }
        Address host = reached.host();
        if (!hasIpvs(context, host)) {
            throw new RemoteException(
                    "Service " + name + " publishes port " + formatPublishedPort(ports.getFirst())
                            + " through the routing mesh, but the kernel of " + host.label()
                            + " has no ip_vs. The tasks are running but unreachable."
                            + " Set mode = \"host\" in the port block, or load the ip_vs module",
                    /* retryable= */ false);
        }
        for (Port port : ports) {
            warnIfPortUnreachable(context, name, host, port, listenAdvice(port));
        }
    }

    private static void warnIfVirtualIpUnsupported(ApplyContext context, String name, SortedSet<Address> hosts)
            throws InterruptedException {
        for (Address host : hosts) {
            try {
                if (!hasIpvs(context, host)) {
                    context.warnNow(
                            NETWORK_PROBLEM,
                            "service " + name + " has a virtual IP on its network, but the kernel of "
                                    + host.label()
                                    + " has no ip_vs. The service name resolves, but connections fail."
                                    + " Set endpoint_mode = \"dnsrr\", or load the ip_vs module");
                    return;
                }
            } catch (RemoteException e) {
                context.warnNow(
                        CHECK_SKIPPED,
                        "could not check whether " + host.label() + " has ip_vs: " + FailureMessage.of(e));
            }
        }
    }

    private static void warnIfPortUnreachable(ApplyContext context, String name, Address host, Port port, String advice)
            throws InterruptedException {
        Optional<String> address = NodeOutputs.stored(context, host.node()).address();
        Optional<Long> published = port.published().require();
        if (address.isEmpty() || published.isEmpty() || !port.protocol().get().equals("tcp")) {
            return;
        }
        Backoff backoff = context.backoff(TIMEOUT, POLL_INTERVAL);
        try {
            while (!connects(context.connectReadOnly(host), address.get(), published.get())) {
                if (!backoff.awaitNext()) {
                    context.warnNow(
                            NETWORK_PROBLEM,
                            "service " + name + " converged, but port " + formatPublishedPort(port)
                                    + " does not respond on " + host.label()
                                    + ". " + advice);
                    return;
                }
            }
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "could not check port " + formatPublishedPort(port) + " on " + host.label() + ": "
                            + FailureMessage.of(e));
        }
    }

    private static String listenAdvice(Port port) {
        return "Check that the application listens on port " + port.target().get();
    }

    private static boolean connects(ReadOnlyConnection host, String address, long port)
            throws RemoteException, InterruptedException {
        CommandResult result = host.query(tcpProbeCommand(address, port));
        return (lacksBash(result) ? host.query(netcatCommand(address, port)) : result).isSuccess();
    }

    /** Returns whether a probe failed because the host has no Bash, as a system with BusyBox may not. */
    static boolean lacksBash(CommandResult result) {
        return result.exitCode() == 127 && result.stderr().contains("bash");
    }

    /** Returns the TCP probe for a host without Bash. It avoids {@code -z}, which BusyBox's {@code nc} may lack. */
    static Command netcatCommand(String address, long port) {
        return Command.readOnly("nc", "-w", "3", address, Long.toString(port), "-e", "true");
    }

    /** Returns a command that opens a TCP connection and closes it. */
    static Command tcpProbeCommand(String address, long port) {
        return Command.readOnly("timeout", "3", "bash", "-c", "exec 3<>/dev/tcp/" + address + "/" + port);
    }

    /**
     * Returns a command that succeeds if the kernel has ip_vs, or can load it. An engine loads it only once it has heard of the
     * service, and a slow node without a task may not have by the time that the service has converged.
     */
    static Command ipvsCheckCommand() {
        return Command.readOnly("test", "-e", "/proc/net/ip_vs")
                .or(Command.readOnly("test", "-d", "/sys/module/ip_vs"))
                .or(Command.readOnly("modprobe", "-n", "-q", "ip_vs"));
    }

    private static boolean hasIpvs(ApplyContext context, Address host) throws RemoteException, InterruptedException {
        return context.connectReadOnly(host).query(ipvsCheckCommand()).isSuccess();
    }

    private static SortedSet<Address> hostsOf(ApplyContext context, RolloutSnapshot snapshot) {
        TreeSet<Address> hosts = new TreeSet<>();
        snapshot.runningTasks()
                .forEach(task -> NodeOutputs.answeringNodeWithId(context, task.nodeId())
                        .ifPresent(node -> hosts.add(node.host())));
        return hosts;
    }

    private static String formatPublishedPort(Port port) {
        return port.published().require().map(String::valueOf).orElse("(any)");
    }
}
