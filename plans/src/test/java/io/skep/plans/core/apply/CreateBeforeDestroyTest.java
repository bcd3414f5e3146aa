package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.fake.FakeFleet.FakeObject;
import io.skep.plans.fake.FakeValueResolver;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests create-before-destroy replacements. After a crash at any point, neither instance is lost and the next apply
 * converges.
 */
@Tag("long")
class CreateBeforeDestroyTest {
    @TempDir
    Path directory;

    private static FakeTopologyBuilder topologyWith(String name, String color) {
        return new FakeTopologyBuilder()
                .resource("net.n", "name", name, "color", color)
                .createBeforeDestroy()
                .resource("service.s")
                .with("from", FakeValueResolver.output("net.n", "id"))
                .dependsOn("net.n")
                .resource("service.t", "color", "grey")
                .dependsOn("net.n");
    }

    @Test
    void destroys_the_old_instance_after_its_dependents_are_updated() throws Exception {
        CoreFixture fixture = newFixture("order", 0);
        fixture.apply(topologyWith("one", "red"));

        Plan plan = fixture.plan(topologyWith("two", "red"));

        assertThat(CoreFixture.changeSummaries(plan)).containsExactly("+/- net.n", "~ service.s");
        assertThat(fixture.plan(topologyWith("two", "red"))).isEqualTo(plan);
        fixture.apply(plan);
        assertThat(fixture.fleet.operations())
                .endsWith("make two", "dress two", "dress service.s", "strip one", "remove one");
        assertConverged(fixture, topologyWith("two", "red"), "two", "done");
    }

    @Test
    void a_plan_is_stale_if_the_old_instance_changed() throws Exception {
        CoreFixture fixture = newFixture("stale", 0);
        fixture.apply(topologyWith("one", "red"));
        Plan plan = fixture.plan(topologyWith("two", "red"));
        fixture.fleet.changeExternally("one", "color", Values.text("green"));

        assertThat(catchThrowable(() -> fixture.apply(plan))).isInstanceOf(StalePlanException.class);
        assertThat(fixture.fleet.objects()).hasSize(3);
    }

    @Test
    void finishes_the_replacement_after_a_crash_at_any_point() throws Exception {
        crashAtEveryPoint("on", "two");
    }

    @Test
    void reverts_to_the_old_instance_after_a_crash_at_any_point() throws Exception {
        crashAtEveryPoint("back", "one");
    }

    @Test
    void switches_to_a_third_instance_after_a_crash_at_any_point() throws Exception {
        crashAtEveryPoint("third", "three");
    }

    @Test
    void destroys_both_instances_after_a_crash_at_any_point() throws Exception {
        int crashPoint = 0;
        boolean crashed = true;
        while (crashed) {
            CoreFixture fixture = newFixture("down", crashPoint);
            fixture.apply(topologyWith("one", "red"));
            crashed = fixture.applyWithCrash(topologyWith("two", "red"), crashPoint++);
            fixture.apply(new FakeTopologyBuilder());
            assertThat(fixture.fleet.objects())
                    .as("killed at crash point " + crashPoint)
                    .isEmpty();
            assertThat(fixture.state().resources()).isEmpty();
        }
        assertThat(crashPoint).isGreaterThan(12);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void random_names_survive_random_kills(long seed) throws Exception {
        Random random = new Random(seed);
        CoreFixture fixture = newFixture("random", (int) seed);
        List<String> names = List.of("one", "two", "three");
        for (int round = 0; round < 12; round++) {
            String name = names.get(random.nextInt(names.size()));
            fixture.applyWithCrash(topologyWith(name, "red"), random.nextInt(30));
            if (random.nextInt(3) == 0) {
                FakeTopologyBuilder desired = topologyWith(name, "blue");
                assertThat(fixture.apply(fixture.plan(desired)).isComplete()).isTrue();
                assertConverged(fixture, desired, name, "seed " + seed + ", round " + round);
            }
        }
    }

    private void crashAtEveryPoint(String title, String next) throws Exception {
        int crashPoint = 0;
        boolean crashed = true;
        while (crashed) {
            CoreFixture fixture = newFixture(title, crashPoint);
            fixture.apply(topologyWith("one", "red"));
            crashed = fixture.applyWithCrash(topologyWith("two", "red"), crashPoint);
            FakeTopologyBuilder desired = topologyWith(next, "red");
            assertThat(fixture.fleet.objects().stream().map(FakeObject::address))
                    .containsAnyOf("one", "two");
            assertThat(fixture.apply(fixture.plan(desired)).isComplete()).isTrue();
            assertConverged(fixture, desired, next, "killed at crash point " + crashPoint);
            crashPoint++;
        }
        assertThat(crashPoint).isGreaterThan(12);
    }

    private static void assertConverged(
            CoreFixture fixture, FakeTopologyBuilder desired, String name, String description) {
        Plan next = fixture.plan(desired);
        assertThat(CoreFixture.changeSummaries(next)).as(description).isEmpty();
        assertThat(next.isEmpty()).as(description).isTrue();
        assertThat(next.drift()).as(description).isEmpty();
        assertThat(fixture.fleet.objects().stream().map(FakeObject::address))
                .as(description)
                .containsExactlyInAnyOrder(name, "service.s", "service.t");
        assertThat(fixture.state().resources().keySet())
                .as(description)
                .containsExactly(Address.of("net", "n"), Address.of("service", "s"), Address.of("service", "t"));
        assertThat(fixture.state().resources().values()).as(description).noneMatch(ResourceState::isPending);
    }

    private CoreFixture newFixture(String title, int number) throws IOException {
        return new CoreFixture(Files.createDirectories(directory.resolve(title + number)));
    }
}
