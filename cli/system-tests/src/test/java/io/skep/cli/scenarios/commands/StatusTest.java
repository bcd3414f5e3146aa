package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the table and JSON output of {@code skep status}. */
class StatusTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              count = 3
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            network "back" { subnet = "10.20.0.0/28" }
            service "web" {
              image    = "web:1"
              replicas = 2
              networks = [network.back]
            }
            """;

    @BeforeEach
    void setUp() throws IOException {
        writeTopology(TOPOLOGY);
    }

    @Test
    void suggests_apply_when_the_state_is_empty() {
        RunResult result = expect(0, "status");
        assertThat(result.out()).contains("No resources are in the state.", " apply");
    }

    @Test
    void shows_a_healthy_swarm_in_tables() {
        skep.run("apply", "-auto-approve");
        RunResult result = expect(0, "status", "-full");
        assertThat(result.out())
                .contains("Managers: 3 of 3 reachable; can tolerate 1 manager failure")
                .containsPattern("m-0 +leader +ready +active")
                .containsPattern("web +replicated +2/2 +web:1")
                .containsPattern("back +10.20.0.0/28 +\\d+ of 13 \\(\\d+%\\)")
                .contains("No drift.");
    }

    @Test
    void leaves_out_a_column_that_no_row_fills() throws IOException {
        writeTopology("host \"plain\" {\n  driver \"simulated\" {}\n}\n");
        succeed("apply", "-auto-approve");

        assertThat(succeed("status")).containsPattern("HOST +ADDRESS +STATUS\nplain +\\S+ +running\n\nAll is well.\n$");
    }

    @Test
    void names_a_full_disk_as_doctor_does_and_takes_it_for_no_drift() {
        skep.run("apply", "-auto-approve");
        world.fillDisk("m-2", true);
        String problem = "m-2: only 1 MB of disk space is free in the engine's data root";

        assertThat(expect(0, "status").out()).contains("Error: " + problem, "the disk at / is full");
        assertThat(expect(0, "status", "-prometheus").out())
                .contains("check=\"disk\",subject=\"m-2\"} 1")
                .containsPattern("skep_resources_drifted\\{.*} 0");
        assertThat(expect(1, "doctor").out()).containsOnlyOnce(problem);
        expect(0, "plan", "-detailed-exitcode");

        world.fillDisk("m-2", false);
        assertThat(expect(0, "status").out()).doesNotContain("disk");
    }

    @Test
    void reports_a_manager_that_is_down() {
        skep.run("apply", "-auto-approve");
        world.cut("m-2", Duration.ofHours(1));
        RunResult result = expect(0, "status", "-full");
        assertThat(result.out())
                .contains(
                        "Managers: 2 of 3 reachable; cannot tolerate a manager failure",
                        "The swarm will lose quorum if one reachable manager fails",
                        "Error: m-2: the host is unreachable")
                .containsPattern("m-2 +\\S+ +unreachable");
    }

    @Test
    void shows_the_engine_error_of_a_node_with_an_expired_certificate() {
        skep.run("apply", "-auto-approve");
        world.engine("m-2").member().setStateAndError("error", "x509: certificate has expired or is not yet valid");

        assertThat(skep.run("status").out())
                .contains("Error: m-2: ", "its engine reports: x509: certificate has expired or is not yet valid");
    }

    @Test
    void turning_autolock_on_is_no_drift() throws IOException {
        skep.run("apply", "-auto-approve");
        writeTopology(TOPOLOGY.replace("swarm {}", "swarm { autolock = true }"));
        succeed("apply", "-auto-approve");

        assertThat(skep.run("status", "-full").out()).contains("No drift.");
        assertThat(skep.run("plan", "-refresh-only").out()).doesNotContain("locked");
        writeTopology(TOPOLOGY);
        assertThat(skep.run("plan").out()).doesNotContain("outside");
    }

    @Test
    void prints_the_status_as_json() {
        skep.run("apply", "-auto-approve");
        RunResult result = expect(0, "status", "-json");
        assertThat(result.out())
                .contains("\"managers\":3,\"reachable_managers\":3,\"managers_that_may_fail\":1")
                .contains("\"name\":\"web\",\"ours\":true,\"mode\":\"replicated\",\"running\":2,\"wanted\":2");
    }

    @Test
    void reports_a_stopped_host_as_stopped_and_not_as_drift() {
        skep.run("apply", "-auto-approve");
        skep.run("stop", "m-2", "-auto-approve");

        String status = skep.run("status", "-full").out();
        String raftView = "m-2   manager (unreachable)  down";

        assertThat(status).contains("Managers: 2 of 3 reachable", raftView);
        assertThat(status.replace(raftView, ""))
                .contains("m-2: the host is stopped.", " start m-2")
                .doesNotContain("outside of skep", "is unreachable", " activate");
        assertThat(skep.run("status", "-json").out()).contains("\"state\":\"stopped\"", "m-2: the host is stopped");
    }

    @Test
    void prints_a_warning_for_several_hosts_once_and_keeps_each_in_json() {
        skep.run("apply", "-auto-approve");
        skep.run("stop", "-all", "-auto-approve");

        assertThat(skep.run("status").out())
                .containsOnlyOnce("the host is stopped.")
                .contains("m-0: the host is stopped.", " start -all", "The same applies to m-1, m-2.");
        assertThat(skep.run("status", "-json").out())
                .contains("m-1: the host is stopped.", "m-2: the host is stopped.");
    }

    @Test
    void shows_the_host_names_that_commands_accept() throws IOException {
        write("db.hcl", """
                host "db" {
                  name = "database"
                  driver "simulated" {}
                }
                """);

        assertThat(skep.run("apply", "-auto-approve").out()).contains("Initialize the swarm on m-0");
        assertThat(skep.run("status").out())
                .contains("\nm-1 ", "\ndb (database) ")
                .doesNotContain("m[");
        assertThat(skep.run("doctor", "-no-ports").out()).contains("\ndb (database) ");
        assertThat(skep.run("doctor", "-no-ports", "-json").out()).contains("\"name\":\"database\"");
        assertThat(skep.run("audit").out()).contains("db (database)");
        succeed("stop", "database", "-auto-approve");
        assertThat(skep.run("status").out()).contains("database: the host is stopped.");
    }

    @Test
    void reports_the_unfinished_changes_of_a_failed_apply() throws IOException {
        writeTopology(TOPOLOGY.replace("engine {}", "engine { version = \"28.3\" }"));
        skep.run("apply", "-auto-approve");

        assertThat(skep.run("status", "-full").out())
                .contains("not created", "engine.m[0] has an unfinished change")
                .doesNotContain("No drift");
        assertThat(skep.run("status", "-json").out()).contains("\"unfinished\":[\"engine.m[0]\"");
    }
}
