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

/** Tries the ports that nodes need, from every host to every other, all at once. Takes about five seconds, or half a minute where something is blocked. */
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
     * Every pair with every port that the one needs of the other.
     *
     * @param token a word of this run, by which what it sends is known
     */
    public static List<Wire> between(List<ProbeEndpoint> ends, List<SwarmPort> ports, String token) throws InterruptedException {
        List<Wire> wires = new PortProbe(ends, ports, token).probe();
        if (wires.stream().noneMatch(PortProbe::blocked)) {
            return wires;
        }
        // Hosts that are very busy miss what came: blocked is what is so twice.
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
                // Nothing is known of it then, which is what its wires say.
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

    /** Whether somebody came whom nobody knows: it may be one of the hosts, whose address was translated on the way. */
    private boolean stranger(String line, SwarmPort port) {
        String head = "tcp " + port.number() + " ";
        return line.startsWith(head)
                && ends.stream().noneMatch(end -> end.own().contains(line.substring(head.length())));
    }

    private static String target(ProbeEndpoint to, SwarmPort port) {
        return port.protocol() + "/" + to.address() + "/" + port.number();
    }
}
