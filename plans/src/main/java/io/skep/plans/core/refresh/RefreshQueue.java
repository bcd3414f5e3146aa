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
 * Hands out the looks of a round, each once and after those it needs; earlier in the order goes first. Whoever ends a look takes the next
 * one itself, and others are woken only for what is ready beyond that: a chain of thousands wakes nobody. For one round.
 */
final class RefreshQueue {
    private final List<Address> order;
    private final List<List<Integer>> laterOnes = new ArrayList<>();
    private final Queue<IllegalStateException> bugs = new ConcurrentLinkedQueue<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // Guarded by the lock.
    private final int[] waitsFor;
    private final PriorityQueue<Integer> ready = new PriorityQueue<>();
    private int untaken;

    /** Only a need that is earlier in the order counts, so that a circle holds nothing up. */
    RefreshQueue(List<Address> order, Map<Address, SortedSet<Address>> needs) {
        this.order = order;
        this.waitsFor = new int[order.size()];
        this.untaken = order.size();
        Map<Address, List<Integer>> earlier = HashMap.newHashMap(order.size());
        for (int index = 0; index < order.size(); index++) {
            Address address = order.get(index);
            for (Address need : needs.getOrDefault(address, Collections.emptySortedSet())) {
                List<Integer> waiting = earlier.get(need);
                if (waiting != null) {
                    waiting.add(index);
                    waitsFor[index]++;
                }
            }
            laterOnes.add(new ArrayList<>());
            earlier.put(address, laterOnes.getLast());
            if (waitsFor[index] == 0) {
                ready.add(index);
            }
        }
    }

    /**
     * Does all looks, so many at once, and returns when they have ended. When it is interrupted, those under way are too and no other
     * begins. A look that throws is a bug: it ends the round with an IllegalStateException that names it.
     */
    void lookAtAll(int atOnce, Consumer<Address> look) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        while (threads.size() < Math.min(atOnce, order.size())) {
            threads.add(Thread.ofVirtual().name("look").start(() -> work(look)));
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException stopped) {
            stop();
            threads.forEach(Thread::interrupt);
            throw stopped;
        }
        if (!bugs.isEmpty()) {
            throw bugs.remove();
        }
    }

    private void work(Consumer<Address> look) {
        for (OptionalInt next = take(); next.isPresent(); next = take()) {
            Address address = order.get(next.getAsInt());
            try {
                look.accept(address);
                ended(next.getAsInt());
            } catch (RuntimeException | Error bug) {
                stop();
                bugs.add(new IllegalStateException("the look at " + address + " ended without an answer", bug));
            }
        }
    }

    /** No further look begins. */
    private void stop() {
        lock.lock();
        try {
            untaken = 0;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private OptionalInt take() {
        lock.lock();
        try {
            // An interrupt that the last look left behind is not meant for the next: who wants an end stops first.
            Thread.interrupted();
            while (untaken > 0 && ready.isEmpty()) {
                changed.awaitUninterruptibly();
            }
            if (untaken == 0) {
                return OptionalInt.empty();
            }
            int index = ready.remove();
            untaken--;
            if (untaken == 0) {
                changed.signalAll();
            } else if (!ready.isEmpty()) {
                changed.signal();
            }
            return OptionalInt.of(index);
        } finally {
            lock.unlock();
        }
    }

    private void ended(int index) {
        lock.lock();
        try {
            for (int later : laterOnes.get(index)) {
                if (--waitsFor[later] == 0) {
                    ready.add(later);
                }
            }
        } finally {
            lock.unlock();
        }
    }
}
