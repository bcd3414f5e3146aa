package io.skep.cli.simulation.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulation.releases.StackObserver.Snapshot;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarms;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Checks that the invariants of a {@link ReleaseRun} can fail. Each test shows them what a faulty command would do. */
class ReleaseViolationsTest {
    private static final StackValues GOOD = values("");
    private static final StackValues BAD = values(":web=2 :worker=2 :COLOR=2");
    private static final StackValues HALF = values(":worker=2");
    private static final Optional<KnownRelease> FIRST = Optional.of(new KnownRelease(1, List.of(GOOD), true));
    private static final Optional<Integer> KILLED = Optional.empty();

    /** The update is sent as {@code docker service update} sends it: with no image on the node beforehand. */
    @ParameterizedTest
    @CsvSource({"stop-first, pause, true", "stop-first, rollback, true", "start-first, rollback, false"})
    void detects_a_task_that_stops_for_an_image_that_cannot_be_had(String order, String onFailure, boolean violates)
            throws Exception {
        FakeSwarms swarms = new FakeSwarms();
        EngineApi api = new EngineApi("a", new FakeEngine("a", "10.0.0.1", swarms));
        api.post(ApiPath.to("/swarm/init"), EngineJson.parse("{\"Spec\":{}}"));
        swarms.registry().push("worker:1");
        ObjectNode spec = EngineJson.object().put("Name", "worker");
        spec.putObject("UpdateConfig").put("Order", order).put("FailureAction", onFailure);
        ObjectNode container = spec.withObject("/TaskTemplate/ContainerSpec").put("Image", "worker:1");
        String id = api.createService(spec, RegistryAuth.NONE);
        StackObserver observer = new StackObserver(swarms.all().values());
        observer.startCommand("");

        container.put("Image", "worker:2");
        api.updateService(id, _ -> spec);

        ObservedCommand update = new ObservedCommand(
                "apply",
                Optional.of(1),
                "",
                GOOD,
                Optional.empty(),
                false,
                at(GOOD),
                at(GOOD),
                true,
                observer.traces());
        assertThat(new ImagesComeFirst().findViolation(update).isPresent()).isEqualTo(violates);
    }

    @Test
    void detects_a_rollback_that_stops_half_way() {
        assertThat(new RollbackIsWhole().findViolation(rollback(Optional.of(0), GOOD)))
                .isEmpty();
        assertThat(new RollbackIsWhole().findViolation(rollback(Optional.of(0), HALF)))
                .isPresent();
        assertThat(new RollbackIsWhole().findViolation(rollback(Optional.of(6), HALF)))
                .isPresent();
    }

    @Test
    void detects_an_apply_that_succeeds_beside_an_unfinished_rollback() {
        ReleaseInvariant invariant = new RollbackIsWhole();

        assertThat(invariant.findViolation(rollback(KILLED, HALF))).isEmpty();
        assertThat(invariant.findViolation(apply(0, BAD, HALF, HALF))).isPresent();
    }

    @Test
    void detects_an_edit_that_brings_a_rolled_back_value_back_or_is_left_out() {
        ReleaseInvariant invariant = new HoldKeepsValues();
        StackValues edited = values(":web=2 :worker=2 :COLOR=2 :SIZE=3");
        assertThat(invariant.findViolation(rollback(Optional.of(0), GOOD))).isEmpty();

        assertThat(invariant.findViolation(apply(0, edited, GOOD, values(":SIZE=3"))))
                .isEmpty();
        assertThat(invariant.findViolation(apply(0, edited, GOOD, edited))).isPresent();
        assertThat(invariant.findViolation(apply(6, edited, GOOD, HALF))).isPresent();
        assertThat(invariant.findViolation(apply(0, edited, GOOD, GOOD))).isPresent();
    }

    @Test
    void detects_a_status_that_names_another_release() {
        AtomicLong named = new AtomicLong(1);
        ReleaseInvariant invariant = new StatusNamesRelease(named::get);
        assertThat(invariant.findViolation(apply(0, GOOD, GOOD, GOOD))).isEmpty();
        assertThat(invariant.findViolation(apply(0, BAD, GOOD, BAD))).isPresent();

        named.set(2);
        assertThat(invariant.findViolation(apply(6, BAD, GOOD, HALF))).isPresent();
        assertThat(invariant.findViolation(apply(0, BAD, HALF, BAD))).isEmpty();
        assertThat(invariant.findViolation(rollback(Optional.of(0), GOOD))).isPresent();
    }

    @Test
    void detects_a_needless_refusal_and_a_failed_release_that_stays() {
        ReleaseInvariant invariant = new ReleasesGoThrough();
        assertThat(invariant.findViolation(apply(0, GOOD, GOOD, GOOD))).isEmpty();

        assertThat(invariant.findViolation(apply(8, BAD, GOOD, GOOD))).isPresent();
        assertThat(invariant.findViolation(apply(10, values(":web=2-bad :worker=2"), GOOD, HALF)))
                .isPresent();
    }

    private static ObservedCommand apply(int exitCode, StackValues files, StackValues before, StackValues after) {
        return new ObservedCommand(
                "apply",
                Optional.of(exitCode),
                "",
                files,
                Optional.empty(),
                true,
                at(before),
                at(after),
                !before.equals(after),
                List.of());
    }

    private static ObservedCommand rollback(Optional<Integer> exitCode, StackValues after) {
        return new ObservedCommand("rollback", exitCode, "", BAD, FIRST, true, at(BAD), at(after), true, List.of());
    }

    private static Snapshot at(StackValues values) {
        return new Snapshot(values, true, Set.of());
    }

    private static StackValues values(String settings) {
        return StackProject.of(settings).values();
    }
}
