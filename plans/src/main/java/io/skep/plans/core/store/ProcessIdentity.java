package io.skep.plans.core.store;

import io.skep.plans.core.state.LockRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Which process this is, told so that another can find out whether it still runs: Linux names the machine in {@code /etc/machine-id}, each
 * start of it in {@code /proc/sys/kernel/random/boot_id}, and the set of process ids in {@code /proc/self/ns/pid}.
 *
 * @param boot the id of the machine's start; empty where unknown
 * @param ids which set of process ids {@code pid} is from; containers have sets of their own
 * @param started when it began, in milliseconds since 1970; 0 where unknown
 */
public record ProcessIdentity(String machineName, String machine, String boot, String ids, long pid, long started) {
    private static final long CLOCK_IS_SET_BY_LESS = 10_000;

    /** This one. */
    public static ProcessIdentity now() {
        String name = firstLine(Path.of("/proc/sys/kernel/hostname")).orElseGet(ProcessIdentity::hostName);
        long pid = ProcessHandle.current().pid();
        return new ProcessIdentity(
                name,
                firstLine(Path.of("/etc/machine-id")).orElse(name),
                firstLine(Path.of("/proc/sys/kernel/random/boot_id")).orElse(""),
                link(Path.of("/proc/self/ns/pid")),
                pid,
                started(pid).orElse(0L));
    }

    /** As it stands in the record of a lock. */
    String bootAndIds() {
        return boot + "/" + ids;
    }

    /** Whether the process that took a lock has provably ended. False where that cannot be told from here. */
    boolean knowsDead(LockRecord lock) {
        return knowsDead(lock.machine(), lock.boot(), lock.pid(), lock.started());
    }

    /** The same for any process. */
    boolean knowsDead(ProcessIdentity other) {
        return knowsDead(other.machine, other.bootAndIds(), other.pid, other.started);
    }

    private boolean knowsDead(String itsMachine, String itsBootAndIds, long itsPid, long itsStart) {
        if (!itsMachine.equals(machine)) {
            return false;
        } else if (itsBootAndIds.equals(bootAndIds())) {
            return !runs(itsPid, itsStart);
        }
        String itsBoot = itsBootAndIds.substring(0, Math.max(0, itsBootAndIds.indexOf('/')));
        return !itsBoot.isEmpty() && !boot.isEmpty() && !itsBoot.equals(boot);
    }

    /** Returns whether this process took the lock. */
    boolean holds(LockRecord lock) {
        return lock.machine().equals(machine)
                && lock.boot().equals(bootAndIds())
                && lock.pid() == pid
                && lock.started() == started;
    }

    private static boolean runs(long pid, long started) {
        Optional<ProcessHandle> process = ProcessHandle.of(pid).filter(ProcessHandle::isAlive);
        if (process.isEmpty()) {
            return false;
        }
        Optional<Long> began = started(pid);
        return started == 0 || began.isEmpty() || Math.abs(began.get() - started) < CLOCK_IS_SET_BY_LESS;
    }

    private static Optional<Long> started(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().startInstant())
                .map(Instant::toEpochMilli);
    }

    /** The last resort, for it asks the name service, which may take seconds to answer. */
    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return "this machine";
        }
    }

    private static Optional<String> firstLine(Path file) {
        try (var lines = Files.lines(file)) {
            return lines.findFirst().filter(line -> !line.isBlank());
        } catch (IOException notOnThisSystem) {
            return Optional.empty();
        }
    }

    private static String link(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException | UnsupportedOperationException notOnThisSystem) {
            return "";
        }
    }
}
