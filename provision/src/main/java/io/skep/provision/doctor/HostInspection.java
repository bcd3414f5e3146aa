package io.skep.provision.doctor;

import io.skep.provision.facts.KeyedLines;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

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
        KeyedLines lines = KeyedLines.of(output.lines().map(String::strip));
        String[] swarmState = lines.first("swarm").orElse("").split(" ", 2);
        return new HostInspection(
                clockSkew,
                number(lines, "disk").orElse(-1L),
                lines.first("kernel").orElse(""),
                lines.first("engine").orElse(""),
                swarmState[0],
                swarmState.length == 2 ? swarmState[1] : "",
                lines.first("node").orElse(""),
                number(lines, "mtu").orElse(-1L).intValue(),
                lines.all("missing"),
                lines.all("unresolved").stream().sorted().toList(),
                lines.all("route").stream()
                        .map(route -> route.split(" ", 2)[0])
                        .filter(route -> route.contains("/"))
                        .toList(),
                lines.all("address").stream()
                        .map(address -> address.replaceFirst("/.*", ""))
                        .toList(),
                new EngineDisk(
                        lines.first("type").orElse(""),
                        number(lines, "inodes").orElse(-1L),
                        number(lines, "all_inodes").orElse(0L),
                        lines.first("images").orElse(""),
                        number(lines, "images_disk").orElse(-1L)),
                lines.first("apparmor").orElse("").equals("unused"));
    }

    private static Optional<Long> number(KeyedLines lines, String key) {
        return lines.first(key).filter(text -> text.matches("\\d{1,18}")).map(Long::valueOf);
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
