package io.skep.plans.core.apply;

import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;

/**
 * Runs one command on several hosts concurrently. A failure on one host does not affect the others.
 *
 * @param parallelism the maximum number of hosts on which the command runs at once
 */
public record ParallelExec(HostAccess access, int parallelism) {

    /** The result on one host: an exit code, or the reason why there is none. */
    public record ExecResult(Address host, Optional<Integer> exitCode, String failureReason) {
        public boolean isSuccess() {
            return exitCode.filter(status -> status == 0).isPresent();
        }

        /** Returns a short description, such as {@code exit code 3} or {@code no route to host}. */
        public String describe() {
            return exitCode.map(status -> status == 0 ? "done" : "exit code " + status)
                    .orElse(failureReason);
        }
    }

    /** Receives output lines. Called from several threads. */
    public interface OutputListener {
        void onLine(Address host, boolean isStderr, String text);
    }

    /** Runs the command on all hosts and waits for it to finish. Returns the results, sorted by host. */
    public List<ExecResult> run(Collection<Address> hosts, Command command, OutputListener listener)
            throws InterruptedException {
        Map<Address, ExecResult> results = new ConcurrentSkipListMap<>();
        Semaphore permits = new Semaphore(parallelism);
        List<Thread> threads = new ArrayList<>();
        for (Address host : hosts) {
            permits.acquire();
            threads.add(Thread.ofVirtual().name("exec " + host).start(() -> {
                try {
                    results.put(host, runOnHost(host, command, listener));
                } finally {
                    permits.release();
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(results.values());
    }

    private ExecResult runOnHost(Address host, Command command, OutputListener listener) {
        try {
            int exitCode = access.connect(host)
                    .run(
                            command,
                            line -> listener.onLine(host, false, line),
                            line -> listener.onLine(host, true, line));
            return new ExecResult(host, Optional.of(exitCode), "");
        } catch (RemoteException e) {
            return new ExecResult(host, Optional.empty(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ExecResult(host, Optional.empty(), "interrupted");
        } catch (RuntimeException e) {
            return new ExecResult(host, Optional.empty(), "internal error in skep: " + e);
        }
    }
}
