package io.skep.provision.setting.kind;

import static io.skep.provision.setting.kind.FstabEntry.optionsOf;
import static io.skep.provision.setting.kind.FstabEntry.typeOf;

import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.warning.SettingWarnings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares lists of mount options, as a block, fstab and the kernel write them. */
final class MountOptions {

    /**
     * The options that make a boot keep waiting for an NFS server, which are systemd's translation
     * of {@code bg}. Without them, systemd gives up after 90 seconds, and the engine, which waits
     * for the mount, stays down.
     */
    static final String PATIENCE = ",x-systemd.mount-timeout=infinity,retry=10000";

    private static final Map<String, String> OPPOSITES = Map.ofEntries(
            Map.entry("ro", "rw"),
            Map.entry("nosuid", "suid"),
            Map.entry("nodev", "dev"),
            Map.entry("noexec", "exec"),
            Map.entry("noatime", "relatime"),
            Map.entry("nodiratime", "diratime"));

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
                || List.of(optionsOf(mounted).split(",", -1)).containsAll(List.of(options.split(",", -1)));
    }

    /**
     * Returns whether the options ask for a restriction, such as {@code noexec}, that a line of
     * {@code /proc/mounts} lacks. An automount that is not mounted yet has no flags to compare.
     */
    static boolean lacksRestriction(String mounted, String options) {
        List<String> wanted = List.of(options.split(",", -1));
        return !typeOf(mounted).equals("autofs")
                && Stream.of("ro", "nosuid", "nodev", "noexec")
                        .filter(flag -> wanted.lastIndexOf(flag) > wanted.lastIndexOf(OPPOSITES.get(flag)))
                        .anyMatch(flag -> !isMountedWith(mounted, flag));
    }

    /**
     * Warns if a mount is read-only although its options do not say so. skep does not remount it,
     * because the kernel may have made it read-only after disk errors.
     */
    static void warnIfReadOnly(SettingObservation seen, String point, String options) {
        if (!isBind(options)
                && !options.matches("(.*,)?ro(,.*)?")
                && seen.facts()
                        .first("mounted", point)
                        .filter(mounted -> isMountedWith(mounted, "ro"))
                        .isPresent()) {
            seen.warn(
                    SettingWarnings.MOUNT_READ_ONLY,
                    point + " is read-only, although its options do not say so.",
                    "Look for errors of its disk in dmesg. If there are none, run: mount -o remount,rw " + point);
        }
    }

    static boolean isBind(String options) {
        return options.matches("(.*,)?r?bind(,.*)?");
    }

    /**
     * Returns the remount options that change a bind mount from {@code before} to {@code after}.
     *
     * <p>Since util-linux 2.39, a remount keeps each flag that it does not name, so a dropped
     * {@code ro} needs an explicit {@code rw}. The result includes {@code bind}, or else the
     * remount would change the whole underlying file system.
     */
    static String rebinding(String before, String after) {
        List<String> wanted = List.of(after.split(",", -1));
        String resets = Stream.of(before.split(",", -1))
                .filter(option -> OPPOSITES.containsKey(option) && !wanted.contains(option))
                .map(option -> OPPOSITES.get(option) + ",")
                .collect(Collectors.joining());
        return (isBind(after) ? "" : "bind,") + resets + after;
    }

    /**
     * Warns of changes that a remount cannot make to a tmpfs or ramfs: another owner or mode, or a
     * return to the default size.
     */
    static void warnOfFixed(SettingChange change, String point, String before, String after) {
        if (!ownership(before).equals(ownership(after)) || (before.contains("size=") && !after.contains("size="))) {
            change.warn(
                    SettingWarnings.MOUNT_OPTIONS_DEFERRED,
                    point + " gets another mode, owner or default size only when it is mounted again.",
                    "Set its owner and mode with a directory block, or add reboot = true.");
        }
    }

    private static Set<String> ownership(String options) {
        return Stream.of(options.split(",", -1))
                .filter(option -> option.matches("(mode|uid|gid)=.*"))
                .collect(Collectors.toSet());
    }

    /** Hides each value that the topology does not have, because fstab may hold a share's password under any name. */
    static String hideValues(String options, Stream<String> declared) {
        List<String> known =
                declared.flatMap(text -> Stream.of(text.split(",", -1))).toList();
        return Stream.of(options.split(",(?=[\\w.-]+=)", -1))
                .map(part -> hideValue(part, known))
                .collect(Collectors.joining(","));
    }

    /** A hidden value takes the words after it along, because it may contain a comma. */
    private static String hideValue(String part, List<String> known) {
        return known.contains(part.split(",", 2)[0]) ? part : part.replaceFirst("=.*", "=(hidden)");
    }
}
