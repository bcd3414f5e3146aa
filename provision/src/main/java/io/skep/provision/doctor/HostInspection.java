package io.skep.provision.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The data that {@link HostInspector} collected from a host. Values that the host did not report are empty or negative.
 *
 * @param skew how far the host's clock is ahead of the local clock, beyond what the command's round trip can explain
 * @param freeKilobytes the free space in the engine's data root
 * @param engine the version of the running engine; empty if none is running
 * @param swarm the engine's local swarm state, one of {@code inactive pending active error locked}
 * @param trouble the swarm error that the engine reports, if any
 * @param node the address that the node advertises; empty if the host is not a swarm node
 * @param mtu the MTU of the interface with the default route
 * @param missing the kernel modules that a swarm needs and the host does not have
 * @param resolves whether the host can resolve the default registry's name
 * @param routes the networks that the host has routes to, such as {@code 10.0.0.0/24}
 * @param addresses the host's own addresses, without prefix lengths
 * @param disk the file system that holds, or will hold, the data root
 */
public record HostInspection(
        Duration skew,
        long freeKilobytes,
        String kernel,
        String engine,
        String swarm,
        String trouble,
        String node,
        int mtu,
        List<String> missing,
        boolean resolves,
        List<String> routes,
        List<String> addresses,
        EngineDisk disk) {

    /** Creates an inspection without file system details. */
    public HostInspection(
            Duration skew,
            long freeKilobytes,
            String kernel,
            String engine,
            String swarm,
            String trouble,
            String node,
            int mtu,
            List<String> missing,
            boolean resolves,
            List<String> routes,
            List<String> addresses) {
        this(
                skew,
                freeKilobytes,
                kernel,
                engine,
                swarm,
                trouble,
                node,
                mtu,
                missing,
                resolves,
                routes,
                addresses,
                EngineDisk.UNKNOWN);
    }

    /** Parses the output of {@link HostInspector#COMMAND}. */
    static HostInspection parse(String printed, Duration skew) {
        TreeMap<String, List<String>> lines = new TreeMap<>();
        printed.lines().forEach(line -> {
            String[] words = line.strip().split(" ", 2);
            lines.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(words.length == 2 ? words[1] : "");
        });
        String[] swarm = first(lines, "swarm").split(" ", 2);
        return new HostInspection(
                skew,
                number(first(lines, "disk"), -1),
                first(lines, "kernel"),
                first(lines, "engine"),
                swarm[0],
                swarm.length == 2 ? swarm[1] : "",
                first(lines, "node"),
                (int) number(first(lines, "mtu"), -1),
                lines.getOrDefault("missing", List.of()),
                !first(lines, "names").equals("no"),
                lines.getOrDefault("route", List.of()).stream()
                        .map(route -> route.split(" ", 2)[0])
                        .filter(route -> route.contains("/"))
                        .toList(),
                lines.getOrDefault("address", List.of()).stream()
                        .map(address -> address.replaceFirst("/.*", ""))
                        .toList(),
                new EngineDisk(
                        first(lines, "type"),
                        number(first(lines, "inodes"), -1),
                        number(first(lines, "all_inodes"), 0)));
    }

    private static String first(Map<String, List<String>> lines, String key) {
        return lines.getOrDefault(key, List.of("")).getFirst();
    }

    private static long number(String text, long otherwise) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : otherwise;
    }
}
