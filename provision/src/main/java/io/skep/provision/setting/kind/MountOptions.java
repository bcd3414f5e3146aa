package io.skep.provision.setting.kind;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares lists of mount options, as a block, fstab and the kernel write them. */
final class MountOptions {

    /** What systemd makes of {@code bg}. Otherwise it gives up on a server after 90 seconds, and the engine stays down. */
    static final String PATIENCE = ",x-systemd.mount-timeout=infinity,retry=10000";

    private static final Map<String, String> OPPOSITES = Map.of(
            "ro",
            "rw",
            "nosuid",
            "suid",
            "nodev",
            "dev",
            "noexec",
            "exec",
            "noatime",
            "relatime",
            "nodiratime",
            "diratime");

    private MountOptions() {}

    /** Returns the options without those that only concern the boot. */
    static String effective(String options) {
        String rest = Stream.of(options.replace(PATIENCE, "").split(",", -1))
                .filter(option -> !option.matches("nofail|_netdev|defaults|"))
                .collect(Collectors.joining(","));
        return rest.isEmpty() ? "defaults" : rest;
    }

    static boolean isMountedWith(String mounted, String options) {
        return options.equals("defaults")
                || List.of(FstabEntry.field(mounted, 3).split(",", -1)).containsAll(List.of(options.split(",", -1)));
    }

    static boolean isBind(String options) {
        return options.matches("(.*,)?r?bind(,.*)?");
    }

    /**
     * Returns the options that take a bind mount from some options to others. Since util-linux 2.39, its remount leaves each flag
     * that is not named. Without {@code bind}, the options would reach the whole file system that the mount shows a part of.
     */
    static String rebinding(String before, String after) {
        List<String> wanted = List.of(after.split(",", -1));
        return Stream.of(before.split(",", -1))
                        .filter(option -> OPPOSITES.containsKey(option) && !wanted.contains(option))
                        .map(option -> OPPOSITES.get(option) + ",")
                        .collect(Collectors.joining("", isBind(after) ? "" : "bind,", ""))
                + after;
    }

    /** A remount neither changes the owner and mode of a file system in memory, nor resets its size. */
    static boolean differInFixed(String before, String after) {
        return !ownership(before).equals(ownership(after)) || (before.contains("size=") && !after.contains("size="));
    }

    private static Set<String> ownership(String options) {
        return Stream.of(options.split(",", -1))
                .filter(option -> option.matches("(mode|uid|gid)=.*"))
                .collect(Collectors.toSet());
    }
}
