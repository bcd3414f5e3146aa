package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanExecutorTest {
    @TempDir
    Path directory;

    CoreFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new CoreFixture(directory);
    }

    private static FakeTopologyBuilder services(int count) {
        FakeTopologyBuilder desired = new FakeTopologyBuilder();
        for (int index = 0; index < count; index++) {
            desired.resource("service.s" + index, "on", "place" + index % 3);
        }
        return desired;
    }

    private static List<Event> stepEvents(CoreFixture fixture) {
        return fixture.events.stream()
                .filter(event -> event instanceof Event.StepStarted || event instanceof Event.StepCompleted)
                .toList();
    }

    @Test
    void serializes_steps_with_the_same_target_and_respects_the_parallelism_limit() {
        fixture.parallelism = 2;

        fixture.apply(services(30));

        Set<Address> occupied = new HashSet<>();
        for (Event event : stepEvents(fixture)) {
            switch (event) {
                case Event.StepStarted started ->
                    assertThat(occupied.add(started.step().target())).isTrue();
                case Event.StepCompleted done -> occupied.remove(done.step().target());
                default -> throw new AssertionError(event);
            }
            assertThat(occupied).hasSizeLessThanOrEqualTo(2);
        }
    }

    @Test
    void runs_steps_in_plan_order_with_a_parallelism_of_one() {
        fixture.parallelism = 1;
        var plan = fixture.plan(services(12));

        assertThat(fixture.apply(plan).completed())
                .containsExactlyElementsOf(
                        plan.steps().stream().map(step -> step.id()).toList());
    }

    @Test
    void starts_steps_concurrently_when_they_become_ready_together() {
        fixture.parallelism = 3;
        FakeTopologyBuilder desired = new FakeTopologyBuilder().resource("service.first");
        List.of("a", "b", "c")
                .forEach(name -> desired.resource("service." + name).dependsOn("service.first"));
        var plan = fixture.plan(desired);
        Phaser allThree = new Phaser(3);
        fixture.onEvent = event -> {
            if (event instanceof Event.StepStarted(String id, var _) && id.matches("service.[abc]/1-make")) {
                try {
                    allThree.awaitAdvanceInterruptibly(allThree.arrive(), 1, TimeUnit.MINUTES);
                } catch (InterruptedException | TimeoutException e) {
                    throw new IllegalStateException(id + " started without the others", e);
                }
            }
        };

        ApplyResult result = fixture.apply(plan);

        assertThat(result.failed()).isEmpty();
        assertThat(allThree.getPhase()).isEqualTo(1);
    }

    @Test
    void clears_the_interrupt_flag_between_steps() {
        fixture.parallelism = 1;
        var plan = fixture.plan(services(3));
        List<Boolean> interrupted = new CopyOnWriteArrayList<>();
        fixture.onEvent = event -> {
            if (event instanceof Event.StepStarted) {
                interrupted.add(Thread.currentThread().isInterrupted());
            } else if (event instanceof Event.StepCompleted) {
                Thread.currentThread().interrupt();
            }
        };

        fixture.apply(plan);

        assertThat(interrupted).hasSameSizeAs(plan.steps()).containsOnly(false);
    }

    @Test
    void a_stop_request_finishes_running_steps_and_starts_no_more() {
        fixture.parallelism = 1;
        FakeTopologyBuilder desired = services(10);
        AtomicInteger started = new AtomicInteger();
        var plan = fixture.plan(desired);
        fixture.onEvent = event -> {
            if (event instanceof Event.StepStarted && started.incrementAndGet() == 5) {
                fixture.stopSignal.request();
            }
        };

        ApplyResult result = fixture.apply(plan);

        assertThat(result.interrupted()).isTrue();
        assertThat(result.completed()).hasSize(5);
        assertThat(result.skipped()).hasSize(15);
        assertThat(fixture.events).contains(new Event.Stopping(1));
        fixture.stopSignal = new StopSignal();
        fixture.apply(desired);
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
        assertThat(fixture.fleet.objects()).hasSize(10);
    }

    @Test
    void a_second_stop_request_interrupts_running_steps_and_the_next_apply_resumes() throws Exception {
        FakeTopologyBuilder desired = new FakeTopologyBuilder()
                .resource("service.a")
                .resource("service.b")
                .dependsOn("service.a");
        CountDownLatch hanging = new CountDownLatch(1);
        fixture.fleet.hang("dress service.a", hanging);
        var plan = fixture.plan(desired);
        fixture.onEvent = event -> {
            if (event instanceof Event.Stopping) {
                fixture.stopSignal.request();
            }
        };
        Thread user = Thread.ofVirtual().start(() -> {
            try {
                hanging.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            fixture.stopSignal.request();
        });

        ApplyResult result = fixture.apply(plan);
        user.join();

        assertThat(result.interrupted()).isTrue();
        assertThat(result.failed()).isEmpty();
        assertThat(result.completed()).containsExactly("service.a/1-make");
        fixture.stopSignal = new StopSignal();
        fixture.apply(desired);
        assertThat(fixture.plan(desired).isEmpty()).isTrue();
    }

    @Test
    void a_thousand_resources_are_journaled_once_each() throws IOException {
        fixture.parallelism = 10;
        long small = journalBytes("small", 100);
        long large = journalBytes("large", 1000);

        assertThat(large).isBetween(9 * small, 11 * small);
    }

    private long journalBytes(String name, int count) throws IOException {
        CoreFixture isolated = new CoreFixture(Files.createDirectories(directory.resolve(name)));
        isolated.parallelism = 10;
        FakeTopologyBuilder desired = services(count);
        ApplyResult result = isolated.apply(desired);

        assertThat(result.completed()).hasSize(2 * count);
        assertThat(isolated.fleet.operations()).hasSize(2 * count);
        Path journal = isolated.directory.resolve(".skep/state/journal-1.jsonl");
        // One entry each to open and close the journal, two for each step, and one for each resource.
        assertThat(Files.readAllLines(journal)).hasSize(2 + 5 * count);
        assertThat(isolated.plan(desired).isEmpty()).isTrue();
        assertThat(isolated.state().resources().values())
                .allMatch(stored -> stored.outputs().get("id") instanceof Value.Text);
        assertThat(Values.textOf(
                        isolated.state().resources().firstEntry().getValue().spec(), "on"))
                .contains("place0");
        return Files.size(journal);
    }

    @Test
    void passive_steps_do_not_count_against_the_parallelism_limit() {
        fixture.parallelism = 2;
        FakeTopologyBuilder desired = new FakeTopologyBuilder();
        List.of("a", "b", "c", "d", "e").forEach(name -> desired.resource("service." + name, "color", "patient"));
        var plan = fixture.plan(desired);
        Phaser allFive = new Phaser(5);
        fixture.onEvent = event -> {
            if (event instanceof Event.StepStarted(String id, var step) && step.isPassive()) {
                try {
                    allFive.awaitAdvanceInterruptibly(allFive.arrive(), 1, TimeUnit.MINUTES);
                } catch (InterruptedException | TimeoutException e) {
                    throw new IllegalStateException(id + " kept the others from starting", e);
                }
            }
        };

        assertThat(fixture.apply(plan).failed()).isEmpty();
        assertThat(allFive.getPhase()).isEqualTo(1);
    }
}
