package io.skep.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.DataStays;
import io.skep.cli.scenarios.invariants.Invariant;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Checks that {@link DataStays} (guarantee 28) can fail. Each test does to the swarm what a faulty command would. */
@Tag("long")
class DataViolationsTest {

    private static final TopologyShape SHAPE = TopologyShape.parse("alpha=manager delta=worker echo=worker"
            + " +db=1 :volume-db=data :where-db=node.hostname==delta :stack=app :in-store=1 :in-gallery=1 :in-cache=3");

    private final SimulationHarness harness = new SimulationHarness("broken-data");
    private final Invariant dataStays = new DataStays();

    @BeforeEach
    void start_the_services() throws InterruptedException {
        assertThat(violationAfter(Operation.apply(SHAPE))).isEmpty();
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void detects_a_task_that_starts_on_another_node() throws InterruptedException {
        update("db", spec -> constrain(spec, "node.hostname==echo"));

        assertViolated("a task on echo starts with none of data of db, which is in data on delta");
    }

    @Test
    void detects_a_task_on_an_outdated_copy() throws InterruptedException {
        String file = SimulatedVolumes.dataFile("data");
        harness.world().write("echo", file, harness.world().file("delta", file).orElseThrow());
        assertThat(violation()).isEmpty();

        update("db", spec -> constrain(spec, "node.hostname==echo"));

        assertViolated("starts with only part of data of db");
    }

    @Test
    void detects_a_release_that_drops_an_anonymous_volume() throws InterruptedException {
        update("app_gallery", DataViolationsTest::release);

        assertViolated("starts with none of /uploads of gallery");
    }

    @Test
    void follows_a_service_to_a_volume_with_another_name() throws InterruptedException {
        update(
                "app_store",
                spec -> spec.withObject("/TaskTemplate/ContainerSpec/Mounts/0").put("Source", "shop_rows"));

        assertViolated("starts with none of /data of store, which is in app_rows");
    }

    @Test
    void detects_an_erased_volume() throws InterruptedException {
        harness.world().deleteDirectory("delta", "/var/lib/docker/volumes/data");

        assertViolated("no host has every write to data of db");
    }

    @Test
    void detects_a_second_writer() throws InterruptedException {
        update("db", spec -> spec.withObject("/Mode/Replicated").put("Replicas", 2));

        assertViolated("a second task writes to data of db on delta");
    }

    @Test
    void lets_scratch_files_a_vanished_host_and_a_destroy_pass() throws InterruptedException {
        update("app_cache", DataViolationsTest::release);
        assertThat(violation()).isEmpty();

        assertThat(violationAfter(Operation.event("vanish", "delta"))).isEmpty();
        assertThat(violationAfter(Operation.event("destroy", ""))).isEmpty();
    }

    private static void constrain(ObjectNode spec, String constraint) {
        spec.withObject("/TaskTemplate/Placement").putArray("Constraints").add(constraint);
    }

    private static void release(ObjectNode spec) {
        spec.withObject("/TaskTemplate/ContainerSpec").put("Image", "img:uploads-2");
    }

    private void update(String name, Consumer<ObjectNode> change) {
        FakeSwarm swarm = harness.world().swarms().iterator().next();
        SwarmService service = swarm.objects("services").stream()
                .map(SwarmService::new)
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        swarm.byHand("services", service.id(), stored -> change.accept(stored.withObject("/Spec")));
    }

    private void assertViolated(String detail) throws InterruptedException {
        assertThat(violation()).hasValueSatisfying(text -> assertThat(text).contains(detail));
    }

    /** An edit that is not applied changes nothing, so the invariant sees only what the test has done. */
    private Optional<String> violation() throws InterruptedException {
        return violationAfter(Operation.edit(SHAPE));
    }

    private Optional<String> violationAfter(Operation operation) throws InterruptedException {
        TrialResult result = harness.perform(operation);
        return dataStays.findViolation(harness, result);
    }
}
