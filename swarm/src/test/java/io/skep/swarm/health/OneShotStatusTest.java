package io.skep.swarm.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class OneShotStatusTest {

    @ParameterizedTest
    @CsvSource({
        "true, none, complete, 120, true",
        "true, none, failed, 120, false",
        "true, none, complete, 86400, false",
        "true, on-failure, complete, 120, false",
        "likely, on-failure, complete, 120, true",
        "likely, on-failure, complete, 86400, false"
    })
    void only_a_command_that_has_succeeded_needs_no_task(
            String label, String condition, String state, long seconds, boolean isContent) {
        ObjectNode service = EngineJson.object();
        service.withObject("/Spec/Labels").put(OneShot.CANDIDATE_LABEL, label);
        service.withObject("/Spec/Mode/Replicated").put("Replicas", 1);
        service.withObject("/Spec/TaskTemplate/RestartPolicy").put("Condition", condition);
        Instant end = Instant.EPOCH.plusSeconds(seconds);
        ObjectNode task =
                EngineJson.object().put("CreatedAt", Instant.EPOCH.toString()).put("DesiredState", "shutdown");
        task.putObject("Status").put("State", state).put("Timestamp", end.toString());

        ServiceStatus status = ServiceStatus.of(
                new SwarmService(service), List.of(new SwarmTask(task)), List.of(), true, Optional.empty(), end);

        assertThat(status.hasAllTasks()).isEqualTo(isContent);
    }
}
