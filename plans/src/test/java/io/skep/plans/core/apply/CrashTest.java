package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.fake.FakeFleet.FakeObject;
import io.skep.plans.fake.FakeValueResolver;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that, wherever skep is killed, the next plan and apply converge: nothing is created twice, nothing is
 * orphaned, and the following plan is empty.
 */
@Tag("long")
class CrashTest {
    private static final FakeTopologyBuilder SMALL = new FakeTopologyBuilder()
            .resource("host.h", "size", "small")
            .resource("net.n", "color", "red")
            .with("labels", Values.textEntries(Map.of("a", "1", "b", "2")))
            .dependsOn("host.h")
            .resource("service.s")
            .with("from", FakeValueResolver.output("host.h", "id"))
            .with("password", new FakeValueResolver(Map.of("canary", "CANARY-4711")).secret("canary"))
            .dependsOn("net.n", "host.h");
    private static final FakeTopologyBuilder CHANGED = new FakeTopologyBuilder()
            .resource("host.h", "size", "small")
            .resource("net.n", "color", "blue")
            .with("labels", Values.textEntries(Map.of("b", "3")))
            .dependsOn("host.h")
            .resource("service.s", "color", "blue")
            .dependsOn("net.n", "host.h");
    private static final FakeTopologyBuilder REPLACED = new FakeTopologyBuilder()
            .resource("host.h", "size", "large")
            .resource("net.n", "color", "red")
            .dependsOn("host.h")
            .resource("service.s")
            .with("from", FakeValueResolver.output("host.h", "id"))
            .dependsOn("net.n", "host.h");

    @TempDir
    Path directory;

    @Test
    void converges_after_a_crash_at_any_point_of_a_create() throws Exception {
        crashAtEveryPoint(new FakeTopologyBuilder(), SMALL);
    }

    @Test
    void converges_after_a_crash_at_any_point_of_an_update() throws Exception {
        crashAtEveryPoint(SMALL, CHANGED);
    }

    @Test
    void converges_after_a_crash_at_any_point_of_a_replacement() throws Exception {
        crashAtEveryPoint(SMALL, REPLACED);
    }

    @Test
    void converges_after_a_crash_at_any_point_of_a_destroy() throws Exception {
        crashAtEveryPoint(SMALL, new FakeTopologyBuilder());
    }

    @Test
    void destroys_partially_created_resources_that_were_removed_from_the_topology() throws Exception {
        int crashPoint = 0;
        boolean crashed = true;
        while (crashed) {
            CoreFixture fixture = new CoreFixture(newDirectory("unwanted", crashPoint));
            crashed = fixture.applyWithCrash(SMALL, crashPoint++);
            fixture.apply(new FakeTopologyBuilder());
            assertThat(fixture.fleet.objects()).isEmpty();
            assertThat(fixture.state().resources()).isEmpty();
        }
        assertThat(crashPoint).isGreaterThan(10);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void random_topologies_survive_random_kills(long seed) throws Exception {
        Random random = new Random(seed);
        CoreFixture fixture = new CoreFixture(newDirectory("random", seed));
        fixture.parallelism = 1 + random.nextInt(6);
        for (int round = 0; round < 6; round++) {
            FakeTopologyBuilder desired = randomTopology(random);
            for (int kills = random.nextInt(4); kills > 0; kills--) {
                fixture.applyWithCrash(desired, random.nextInt(40));
            }
            if (random.nextInt(3) > 0) {
                assertConverges(fixture, desired, "seed " + seed + ", round " + round);
            }
        }
        assertConverges(fixture, new FakeTopologyBuilder(), "seed " + seed + ", at the end");
    }

    private void crashAtEveryPoint(FakeTopologyBuilder before, FakeTopologyBuilder after) throws Exception {
        int crashPoint = 0;
        boolean crashed = true;
        while (crashed) {
            CoreFixture fixture = new CoreFixture(newDirectory("every", crashPoint));
            fixture.apply(before);
            long serial = fixture.state().serial();
            crashed = fixture.applyWithCrash(after, crashPoint);
            assertThat(fixture.state().serial()).isGreaterThanOrEqualTo(serial);
            assertConverges(fixture, after, "killed at crash point " + crashPoint);
            crashPoint++;
        }
        assertThat(crashPoint).isGreaterThan(12);
    }

    private static void assertConverges(CoreFixture fixture, FakeTopologyBuilder desired, String description) {
        assertThat(fixture.apply(fixture.plan(desired)).isComplete())
                .as(description)
                .isTrue();
        Plan next = fixture.plan(desired);
        assertThat(CoreFixture.changeSummaries(next)).as(description).isEmpty();
        assertThat(next.drift()).as(description).isEmpty();
        SortedSet<String> expected = desired.topology().resources().keySet().stream()
                .map(Address::toString)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(fixture.fleet.objects().stream()
                        .map(FakeObject::address)
                        .sorted()
                        .toList())
                .as(description)
                .isEqualTo(List.copyOf(expected));
        State state = fixture.state();
        assertThat(state.resources().keySet().stream().map(Address::toString))
                .as(description)
                .containsExactlyElementsOf(expected);
        assertThat(state.resources().values()).as(description).noneMatch(ResourceState::isPending);
        for (FakeObject thing : fixture.fleet.objects()) {
            assertThat(state.resource(Address.parse(thing.address()))
                            .map(stored -> stored.outputs().get("id")))
                    .as(description)
                    .contains(Values.text(thing.id()));
        }
    }

    private static FakeTopologyBuilder randomTopology(Random random) {
        FakeTopologyBuilder desired = new FakeTopologyBuilder();
        List<String> kinds = List.of("host", "net", "node", "service");
        int count = 1 + random.nextInt(10);
        for (int index = 0; index < count; index++) {
            desired.resource(name(kinds, index), "size", random.nextInt(4) == 0 ? "large" : "small");
            if (random.nextBoolean()) {
                desired.with("color", Values.text("c" + random.nextInt(3)));
            }
            if (random.nextBoolean()) {
                desired.with("labels", Values.textEntries(Map.of("l" + random.nextInt(3), "x")));
            }
            if (random.nextBoolean()) {
                desired.with("on", Values.text("place" + random.nextInt(2)));
            }
            for (int dependency = 0; dependency < index; dependency++) {
                if (random.nextInt(4) == 0) {
                    desired.dependsOn(name(kinds, dependency));
                    if (random.nextBoolean()) {
                        desired.with("from", FakeValueResolver.output(name(kinds, dependency), "id"));
                    }
                }
            }
        }
        return desired;
    }

    private static String name(List<String> kinds, int index) {
        return kinds.get(index % kinds.size()) + ".t" + index;
    }

    private Path newDirectory(String name, long number) throws IOException {
        return Files.createDirectories(directory.resolve(name + number));
    }
}
