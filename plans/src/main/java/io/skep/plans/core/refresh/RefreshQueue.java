package io.skep.plans.core.refresh;

import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Schedules the reads of one refresh. Each resource is read once, after its dependencies; among the ready resources,
 * the earliest in the given order goes first. A worker that finishes a read takes the next one itself and wakes other
 * workers only if more reads are ready, which avoids a thread switch for each link of a long dependency chain. An
 * instance can be used only once.
 */
final class RefreshQueue {
    private final List<Address> order;
    private final List<List<Integer>> dependents = new ArrayList<>();
    private final Queue<IllegalStateException> failures = new ConcurrentLinkedQueue<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // Guarded by the lock.
    private final int[] remainingDependencies;
    private final PriorityQueue<Integer> ready = new PriorityQueue<>();
    private int unstarted;

    /** Creates the queue. Only dependencies that come earlier in the order count, so a cycle cannot block it. */
    RefreshQueue(List<Address> order, Map<Address, SortedSet<Address>> dependencies) {
        this.order = order;
        this.remainingDependencies = new int[order.size()];
        this.unstarted = order.size();
        Map<Address, List<Integer>> dependentsByAddress = HashMap.newHashMap(order.size());
        for (int index = 0; index < order.size(); index++) {
            Address address = order.get(index);
            for (Address dependency : dependencies.getOrDefault(address, Collections.emptySortedSet())) {
                List<Integer> waiting = dependentsByAddress.get(dependency);
                if (waiting != null) {
                    waiting.add(index);
                    remainingDependencies[index]++;
                }
            }
            dependents.add(new ArrayList<>());
            dependentsByAddress.put(address, dependents.getLast());
            if (remainingDependencies[index] == 0) {
                ready.add(index);
            }
        }
    }

    /**
     * Runs all reads with the given parallelism and waits for them to finish. If the caller is interrupted, running
     * reads are interrupted and no more start. A read that throws is a bug, and ends the refresh with an {@link
     * IllegalStateException} that names the resource.
     */
    void readAll(int parallelism, Consumer<Address> reader) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        while (threads.size() < Math.min(parallelism, order.size())) {
            threads.add(Thread.ofVirtual().name("refresh").start(() -> runWorker(reader)));
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            stop();
            threads.forEach(Thread::interrupt);
            throw e;
        }
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
    }

    private void runWorker(Consumer<Address> reader) {
        for (OptionalInt next = take(); next.isPresent(); next = take()) {
            Address address = order.get(next.getAsInt());
            try {
                reader.accept(address);
                markFinished(next.getAsInt());
            } catch (RuntimeException | Error e) {
                stop();
                failures.add(new IllegalStateException("refreshing " + address + " produced no result", e));
            }
        }
    }

    /** Prevents any more reads from starting. */
    private void stop() {
        lock.lock();
        try {
            unstarted = 0;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private OptionalInt take() {
        lock.lock();
        try {
            // Clear any interrupt that the previous read left set. Cancellation calls stop() first, so it is not lost.
            Thread.interrupted();
            while (unstarted > 0 && ready.isEmpty()) {
                changed.awaitUninterruptibly();
            }
            if (unstarted == 0) {
                return OptionalInt.empty();
            }
            int index = ready.remove();
            unstarted--;
            if (unstarted == 0) {
                changed.signalAll();
            } else if (!ready.isEmpty()) {
                changed.signal();
            }
            return OptionalInt.of(index);
        } finally {
            lock.unlock();
        }
    }

    private void markFinished(int index) {
        lock.lock();
        try {
            for (int dependent : dependents.get(index)) {
                if (--remainingDependencies[dependent] == 0) {
                    ready.add(dependent);
                }
            }
        } finally {
            lock.unlock();
        }
    }
}
