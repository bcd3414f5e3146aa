package io.skep.provision.doctor;

import io.skep.provision.doctor.HostInspection.EngineDisk;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the file system that holds an engine's data root. Has no side effects. */
final class DiskChecks {

    /**
     * The name of the check for a file system that the overlay2 storage driver does not support. Other drivers may
     * support it.
     */
    static final String STORAGE = "storage";

    /** A manager preallocates 64 MB for its write-ahead log, and images need space too. */
    private static final long MIN_FREE_KILOBYTES = 300L * 1024;

    private static final long LOW_FREE_KILOBYTES = 2L * 1024 * 1024;

    /** An image of a full operating system contains tens of thousands of files. */
    private static final long LOW_FREE_INODES = 100_000;

    private static final Set<String> NETWORK_FILE_SYSTEMS = Set.of("nfs", "nfs4", "cifs", "smb3");

    private DiskChecks() {}

    /** Returns the problems that prevent an engine from working. */
    static List<Problem> errors(String host, HostInspection inspection) {
        List<Problem> findings = new ArrayList<>();
        if (inspection.freeKilobytes() >= 0 && inspection.freeKilobytes() < MIN_FREE_KILOBYTES) {
            findings.add(Problem.error(
                    "disk",
                    host,
                    "only " + inspection.freeKilobytes() / 1024 + " MB of disk space is free in the engine's data root",
                    "Free up space (for example with `docker image prune`), or enlarge the disk"));
        }
        checkImageSpace(host, inspection.disk()).filter(Problem::isError).ifPresent(findings::add);
        String type = inspection.disk().type();
        if (NETWORK_FILE_SYSTEMS.contains(type)) {
            findings.add(unsupportedFileSystem(host, type, "Set data_root to a directory on a local disk"));
        } else if (type.equals("xfs ftype=0")) {
            findings.add(unsupportedFileSystem(
                    host,
                    type,
                    "Set data_root to a directory on another file system, such as ext4 or XFS with ftype=1"));
        }
        return findings;
    }

    /** Returns warnings about disk space or inodes that are running low. */
    static List<Problem> warnings(String host, HostInspection inspection) {
        List<Problem> findings = new ArrayList<>();
        if (inspection.freeKilobytes() >= MIN_FREE_KILOBYTES && inspection.freeKilobytes() < LOW_FREE_KILOBYTES) {
            findings.add(Problem.warning(
                    "disk",
                    host,
                    inspection.freeKilobytes() / 1024 + " MB of disk space is free in the engine's data root",
                    "Images and logs will soon fill the disk. Free up space, or enlarge the disk"));
        }
        EngineDisk disk = inspection.disk();
        checkImageSpace(host, disk).filter(finding -> !finding.isError()).ifPresent(findings::add);
        if (disk.totalInodes() > 0 && disk.freeInodes() >= 0 && disk.freeInodes() < LOW_FREE_INODES) {
            findings.add(
                    Problem.warning(
                            "disk",
                            host,
                            "only " + disk.freeInodes() + " inodes are free in the engine's data root",
                            "Every file in an image uses an inode. Use a file system that allocates inodes dynamically, such as XFS"));
        }
        return findings;
    }

    /**
     * Checks the free space in containerd's image directory, which {@code data_root} does not move.
     * A negative amount means that it was not measured.
     */
    private static Optional<Problem> checkImageSpace(String host, EngineDisk disk) {
        long free = disk.imageFreeKilobytes();
        return free < 0 || free >= LOW_FREE_KILOBYTES
                ? Optional.empty()
                : Optional.of(
                        Problem.of(
                                free < MIN_FREE_KILOBYTES,
                                "disk",
                                host,
                                "only " + free / 1024 + " MB of disk space is free in " + disk.imageDirectory()
                                        + ", which holds the images",
                                "Free up space, or set root in /etc/containerd/config.toml. data_root does not move this directory"));
    }

    private static Problem unsupportedFileSystem(String host, String type, String remedy) {
        String problem = "the engine's data root would be on " + type + ", which overlay2 does not support";
        return Problem.error(STORAGE, host, problem, remedy);
    }
}
