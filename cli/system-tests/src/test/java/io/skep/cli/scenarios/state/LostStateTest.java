package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies what a plan says before and after {@code skep recover} has rebuilt a lost state. */
class LostStateTest extends FleetFixture {

    @BeforeEach
    void applyAndLoseTheState() throws IOException {
        writeTopology("""
                skep { name = "shop" }
                variable "password" { sensitive = true }
                host "all" {
                  for_each = toset(["alpha", "bravo", "charlie"])
                  driver "simulated" {}
                  engine {
                    labels = { size = "small" }
                    prune { unused_for = "24h" }
                  }
                  swarm { role = "manager" }
                }
                network "front" {}
                secret "token" { value = var.password }
                config "page" { value = "hello" }
                volume "data" {
                  host = host.all["bravo"]
                  backup {
                    repository = "s3:https://backups.example/shop"
                    password   = "${var.password}-backup"
                    schedule   = "0 3 * * *"
                  }
                }
                service "db" {
                  image = "db:1"
                  env   = { PASSWORD = var.password }
                  mount { source = volume.data.name  target = "/data" }
                }
                service "web" {
                  image    = "web:1"
                  replicas = 2
                  networks = [network.front]
                  secret { source = secret.token }
                  config { source = config.page }
                }
                """);
        usePassword("the-first-password");
        succeed("apply", "-auto-approve");
        Files.move(directory.resolve(".skep/state"), directory.resolve("lost"));
        Files.delete(directory.resolve(".skep/state.json"));
    }

    @Test
    void recover_is_the_first_next_step() {
        assertThat(unwrappedOutput(1, "plan"))
                .containsPattern(
                        "Next steps, in order: If this topology's state is lost, rebuild it with `skep \\S+ recover`");
    }

    @Test
    void what_matches_the_topology_is_neither_created_nor_restarted() {
        succeed("recover", "-auto-approve");

        assertThat(unwrap(succeed("plan")))
                .contains("0 to add", "no service restarts")
                .doesNotContain("host.all", "engine.all", "node.all", "service.", "outside");
        succeed("apply", "-auto-approve");
        assertNoChanges();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas = 2       | replicas = 3                 | service.web will be updated in place
            "db:1"             | "db:2"                       | service.db will be updated in place
            "hello"            | "goodbye"                    | config.page
            "small"            | "large"                      | 3 engines will be updated in place
            "24h"              | "48h"                        | prune.all
            "0 3 * * *"        | "0 4 * * *"                  | backup.data will be updated in place
            driver "simulated" {} | driver "simulated" { boot = "1s" } | skep takes it over
            """)
    void an_edit_that_was_never_applied_is_planned(String before, String after, String planned) throws IOException {
        edit(before, after);
        succeed("recover", "-auto-approve");

        assertThat(unwrap(succeed("plan"))).contains(planned).doesNotContain("outside");
        succeed("apply", "-auto-approve");
        assertNoChanges();
    }

    @Test
    void a_new_password_reaches_all_that_use_it() {
        usePassword("the-second-password");
        succeed("recover", "-auto-approve");

        assertThat(unwrap(succeed("plan")))
                .contains("secret.token", "service.db will be updated", "backup.data")
                .doesNotContain("-password");
    }

    private void usePassword(String password) {
        skep = skep.with(Map.of("SKEP_VAR_password", password));
    }
}
