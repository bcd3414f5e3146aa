package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests the swarm ports from every host to every other host concurrently. Senders repeat their probes until
 * the receivers exit, which they do at once if everything has arrived. A blocked port takes about half a minute.
 */
public final class PortProbe {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(150);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    private final List<ProbeEndpoint> endpoints;
    private final List<SwarmPort> ports;
    private final String token;
    private final CountDownLatch receiving;
    private final Map<String, Set<String>> receiverOutput = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> senderOutput = new ConcurrentHashMap<>();

    private PortProbe(List<ProbeEndpoint> endpoints, List<SwarmPort> ports, String token) {
        this.endpoints = List.copyOf(endpoints);
        this.ports = List.copyOf(ports);
        this.token = token;
        this.receiving = new CountDownLatch(endpoints.size());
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
            threads.add(Thread.ofVirtual().name("receive " + endpoint.name()).start(() -> receive(endpoint)));
            threads.add(Thread.ofVirtual().name("probe " + endpoint.name()).start(() -> send(endpoint)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        List<PortProbeResult> results = new ArrayList<>();
        for (ProbeEndpoint from : endpoints) {
            for (ProbeEndpoint to : endpoints) {
                for (SwarmPort port : portsBetween(from, to)) {
                    results.add(new PortProbeResult(from.name(), to.name(), port, portState(from, to, port)));
                }
            }
        }
        return results;
    }

    private void receive(ProbeEndpoint to) {
        List<String> connections = new ArrayList<>();
        int datagrams = 0;
        for (ProbeEndpoint from : endpoints) {
            for (SwarmPort port : portsBetween(from, to)) {
                if (port.protocol().equals("tcp")) {
                    connections.add(port.number() + "/" + String.join(",", from.localAddresses()));
                } else {
                    datagrams++;
                }
            }
        }
        List<String> numbers = ports.stream()
                .map(port -> Integer.toString(port.number()))
                .distinct()
                .toList();
        // Addresses that the receiver has too, such as those of Docker's bridges, are not a sender's.
        List<String> admitted = endpoints.stream()
                .filter(_ -> to.admitsSenders())
                .flatMap(from -> Stream.concat(Stream.of(from.address()), from.localAddresses().stream()))
                .filter(address -> !to.localAddresses().contains(address))
                .distinct()
                .toList();
        try {
            receiverOutput.put(
                    to.name(), query(to, PortScripts.receiver(token, datagrams, connections, numbers, admitted)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            receiving.countDown();
        }
    }

    /** Probes every host once, and then those whose receivers are still waiting, which may have started late. */
    private void send(ProbeEndpoint from) {
        Set<String> lines = new HashSet<>();
        List<String> targets = targets(from, endpoints.stream());
        try {
            for (long pause = FIRST_PAUSE.toMillis();
                    !targets.isEmpty();
                    pause = Math.min(pause * 2, LONGEST_PAUSE.toMillis())) {
                Set<String> round = query(from, PortScripts.sender(token, from.name(), targets));
                lines.addAll(round);
                if (!round.contains("knocking")) {
                    // A receiver may have missed the earlier rounds, so silence proves nothing.
                    lines.remove("knocking");
                    break;
                }
                if (receiving.await(pause, TimeUnit.MILLISECONDS)) {
                    break;
                }
                targets = targets(from, endpoints.stream().filter(to -> !receiverOutput.containsKey(to.name())));
            }
            senderOutput.put(from.name(), lines);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<String> targets(ProbeEndpoint from, Stream<ProbeEndpoint> receivers) {
        return receivers
                .flatMap(to -> portsBetween(from, to).stream().map(port -> probeTarget(to, port)))
                .toList();
    }

    private List<SwarmPort> portsBetween(ProbeEndpoint from, ProbeEndpoint to) {
        return ports.stream()
                .filter(port -> !from.equals(to) && (to.manager() || !port.managersOnly()))
                .toList();
    }

    private static Set<String> query(ProbeEndpoint endpoint, Command command) throws InterruptedException {
        try {
            return endpoint.connection().query(command).stdout().lines().collect(Collectors.toSet());
        } catch (RemoteException e) {
            // Without output, the results for this host are reported as unknown.
            return Set.of();
        }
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
