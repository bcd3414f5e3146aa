package io.skep.swarm.service.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseAdviceTest {
    @ParameterizedTest
    @CsvSource({"0, is down: 0 of 4 tasks", "4, serves web:1 with 4 of 4 tasks", "5, serves web:1 with 5 tasks"})
    void a_count_is_never_more_than_its_total(int running, String expected) {
        SwarmTask task = new SwarmTask(EngineJson.parse("{\"Spec\":{\"ContainerSpec\":{\"Image\":\"web:1\"}}}"));

        ReleaseAdvice advice = new ReleaseAdvice(
                new SwarmService(EngineJson.object()),
                ServiceSpec.of(Entries.NONE),
                Collections.nCopies(running, task),
                4);

        assertThat(advice.toStep()).asString().contains(expected);
    }
}
