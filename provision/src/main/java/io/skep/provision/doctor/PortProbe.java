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

    private final List<ProbeEndpoint> ends;
    private final List<SwarmPort> ports;
    private final String token;
    private final Map<String, Set<String>> came = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> opened = new ConcurrentHashMap<>();

    private PortProbe(List<ProbeEndpoint> ends, List<SwarmPort> ports, String token) {
        this.ends = List.copyOf(ends);
        this.ports = List.copyOf(ports);
        this.token = token;
    }

    /**
     * Returns a result for every ordered pair of hosts and every port that the source must reach on the target.
     *
     * @param token a value unique to this run that identifies its packets
     */
    public static List<Wire> between(List<ProbeEndpoint> ends, List<SwarmPort> ports, String token) throws InterruptedException {
        List<Wire> wires = new PortProbe(ends, ports, token).probe();
        if (wires.stream().noneMatch(PortProbe::blocked)) {
            return wires;
        }
        // A heavily loaded host can miss packets, so report a port as blocked only if a second probe agrees.
        List<Wire> again = new PortProbe(ends, ports, token).probe();
        List<Wire> certain = new ArrayList<>();
        for (int index = 0; index < wires.size(); index++) {
            certain.add(blocked(wires.get(index)) ? again.get(index) : wires.get(index));
        }
        return certain;
    }

    private static boolean blocked(Wire wire) {
        return wire.state() == Wire.State.BLOCKED;
    }

    private List<Wire> probe() throws InterruptedException {
        List<Thread> all = new ArrayList<>();
        for (ProbeEndpoint end : ends) {
            List<String> numbers = ports.stream()
                    .map(port -> Integer.toString(port.number()))
                    .distinct()
                    .toList();
            int udp = (int)
                    ports.stream().filter(port -> port.protocol().equals("udp")).count();
            all.add(start(end, PortScripts.watch(token, udp * (ends.size() - 1), numbers), came));
            List<String> targets = ends.stream()
                    .filter(other -> !other.equals(end))
                    .flatMap(other -> ports.stream()
                            .filter(port -> other.manager() || !port.managers())
                            .map(port -> target(other, port)))
                    .toList();
            if (!targets.isEmpty()) {
                all.add(start(end, PortScripts.knock(token, end.name(), targets), opened));
            }
        }
        for (Thread each : all) {
            each.join();
        }
        List<Wire> wires = new ArrayList<>();
        for (ProbeEndpoint from : ends) {
            for (ProbeEndpoint to : ends) {
                for (SwarmPort port : ports) {
                    if (!from.equals(to) && (to.manager() || !port.managers())) {
                        wires.add(new Wire(from.name(), to.name(), port, state(from, to, port)));
                    }
                }
            }
        }
        return wires;
    }

    private Thread start(ProbeEndpoint end, Command command, Map<String, Set<String>> lines) {
        ReadOnlyConnection host = end.looking();
        return Thread.ofVirtual().name("probe " + end.name()).start(() -> {
            try {
                lines.put(end.name(), host.look(command).out().lines().collect(Collectors.toSet()));
            } catch (RemoteException unreached) {
                // Without output, the results for this host are reported as unknown.
                lines.put(end.name(), Set.of());
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private Wire.State state(ProbeEndpoint from, ProbeEndpoint to, SwarmPort port) {
        Set<String> seen = came.getOrDefault(to.name(), Set.of());
        boolean connected = opened.getOrDefault(from.name(), Set.of()).contains("open " + target(to, port));
        boolean arrived = port.protocol().equals("tcp")
                ? from.own().stream().anyMatch(own -> seen.contains("tcp " + port.number() + " " + own))
                : seen.contains("udp " + port.number() + " " + from.name());
        if (arrived || connected) {
            return Wire.State.OPEN;
        }
        boolean knocked = opened.getOrDefault(from.name(), Set.of()).contains("knocking");
        boolean certain = port.protocol().equals("udp") || seen.stream().noneMatch(line -> stranger(line, port));
        return knocked && certain && seen.contains("watching") ? Wire.State.BLOCKED : Wire.State.UNKNOWN;
    }

    /** Returns whether a connection came from an unknown address, which may belong to one of the hosts behind NAT. */
    private boolean stranger(String line, SwarmPort port) {
        String head = "tcp " + port.number() + " ";
        return line.startsWith(head)
                && ends.stream().noneMatch(end -> end.own().contains(line.substring(head.length())));
    }

    private static String target(ProbeEndpoint to, SwarmPort port) {
        return port.protocol() + "/" + to.address() + "/" + port.number();
    }
}
