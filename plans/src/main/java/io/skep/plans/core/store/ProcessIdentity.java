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
 * @param machineName the host name, for messages
 * @param machineId the machine ID, or the host name if there is none
 * @param bootId the boot ID; empty if unknown
 * @param pidNamespace the PID namespace of {@code pid}; containers have their own
 * @param startTimeMillis the start time of the process in epoch milliseconds; 0 if unknown
 */
public record ProcessIdentity(
        String machineName, String machineId, String bootId, String pidNamespace, long pid, long startTimeMillis) {
    private static final long START_TIME_TOLERANCE_MILLIS = 10_000;

    /** Returns the identity of the current process. */
    public static ProcessIdentity current() {
        String name = readFirstLine(Path.of("/proc/sys/kernel/hostname")).orElseGet(ProcessIdentity::hostName);
        long pid = ProcessHandle.current().pid();
        return new ProcessIdentity(
                name,
                readFirstLine(Path.of("/etc/machine-id")).orElse(name),
                readFirstLine(Path.of("/proc/sys/kernel/random/boot_id")).orElse(""),
                readLink(Path.of("/proc/self/ns/pid")),
                pid,
                startTimeOf(pid).orElse(0L));
    }

    /** Returns the boot ID and PID namespace in the form that a lock record stores. */
    String bootAndNamespace() {
        return bootId + "/" + pidNamespace;
    }

    /**
     * Returns whether the process that acquired a lock has provably ended. Returns false if this process cannot
     * determine that.
     */
    boolean isKnownDead(LockRecord lock) {
        return isKnownDead(lock.machine(), lock.boot(), lock.pid(), lock.started());
    }

    /** Returns whether another process has provably ended. */
    boolean isKnownDead(ProcessIdentity other) {
        return isKnownDead(other.machineId, other.bootAndNamespace(), other.pid, other.startTimeMillis);
    }

    private boolean isKnownDead(String otherMachine, String otherBootAndNamespace, long otherPid, long otherStartTime) {
        if (!otherMachine.equals(machineId)) {
            return false;
        } else if (otherBootAndNamespace.equals(bootAndNamespace())) {
            return !isRunning(otherPid, otherStartTime);
        }
        String otherBoot = otherBootAndNamespace.substring(0, Math.max(0, otherBootAndNamespace.indexOf('/')));
        return !otherBoot.isEmpty() && !bootId.isEmpty() && !otherBoot.equals(bootId);
    }

    /** Returns whether this process acquired the lock. */
    boolean holds(LockRecord lock) {
        return lock.machine().equals(machineId)
                && lock.boot().equals(bootAndNamespace())
                && lock.pid() == pid
                && lock.started() == startTimeMillis;
    }

    private static boolean isRunning(long pid, long startTimeMillis) {
        Optional<ProcessHandle> process = ProcessHandle.of(pid).filter(ProcessHandle::isAlive);
        if (process.isEmpty()) {
            return false;
        }
        Optional<Long> actualStartTime = startTimeOf(pid);
        return startTimeMillis == 0
                || actualStartTime.isEmpty()
                || Math.abs(actualStartTime.get() - startTimeMillis) < START_TIME_TOLERANCE_MILLIS;
    }

    private static Optional<Long> startTimeOf(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().startInstant())
                .map(Instant::toEpochMilli);
    }

    /** Looks up the host name. This is the last resort, because the name service may take seconds to respond. */
    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "this machine";
        }
    }

    private static Optional<String> readFirstLine(Path file) {
        try (var lines = Files.lines(file)) {
            return lines.findFirst().filter(line -> !line.isBlank());
        } catch (IOException notOnThisSystem) {
            return Optional.empty();
        }
    }

    private static String readLink(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException | UnsupportedOperationException notOnThisSystem) {
            return "";
        }
    }
}
