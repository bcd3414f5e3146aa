package io.skep.swarm.service.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.document.SwarmTask;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class RolloutFailureTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failed   | shutdown | any  | the error
            rejected | shutdown | any  | the error
            complete | shutdown | any  | exited with status 0, by itself or because it failed its health check
            complete | shutdown | none |
            complete | complete | any  |
            shutdown | shutdown | any  |
            running  | running  | any  |
            """)
    void explains_only_tasks_that_should_have_kept_running(String state, String desired, String restart, String error) {
        ObjectNode task = JsonNodeFactory.instance.objectNode().put("DesiredState", desired);
        task.putObject("Status").put("State", state).put("Err", "the error");
        task.putObject("Spec").putObject("RestartPolicy").put("Condition", restart);

        assertThat(RolloutFailure.taskError(new SwarmTask(task))).isEqualTo(Optional.ofNullable(error));
    }
}
