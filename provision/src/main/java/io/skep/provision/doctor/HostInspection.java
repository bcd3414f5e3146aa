package io.skep.provision.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The data that {@link HostInspector} collected from a host. Values that the host did not report are empty or negative.
 *
 * @param clockSkew how far the host's clock is ahead of the local clock, beyond what the command's round trip can explain
 * @param freeKilobytes the free space in the engine's data root
 * @param engineVersion the version of the running engine; empty if none is running
 * @param swarmState the engine's local swarm state, one of {@code inactive pending active error locked}
 * @param swarmError the swarm error that the engine reports, if any
 * @param advertiseAddress the address that the node advertises; empty if the host is not a swarm node
 * @param mtu the MTU of the interface with the advertised address, or else the one with the default route
 * @param missingModules the kernel modules that a swarm needs and the host does not have
 * @param unresolvedRegistries the registries that the host needs and whose names it cannot resolve
 * @param routes the networks that the host has routes to, such as {@code 10.0.0.0/24}
 * @param addresses the host's own addresses, without prefix lengths
 * @param disk the file system that holds, or will hold, the data root
 * @param appArmorUnused whether the kernel has AppArmor, but the running engine does not confine containers with it
 */
public record HostInspection(
        Duration clockSkew,
        long freeKilobytes,
        String kernel,
        String engineVersion,
        String swarmState,
        String swarmError,
        String advertiseAddress,
        int mtu,
        List<String> missingModules,
        List<String> unresolvedRegistries,
        List<String> routes,
        List<String> addresses,
        EngineDisk disk,
        boolean appArmorUnused) {

    /** Parses the output of {@link HostInspector#COMMAND}. */
    static HostInspection parse(String output, Duration clockSkew) {
        TreeMap<String, List<String>> lines = new TreeMap<>();
        output.lines().forEach(line -> {
            String[] fields = line.strip().split(" ", 2);
            lines.computeIfAbsent(fields[0], _ -> new ArrayList<>()).add(fields.length == 2 ? fields[1] : "");
        });
        String[] swarmState = firstValue(lines, "swarm").split(" ", 2);
        return new HostInspection(
                clockSkew,
                parseNumber(firstValue(lines, "disk"), -1),
                firstValue(lines, "kernel"),
                firstValue(lines, "engine"),
                swarmState[0],
                swarmState.length == 2 ? swarmState[1] : "",
                firstValue(lines, "node"),
                (int) parseNumber(firstValue(lines, "mtu"), -1),
                lines.getOrDefault("missing", List.of()),
                lines.getOrDefault("unresolved", List.of()).stream().sorted().toList(),
                lines.getOrDefault("route", List.of()).stream()
                        .map(route -> route.split(" ", 2)[0])
                        .filter(route -> route.contains("/"))
                        .toList(),
                lines.getOrDefault("address", List.of()).stream()
                        .map(address -> address.replaceFirst("/.*", ""))
                        .toList(),
                new EngineDisk(
                        firstValue(lines, "type"),
                        parseNumber(firstValue(lines, "inodes"), -1),
                        parseNumber(firstValue(lines, "all_inodes"), 0),
                        firstValue(lines, "images"),
                        parseNumber(firstValue(lines, "images_disk"), -1)),
                firstValue(lines, "apparmor").equals("unused"));
    }

    private static String firstValue(Map<String, List<String>> lines, String key) {
        return lines.getOrDefault(key, List.of("")).getFirst();
    }

    private static long parseNumber(String text, long fallback) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : fallback;
    }

    /**
     * The file system that holds, or will hold, an engine's data root.
     *
     * @param type the kernel's name for the type, such as {@code ext4}, {@code xfs} or {@code nfs4}, or {@code xfs
     *     ftype=0}; empty if it is unknown or an engine already runs on it
     * @param freeInodes the number of free inodes; negative if unknown
     * @param totalInodes the total number of inodes; 0 if the file system allocates them dynamically
     * @param imageDirectory containerd's directory, if it holds the images on another file system; otherwise empty
     * @param imageFreeKilobytes the free space in {@code imageDirectory}; negative if unknown
     */
    public record EngineDisk(
            String type, long freeInodes, long totalInodes, String imageDirectory, long imageFreeKilobytes) {}
}
