package io.skep.swarm.service.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.rollout.RolloutMonitor.RolloutStatus;
import io.skep.swarm.service.spec.ServiceDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests services whose tasks run to completion. */
class JobTest {

    private static final Address MIGRATE = Address.of("service", "migrate");
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private final ServiceType type = new ServiceType();

    @Test
    void a_job_finishes_when_enough_tasks_complete_and_matches_its_spec() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        Entries job = job(3);

        fleet.context.run(create(job));

        assertThat(fleet.context.lines()).contains("migrate.2 on b complete");
        assertThat(EngineJson.write(fleet.swarmOf("a")
                        .objects("services")
                        .getFirst()
                        .path("Spec")
                        .path("Mode")))
                .isEqualTo("{\"ReplicatedJob\":{\"TotalCompletions\":3,\"MaxConcurrent\":1}}");
        assertThat(((Observed.Present) fleet.context.connectReadOnly(type, MIGRATE, Optional.of(job))).values())
                .isEqualTo(job);
    }

    @Test
    void a_global_job_has_no_replicas() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        Entries job = ServiceDocument.normalize(minimalSpec("global-job"));

        fleet.context.run(create(job));

        assertThat(fleet.context.lines()).contains("migrate on a complete", "migrate on b complete");
        assertThat(((Observed.Present) fleet.context.connectReadOnly(type, MIGRATE, Optional.of(job)))
                        .values()
                        .entries())
                .doesNotContainKey("replicas")
                .containsEntry("mode", Values.text("global-job"));
    }

    @Test
    void a_job_with_a_running_task_is_not_finished() {
        RolloutMonitor monitor = new RolloutMonitor("migrate", job(1), Set.of(), START, _ -> {});

        assertThat(monitor.evaluate(snapshot("running"), START.plusSeconds(9)))
                .isEqualTo(new RolloutStatus.InProgress());
        assertThat(monitor.evaluate(snapshot("complete"), START.plusSeconds(10)))
                .isEqualTo(new RolloutStatus.Converged());
    }

    @Test
    void reports_a_job_specific_error_when_tasks_keep_failing() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.swarmOf("a").lacks("tool:1");

        assertThatThrownBy(() -> fleet.context.run(create(job(2))))
                .hasMessageContaining("Job migrate did not finish")
                .hasMessageContaining("0 of 2 tasks are complete");
    }

    private static RolloutSnapshot snapshot(String state) {
        SwarmTask task = RolloutMonitorTest.task("t1", 1, state, "complete", "");
        return new RolloutSnapshot(1, List.of(task), 0, List.of(), "", "", Duration.ZERO, Map.of("n1", "a"));
    }

    private List<Step> create(Entries spec) {
        return type.createSteps(new Change.Create(MIGRATE, spec, false), new FakePlanContext());
    }

    private static Entries job(long tasks) {
        return ServiceDocument.normalize(minimalSpec("replicated-job").with("replicas", Values.number(tasks)));
    }

    private static Entries minimalSpec(String mode) {
        return Entries.NONE
                .with("image", Values.text("tool:1"))
                .with("mode", Values.text(mode))
                .with("constraints", Values.texts(List.of()))
                .with("networks", Values.texts(List.of()))
                .with("endpoint_mode", Values.text("vip"))
                .with("env", Entries.NONE)
                .with("labels", Entries.NONE)
                .with("wait", Values.text("1m"));
    }
}
