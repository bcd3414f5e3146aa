package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.harness.TaskWrites;
import io.skep.plans.log.DebugLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Isolated, because the debug log belongs to the process. */
@Isolated
class AnonymousVolumeSearchTest extends FleetFixture {

    @AfterEach
    void stopLog() {
        DebugLog.setSink(null);
    }

    @Test
    void only_a_host_whose_task_has_an_anonymous_volume_is_searched() throws IOException {
        writeTopology("""
                host "m" {
                  count = 3
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                service "web" {
                  image = "web:1"
                  mode  = "global"
                }
                service "cms" { image = "cms:1" }
                """);
        succeed("apply", "-auto-approve");
        assertThat(searchesOfDestroyPlan("before.log")).isZero();

        TaskWrites.write(world, "cms", "/uploads");

        assertThat(searchesOfDestroyPlan("after.log")).isOne();
    }

    private long searchesOfDestroyPlan(String logName) throws IOException {
        Path log = directory.resolve(logName);
        skep = skep.with(Map.of("SKEP_LOG_PATH", log.toString()));
        succeed("plan", "-destroy");
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("skep-task-files"))
                .count();
    }
}
