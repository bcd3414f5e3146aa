package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Tests the swarm ports from every host to every other host concurrently. Takes about five seconds, or about half a
 * minute if a port is blocked.
 */
public final class PortProbe {

    private final List<ProbeEndpoint> endpoints;
    private final List<SwarmPort> ports;
    private final String token;
    private final Map<String, Set<String>> receiverOutput = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> senderOutput = new ConcurrentHashMap<>();

    private PortProbe(List<ProbeEndpoint> endpoints, List<SwarmPort> ports, String token) {
        this.endpoints = List.copyOf(endpoints);
        this.ports = List.copyOf(ports);
        this.token = token;
    }

    /**
     * Returns a result for every ordered pair of hosts and every port that the source must reach on the target.
     *
     * @param token a value unique to this run that identifies its packets
     */
    public static List<PortProbeResult> probeAll(List<ProbeEndpoint> endpoints, List<SwarmPort> ports, String token)
            throws InterruptedException {
        List<PortProbeResult> results = new PortProbe(endpoints, ports, token).probe();
        if (results.stream().noneMatch(PortProbe::isBlocked)) {
            return results;
        }
        // A heavily loaded host can miss packets, so report a port as blocked only if a second probe agrees.
        List<PortProbeResult> retried = new PortProbe(endpoints, ports, token).probe();
        List<PortProbeResult> conclusive = new ArrayList<>();
        for (int index = 0; index < results.size(); index++) {
            conclusive.add(isBlocked(results.get(index)) ? retried.get(index) : results.get(index));
        }
        return conclusive;
    }

    private static boolean isBlocked(PortProbeResult result) {
        return result.state() == PortProbeResult.PortState.BLOCKED;
    }

    private List<PortProbeResult> probe() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (ProbeEndpoint endpoint : endpoints) {
            List<String> portNumbers = ports.stream()
                    .map(port -> Integer.toString(port.number()))
                    .distinct()
                    .toList();
            int udpPortCount = (int)
                    ports.stream().filter(port -> port.protocol().equals("udp")).count();
            threads.add(startCommand(
                    endpoint,
                    PortScripts.receiver(token, udpPortCount * (endpoints.size() - 1), portNumbers),
                    receiverOutput));
            List<String> targets = endpoints.stream()
                    .filter(other -> !other.equals(endpoint))
                    .flatMap(other -> ports.stream()
                            .filter(port -> other.manager() || !port.managersOnly())
                            .map(port -> probeTarget(other, port)))
                    .toList();
            if (!targets.isEmpty()) {
                threads.add(startCommand(endpoint, PortScripts.sender(token, endpoint.name(), targets), senderOutput));
            }
        }
        for (Thread thread : threads) {
            thread.join();
        }
        List<PortProbeResult> results = new ArrayList<>();
        for (ProbeEndpoint from : endpoints) {
            for (ProbeEndpoint to : endpoints) {
                for (SwarmPort port : ports) {
                    if (!from.equals(to) && (to.manager() || !port.managersOnly())) {
                        results.add(new PortProbeResult(from.name(), to.name(), port, portState(from, to, port)));
                    }
                }
            }
        }
        return results;
    }

    private Thread startCommand(ProbeEndpoint endpoint, Command command, Map<String, Set<String>> lines) {
        ReadOnlyConnection host = endpoint.connection();
        return Thread.ofVirtual().name("probe " + endpoint.name()).start(() -> {
            try {
                lines.put(endpoint.name(), host.query(command).stdout().lines().collect(Collectors.toSet()));
            } catch (RemoteException e) {
                // Without output, the results for this host are reported as unknown.
                lines.put(endpoint.name(), Set.of());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private PortProbeResult.PortState portState(ProbeEndpoint from, ProbeEndpoint to, SwarmPort port) {
        Set<String> received = receiverOutput.getOrDefault(to.name(), Set.of());
        boolean connected = senderOutput.getOrDefault(from.name(), Set.of()).contains("open " + probeTarget(to, port));
        boolean arrived = port.protocol().equals("tcp")
                ? from.localAddresses().stream()
                        .anyMatch(sourceAddress -> received.contains("tcp " + port.number() + " " + sourceAddress))
                : received.contains("udp " + port.number() + " " + from.name());
        if (arrived || connected) {
            return PortProbeResult.PortState.OPEN;
        }
        boolean senderStarted = senderOutput.getOrDefault(from.name(), Set.of()).contains("knocking");
        boolean conclusive =
                port.protocol().equals("udp") || received.stream().noneMatch(line -> isUnknownSource(line, port));
        return senderStarted && conclusive && received.contains("watching")
                ? PortProbeResult.PortState.BLOCKED
                : PortProbeResult.PortState.UNKNOWN;
    }

    /**
     * Returns whether a line of receiver output shows a connection from an address that belongs to no endpoint. The
     * connection may come from a host behind NAT.
     */
    private boolean isUnknownSource(String line, SwarmPort port) {
        String prefix = "tcp " + port.number() + " ";
        return line.startsWith(prefix)
                && endpoints.stream()
                        .noneMatch(endpoint -> endpoint.localAddresses().contains(line.substring(prefix.length())));
    }

    private static String probeTarget(ProbeEndpoint to, SwarmPort port) {
        return port.protocol() + "/" + to.address() + "/" + port.number();
    }
}
