package io.skep.plans.core.refresh;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.apply.CoreFixture;
import io.skep.plans.core.apply.FakeTopologyBuilder;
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
    Path directory;

    CoreFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new CoreFixture(directory);
    }

    @Test
    void reads_each_resource_once_in_dependency_order_within_the_parallelism_limit() throws InterruptedException {
        SplittableRandom random = new SplittableRandom(1);
        FakeTopologyBuilder builder = new FakeTopologyBuilder().resource("service.s0");
        for (int index = 1; index < 2_000; index++) {
            builder.resource("service.s" + index)
                    .dependsOn("service.s" + random.nextInt(index), "service.s" + random.nextInt(index));
        }
        var desired = builder.topology().resources();

        assertThat(refresh(builder).observed()).containsOnlyKeys(desired.keySet());

        Set<Address> started = new HashSet<>();
        Set<Address> finished = new HashSet<>();
        for (Event event : fixture.events) {
            if (event instanceof Event.RefreshStarted(Address address)) {
                assertThat(started.add(address)).isTrue();
                assertThat(finished.containsAll(
                                requireNonNull(desired.get(address)).dependencies()))
                        .as("%s", address)
                        .isTrue();
            } else if (event instanceof Event.RefreshFinished(Address address, Duration _, boolean _)) {
                finished.add(address);
            }
            assertThat(started.size() - finished.size()).isLessThanOrEqualTo(fixture.parallelism);
        }
    }

    @Test
    void reads_the_dependents_of_a_resource_concurrently() throws InterruptedException {
        FakeTopologyBuilder builder = new FakeTopologyBuilder().resource("host.h");
        for (int index = 0; index < fixture.parallelism; index++) {
            builder.resource("service.s" + index).dependsOn("host.h");
        }
        CyclicBarrier barrier = new CyclicBarrier(fixture.parallelism);
        onRefreshStarted("service", () -> awaitBarrier(barrier));

        assertThat(refresh(builder).observed()).hasSize(fixture.parallelism + 1);
    }

    @Test
    void a_dependency_cycle_does_not_block_the_refresh() throws InterruptedException {
        FakeTopologyBuilder builder = new FakeTopologyBuilder()
                .resource("net.a")
                .dependsOn("net.b", "net.a")
                .resource("net.b")
                .dependsOn("net.a", "host.none");

        assertThat(refresh(builder).observed()).containsOnlyKeys(Address.parse("net.a"), Address.parse("net.b"));
    }

    @Test
    void an_interrupt_cancels_the_running_read_and_starts_no_more() throws InterruptedException {
        FakeTopologyBuilder builder = new FakeTopologyBuilder()
                .resource("host.h")
                .resource("service.s")
                .dependsOn("host.h");
        Thread caller = Thread.currentThread();
        BlockingQueue<Thread> interrupted = new LinkedBlockingQueue<>();
        onRefreshStarted("host", () -> {
            caller.interrupt();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                interrupted.add(Thread.currentThread());
            }
        });

        assertThatThrownBy(() -> refresh(builder)).isInstanceOf(InterruptedException.class);

        interrupted.take().join();
        assertThat(fixture.events).doesNotContain(new Event.RefreshStarted(Address.parse("service.s")));
    }

    @Test
    void a_bug_in_one_read_ends_the_refresh_and_is_reported_with_its_cause() {
        FakeTopologyBuilder builder = new FakeTopologyBuilder()
                .resource("service.s")
                .resource("host.h")
                .dependsOn("service.s");
        Error bug = new NoClassDefFoundError("Screen");
        onRefreshStarted("service", () -> {
            throw bug;
        });

        assertThatThrownBy(() -> refresh(builder))
                .hasMessage("refreshing service.s produced no result")
                .hasCause(bug);
    }

    private Refresher.RefreshSnapshot refresh(FakeTopologyBuilder builder) throws InterruptedException {
        State state = new State("lineage", 0, "test", new TreeMap<>(), new TreeMap<>());
        return new Refresher(fixture.context())
                .refresh(state, builder.topology().resources(), "test");
    }

    private void onRefreshStarted(String kind, Runnable action) {
        fixture.onEvent = event -> {
            if (event instanceof Event.RefreshStarted(Address address)
                    && address.kind().equals(kind)) {
                action.run();
            }
        };
    }

    private static void awaitBarrier(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new IllegalStateException(e);
        }
    }
}
