package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.log.DebugLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Isolated, because the debug log belongs to the process. {@code SecretsAndConfigsTest} repeats this over SSH. */
@Isolated
class CanarySecretTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            variable "password" {
              type      = string
              sensitive = true
            }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            secret "db" { value = var.password }
            service "web" {
              image = "web:1"
              env   = { PASSWORD = var.password }
              secret { source = secret.db }
            }
            """;

    private final StringBuilder outputs = new StringBuilder();
    private Path log;

    @BeforeEach
    void setUp() throws IOException {
        writeTopology(TOPOLOGY);
        log = directory.resolve("debug.log");
        skep = skep.with(Map.of("SKEP_LOG_PATH", log.toString()));
    }

    @AfterEach
    void stopLog() {
        DebugLog.setSink(null);
    }

    @Test
    void a_secret_appears_in_no_report_and_not_in_the_debug_log() {
        runSuccessfully("apply -auto-approve -var=password=canary-one");
        runSuccessfully("apply -auto-approve -var=password=canary-two");
        runReports(0);

        assertThat(outputs)
                .contains("skep_swarm_up", "\"check\":\"quorum\"", "\"action\":\"replace\",\"address\":\"secret.db\"");
        assertNoCanary();
    }

    @Test
    void a_secret_that_a_crashing_task_prints_appears_in_no_report() {
        runSuccessfully("apply -auto-approve -var=password=canary-one");
        world.swarms().forEach(swarm -> swarm.crashes("web:1", "cannot log in with canary-two"));
        RunResult failed = run("apply -auto-approve -var=password=canary-two");
        assertThat(failed.exit()).as(failed.out() + failed.err()).isNotZero();
        runReports(1);

        assertThat(runSuccessfully("history 2")).contains("Error: service.web", "non-zero exit (1)");
        assertNoCanary();
    }

    private void runReports(int doctorExitCode) {
        String variable = " -var=password=canary-two";
        for (String report : List.of("status -prometheus", "history", "history 2", "history 2 -json")) {
            runSuccessfully(report + variable);
        }
        assertThat(run("doctor" + variable).exit()).isEqualTo(doctorExitCode);
        assertThat(run("doctor -json" + variable).out()).contains("\"findings\"");
    }

    private void assertNoCanary() {
        String base64 = Base64.getEncoder().encodeToString("canary".getBytes(StandardCharsets.UTF_8));
        assertThat(outputs).doesNotContain("canary", base64, "SWMTKN");
        assertThat(log)
                .content()
                .contains("[DEBUG] ssh ", "/secrets/create", "/services/create")
                .doesNotContain("canary", base64, "SWMTKN");
    }

    private String runSuccessfully(String command) {
        RunResult result = run(command);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    private RunResult run(String command) {
        RunResult result = skep.run(command.split(" ", -1));
        outputs.append(result.out()).append(result.err());
        return result;
    }
}
