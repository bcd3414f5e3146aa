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
 * Identifies a process so that another process can determine whether it is still running. On Linux, {@code
 * /etc/machine-id} identifies the machine, {@code /proc/sys/kernel/random/boot_id} the boot, and {@code
 * /proc/self/ns/pid} the PID namespace.
 *
 * @param boot the boot ID; empty if unknown
 * @param ids the PID namespace of {@code pid}; containers have their own
 * @param started the start time of the process in epoch milliseconds; 0 if unknown
 */
public record ProcessIdentity(String machineName, String machine, String boot, String ids, long pid, long started) {
    private static final long CLOCK_IS_SET_BY_LESS = 10_000;

    /** Returns the identity of the current process. */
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

    /** Returns the boot ID and PID namespace in the form that a lock record stores. */
    String bootAndIds() {
        return boot + "/" + ids;
    }

    /**
     * Returns whether the process that acquired a lock has provably ended. Returns false if this process cannot
     * determine that.
     */
    boolean knowsDead(LockRecord lock) {
        return knowsDead(lock.machine(), lock.boot(), lock.pid(), lock.started());
    }

    /** Returns whether another process has provably ended. */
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

    /** Returns whether this process acquired the lock. */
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

    /** Looks up the host name. This is the last resort, because the name service may take seconds to respond. */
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
