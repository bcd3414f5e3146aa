package io.skep.plans.core.refresh;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.apply.Asked;
import io.skep.plans.core.apply.Bench;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RefresherTest {
    @TempDir
    Path folder;

    Bench bench;

    @BeforeEach
    void start() {
        bench = new Bench(folder);
    }

    @Test
    void each_is_looked_at_once_and_after_what_it_needs_and_the_limit_holds() throws InterruptedException {
        SplittableRandom random = new SplittableRandom(1);
        Asked asked = new Asked().thing("service.s0");
        for (int index = 1; index < 2_000; index++) {
            asked.thing("service.s" + index)
                    .needing("service.s" + random.nextInt(index), "service.s" + random.nextInt(index));
        }
        var wanted = asked.topology().resources();

        assertThat(look(asked).seen()).containsOnlyKeys(wanted.keySet());

        Set<Address> begun = new HashSet<>();
        Set<Address> ended = new HashSet<>();
        for (Event event : bench.events) {
            if (event instanceof Event.LookStarted(Address address)) {
                assertThat(begun.add(address)).isTrue();
                assertThat(ended.containsAll(requireNonNull(wanted.get(address)).needs()))
                        .as("%s", address)
                        .isTrue();
            } else if (event instanceof Event.LookEnded(Address address, Duration _)) {
                ended.add(address);
            }
            assertThat(begun.size() - ended.size()).isLessThanOrEqualTo(bench.parallelism);
        }
    }

    @Test
    void what_waited_for_one_look_is_looked_at_together() throws InterruptedException {
        Asked asked = new Asked().thing("host.h");
        for (int index = 0; index < bench.parallelism; index++) {
            asked.thing("service.s" + index).needing("host.h");
        }
        CyclicBarrier all = new CyclicBarrier(bench.parallelism);
        atTheStartOf("service", () -> meetAt(all));

        assertThat(look(asked).seen()).hasSize(bench.parallelism + 1);
    }

    @Test
    void a_circle_holds_nothing_up() throws InterruptedException {
        Asked asked = new Asked()
                .thing("net.a")
                .needing("net.b", "net.a")
                .thing("net.b")
                .needing("net.a", "host.none");

        assertThat(look(asked).seen()).containsOnlyKeys(Address.parse("net.a"), Address.parse("net.b"));
    }

    @Test
    void an_interrupt_reaches_the_look_under_way_and_no_other_begins() throws InterruptedException {
        Asked asked = new Asked().thing("host.h").thing("service.s").needing("host.h");
        Thread caller = Thread.currentThread();
        BlockingQueue<Thread> interrupted = new LinkedBlockingQueue<>();
        atTheStartOf("host", () -> {
            caller.interrupt();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                interrupted.add(Thread.currentThread());
            }
        });

        assertThatThrownBy(() -> look(asked)).isInstanceOf(InterruptedException.class);

        interrupted.take().join();
        assertThat(bench.events).doesNotContain(new Event.LookStarted(Address.parse("service.s")));
    }

    @Test
    void a_bug_in_one_look_ends_the_round_and_is_told_with_its_cause() {
        Asked asked = new Asked().thing("service.s").thing("host.h").needing("service.s");
        Error bug = new NoClassDefFoundError("Screen");
        atTheStartOf("service", () -> {
            throw bug;
        });

        assertThatThrownBy(() -> look(asked))
                .hasMessage("the look at service.s ended without an answer")
                .hasCause(bug);
    }

    private Refresher.Looked look(Asked asked) throws InterruptedException {
        State state = new State("lineage", 0, "test", new TreeMap<>(), new TreeMap<>());
        return new Refresher(bench.setting()).look(state, asked.topology().resources(), "test");
    }

    private void atTheStartOf(String kind, Runnable act) {
        bench.onEvent = event -> {
            if (event instanceof Event.LookStarted(Address address)
                    && address.kind().equals(kind)) {
                act.run();
            }
        };
    }

    private static void meetAt(CyclicBarrier all) {
        try {
            all.await();
        } catch (InterruptedException | BrokenBarrierException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
