package io.skep.provision.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What is to be said of the place where an engine keeps its files. Pure. */
final class DiskChecks {

    /** The check of a file system that the storage driver overlay2 does not work on; others may. */
    static final String STORAGE = "storage";

    /** A manager writes 64 MB of its log ahead, and images must fit too. */
    private static final long LEAST_KILOBYTES = 300L * 1024;

    private static final long FEW_KILOBYTES = 2L * 1024 * 1024;

    /** An image of a whole system has some ten thousand files. */
    private static final long FEW_INODES = 100_000;

    private static final Set<String> REMOTE = Set.of("nfs", "nfs4", "cifs", "smb3");

    private DiskChecks() {}

    /** What no engine can work with. */
    static List<Finding> grave(String host, HostInspection sight) {
        List<Finding> found = new ArrayList<>();
        if (sight.freeKilobytes() >= 0 && sight.freeKilobytes() < LEAST_KILOBYTES) {
            found.add(new Finding(
                    true,
                    "disk",
                    host,
                    "only " + sight.freeKilobytes() / 1024 + " MB are free where the engine keeps its files",
                    "Free some (docker system prune shows what may go), or move data_root"));
        }
        String type = sight.disk().type();
        if (REMOTE.contains(type)) {
            found.add(unfit(host, type, "Write a data_root that is on a disk of the host's own"));
        } else if (type.equals("xfs ftype=0")) {
            found.add(unfit(host, type, "Make it anew with mkfs.xfs -n ftype=1, or write a data_root elsewhere"));
        }
        return found;
    }

    /** What it will soon be in want of. */
    static List<Finding> lesser(String host, HostInspection sight) {
        List<Finding> found = new ArrayList<>();
        if (sight.freeKilobytes() >= LEAST_KILOBYTES && sight.freeKilobytes() < FEW_KILOBYTES) {
            found.add(new Finding(
                    false,
                    "disk",
                    host,
                    sight.freeKilobytes() / 1024 + " MB are free where the engine keeps its files",
                    "Images and logs soon fill that; free some, or move data_root"));
        }
        EngineDisk disk = sight.disk();
        if (disk.inodes() > 0 && disk.freeInodes() >= 0 && disk.freeInodes() < FEW_INODES) {
            found.add(new Finding(
                    false,
                    "disk",
                    host,
                    "only " + disk.freeInodes() + " inodes are free where the engine keeps its files",
                    "Each file of an image takes one; a file system such as XFS makes them as needed"));
        }
        return found;
    }

    private static Finding unfit(String host, String type, String remedy) {
        String what = "the engine's files would be on " + type + ", where overlay2 does not work";
        return new Finding(true, STORAGE, host, what, remedy);
    }
}
