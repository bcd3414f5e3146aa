package io.skep.provision.doctor;

import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.provision.doctor.FileSystemUsage.Use;
import io.skep.provision.doctor.HostInspection.EngineDisk;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Judges the file systems of a host, for {@code status}, {@code doctor} and the preflight checks. Has no side effects. */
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

    /** A container needs a few dozen inodes to start, and a database one for each table. */
    private static final long MIN_FREE_INODES = 1000;

    /** A small file system is not full while this part of it is free: one in twenty. */
    private static final long FULL_DIVISOR = 20;

    private static final Set<String> NETWORK_FILE_SYSTEMS = Set.of("nfs", "nfs4", "cifs", "smb3");

    private DiskChecks() {}

    /** Returns an error for each file system that is full, out of inodes or mounted too late, and a warning if some did not answer. */
    @WithoutEffect("only advises the command")
    static List<Problem> of(String host, HostDisks disks) {
        List<Problem> problems = new ArrayList<>();
        if (disks.dataRootCovered()) {
            problems.add(Problem.error(
                    "disk",
                    Problem.Subject.of(Problem.SubjectKind.HOST, host),
                    "the engine started before the disk of its data root was mounted",
                    "it does not see the images, volumes and swarm on that disk. Restart it before you apply or restore anything",
                    List.of(new NextStep.RunOnHost(host, "sudo systemctl restart docker"))));
        }
        for (FileSystemUsage usage : disks.fileSystems()) {
            if (isFull(usage)) {
                problems.add(full(host, usage));
            }
            if (usage.freeInodes() < Math.min(MIN_FREE_INODES, usage.totalInodes() / FULL_DIVISOR)) {
                problems.add(outOfInodes(host, usage));
            }
        }
        if (!disks.unanswered().isEmpty()) {
            problems.add(
                    Problem.warning(
                            "disk",
                            host,
                            "the disk or mount of " + labels(disks.unanswered()) + " does not answer",
                            "If it is a network mount, check its server. Otherwise look for disk errors with `dmesg` on the host"));
        }
        return problems;
    }

    /** A file system that reports no size, as some FUSE drivers do, is never full. */
    private static boolean isFull(FileSystemUsage usage) {
        long needed = usage.holdsEngine()
                ? MIN_FREE_KILOBYTES
                : Math.min(MIN_FREE_KILOBYTES, usage.totalKilobytes() / FULL_DIVISOR);
        return usage.totalKilobytes() > 0 && usage.freeKilobytes() < needed;
    }

    private static Problem full(String host, FileSystemUsage usage) {
        long reserved = usage.reservedKilobytes() / 1024;
        return exhausted(
                host,
                "only " + usage.freeKilobytes() / 1024 + " MB of disk space is free in " + labels(usage.uses()),
                "the disk at " + usage.mountPoint() + " is full"
                        + (reserved > 0 ? ", except for " + reserved + " MB that only root may use" : ""),
                "sudo du -axm -d 3 " + Command.quote(usage.mountPoint()) + " | sort -n | tail",
                "That lists the largest directories and files, in MB. Remove what is not needed, or enlarge the disk.");
    }

    private static Problem outOfInodes(String host, FileSystemUsage usage) {
        long depth = usage.mountPoint()
                        .replaceFirst("/$", "")
                        .chars()
                        .filter(each -> each == '/')
                        .count()
                + 4;
        return exhausted(
                host,
                "only " + usage.freeInodes() + " inodes are free in " + labels(usage.uses()),
                "the disk at " + usage.mountPoint() + " is out of inodes, so it takes no new files",
                "sudo find " + Command.quote(usage.mountPoint()) + " -xdev | sed 's,/[^/]*$,,' | cut -d / -f 1-" + depth
                        + " | uniq -c | sort -n | tail",
                "That lists the directories with the most files. Remove those that are not needed, or enlarge the disk.");
    }

    private static Problem exhausted(String host, String message, String detail, String search, String remedy) {
        return Problem.error(
                "disk",
                Problem.Subject.of(Problem.SubjectKind.HOST, host),
                message,
                detail,
                List.of(new NextStep.RunOnHost(host, search), new NextStep.Manual(remedy)));
    }

    private static String labels(List<Use> uses) {
        List<String> labels = uses.stream().map(Use::label).toList();
        return labels.size() == 1
                ? labels.getFirst()
                : String.join(", ", labels.subList(0, labels.size() - 1)) + " and " + labels.getLast();
    }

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
