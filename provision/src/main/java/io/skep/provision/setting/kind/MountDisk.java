package io.skep.provision.setting.kind;

import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.UndoRecord;
import io.skep.provision.warning.SettingWarnings;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a host says about the device of a local mount, which is a path, a label or a UUID. */
record MountDisk(SettingFacts facts, String device) {

    /** Returns the disk that skep's entry in fstab names by its UUID. */
    static Optional<MountDisk> recorded(SettingFacts facts, UndoRecord record) {
        return Optional.of(FstabEntry.sourceOf(record.text(FstabEntry.ENTRY)))
                .filter(source -> source.startsWith("UUID="))
                .map(source -> new MountDisk(facts, source));
    }

    /**
     * Returns the disk to mount. While {@code device} is unchanged, it means the disk that it meant when skep mounted it. For
     * example, if a boot has swapped {@code /dev/sdb} and {@code /dev/sdc}, then {@code device = "/dev/sdb"} keeps its disk.
     */
    static MountDisk choose(SettingChange change, String point, String device) {
        MountDisk named = new MountDisk(change.facts(), device);
        Optional<MountDisk> recorded = recorded(change.facts(), change.record());
        boolean unchanged = isDeviceUnchanged(change, device);
        if (recorded.isEmpty() || named.uuid().equals(recorded.map(MountDisk::device))) {
            if (!unchanged) {
                // A copy of the recorded disk has the same UUID, but is not the one that is mounted.
                named.requireUnique(change, recorded.flatMap(_ -> change.facts().first("source", point)));
            }
            return named;
        }
        MountDisk earlier = recorded.get();
        if (unchanged && earlier.path().isPresent()) {
            return earlier;
        } else if (unchanged && named.hasKernelName() && named.path().isPresent()) {
            change.refuse("the disk that skep mounted at " + point + ", " + earlier.device() + ", is not attached, and "
                    + device + " is another. To use that one, set device to its UUID or to a name in /dev/disk/by-id");
        } else if (named.path().isPresent()) {
            change.warn(
                    SettingWarnings.MOUNT_CHANGES_DISK,
                    device + " is not the disk that skep mounted at " + point
                            + ", and takes its place. Settings below it need a second apply.",
                    "To keep the disk, set device = \"" + earlier.device() + "\".");
        }
        return named;
    }

    /** If the record has no note of the device, the plan's differences tell. */
    private static boolean isDeviceUnchanged(SettingChange change, String device) {
        if (change.record().has(MountSetting.DEVICE)) {
            return change.record().text(MountSetting.DEVICE).equals(device);
        }
        return change.intent()
                .differs()
                .filter(fields -> !fields.contains(MountSetting.DEVICE))
                .isPresent();
    }

    /** Returns whether the name may mean another disk after each boot. */
    private boolean hasKernelName() {
        return device.matches("/dev/([shv]d|xvd|nvme|mmcblk|loop|ubd|dm-|md\\d)[^/]*");
    }

    Optional<String> path() {
        return facts.first("disk", device);
    }

    boolean isBlockDevice() {
        return facts.has("block", device);
    }

    /** Returns the disk's name in fstab, which does not change at boot. */
    Optional<String> uuid() {
        return probe("UUID").filter(_ -> isBlockDevice()).map("UUID="::concat);
    }

    /** Refuses a copy of another attached disk, because fstab could not tell them apart. All disks of a Btrfs share a UUID. */
    private void requireUnique(SettingChange change, Optional<String> mountedTwin) {
        if (uuid().isEmpty() || probe("TYPE").equals(Optional.of("btrfs"))) {
            return;
        }
        Stream.concat(mountedTwin.stream(), facts.first("by_uuid", device).stream())
                .filter(other -> !path().equals(Optional.of(other)))
                .findFirst()
                .ifPresent(other -> change.refuse(device + " has the same UUID as " + other
                        + ". Detach one, or give it a new UUID with tune2fs -U random or xfs_admin -U generate"));
    }

    /** Returns a value that {@code blkid} has printed for the disk. */
    private Optional<String> probe(String name) {
        return facts.first("signature", device)
                .map(Pattern.compile(" " + name + "=\"([^\"]*)\"")::matcher)
                .filter(Matcher::find)
                .map(matcher -> matcher.group(1));
    }

    /**
     * Refuses a disk that cannot be mounted as the type. Returns whether it is blank and must be formatted.
     *
     * @param obstacle why a blank disk may not be formatted
     */
    boolean check(SettingChange change, String type, Optional<String> obstacle) {
        String found = probe("TYPE").orElse("") + probe("PTTYPE").orElse("");
        if (path().isEmpty()) {
            change.missing("device " + device);
            return false;
        }
        change.requireProgram("blkid");
        if (found.equals(type)) {
            return false;
        } else if (!found.isEmpty()) {
            change.refuse(device + " holds data of type " + found + ", not " + type
                    + ", and skep never formats a device with data");
        } else if (!facts.has("blank", device)) {
            change.refuse(
                    device + " has no known file system but is not blank, and skep never formats a device with data."
                            + " If it holds nothing, as after a crash during mkfs, format it by hand");
        } else if (obstacle.isPresent()) {
            change.refuse(device + obstacle.get());
        } else {
            change.requireProgram("mkfs." + type);
            change.warn(
                    SettingWarnings.DEVICE_FORMATTED,
                    device + " is blank, and gets a new " + type + " file system.",
                    "If it should hold data, check the device before you apply.");
            return true;
        }
        return false;
    }
}
