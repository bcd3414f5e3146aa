package io.skep.cli.command.connect;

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
 * @param limit the maximum number of hosts on which the command runs at once
 */
public record ParallelExec(HostAccess reach, int limit) {

    /** The result on one host: an exit code, or the reason why there is none. */
    public record Ending(Address host, Optional<Integer> exit, String why) {
        public boolean ok() {
            return exit.filter(status -> status == 0).isPresent();
        }

        /** Returns a short description, such as {@code exit code 3} or {@code no route to host}. */
        public String words() {
            return exit.map(status -> status == 0 ? "done" : "exit code " + status)
                    .orElse(why);
        }
    }

    /** Receives output lines. Called from several threads. */
    public interface Hearing {
        void line(Address host, boolean err, String text);
    }

    /** Runs the command on all hosts and waits for it to finish. Returns the results, sorted by host. */
    public List<Ending> run(Collection<Address> hosts, Command command, Hearing hearing) throws InterruptedException {
        Map<Address, Ending> endings = new ConcurrentSkipListMap<>();
        Semaphore places = new Semaphore(limit);
        List<Thread> threads = new ArrayList<>();
        for (Address host : hosts) {
            places.acquire();
            threads.add(Thread.ofVirtual().name("exec " + host).start(() -> {
                try {
                    endings.put(host, one(host, command, hearing));
                } finally {
                    places.release();
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(endings.values());
    }

    private Ending one(Address host, Command command, Hearing hearing) {
        try {
            int exit = reach.connect(host)
                    .run(command, line -> hearing.line(host, false, line), line -> hearing.line(host, true, line));
            return new Ending(host, Optional.of(exit), "");
        } catch (RemoteException failed) {
            return new Ending(host, Optional.empty(), String.valueOf(failed.getMessage()));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return new Ending(host, Optional.empty(), "interrupted");
        } catch (RuntimeException fault) {
            return new Ending(host, Optional.empty(), "internal error in skep: " + fault);
        }
    }
}
