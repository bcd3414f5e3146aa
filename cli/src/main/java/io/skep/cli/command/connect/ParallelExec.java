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
 * One command on several hosts, on so many at once; a host that fails stops no other.
 *
 * @param limit on how many hosts it runs at once
 */
public record ParallelExec(HostAccess reach, int limit) {

    /** How it ended on a host: with an exit status, or not at all, and why. */
    public record Ending(Address host, Optional<Integer> exit, String why) {
        public boolean ok() {
            return exit.filter(status -> status == 0).isPresent();
        }

        /** {@code exit code 3}, {@code no route to host}. */
        public String words() {
            return exit.map(status -> status == 0 ? "done" : "exit code " + status)
                    .orElse(why);
        }
    }

    /** Who hears what is printed, from several threads. */
    public interface Hearing {
        void line(Address host, boolean err, String text);
    }

    /** Runs it everywhere and waits for all; how it ended, in the order of the hosts. */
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
            return new Ending(host, Optional.empty(), "broken off");
        } catch (RuntimeException fault) {
            return new Ending(host, Optional.empty(), "a fault in skep itself: " + fault);
        }
    }
}
