package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.warning.CommandWarnings;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what skep reports, and how the user can recover, when two of three managers are lost. */
class LostManagersTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              count = 3
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm { data_path_port = 7777 }
            service "web" { image = "web:1" }
            """;

    @BeforeEach
    void createThreeManagers() throws IOException {
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
    }

    @Test
    void reports_unreachable_managers_and_plans_nothing() {
        world.cut("m-1", Duration.ofHours(1));
        world.cut("m-2", Duration.ofHours(1));

        assertThat(output(1, "status"))
                .contains(
                        "lost quorum: only 1 of its 3 managers responds (m-0)",
                        "skep -chdir=" + directory + " swarm recover");
        assertThat(output(1, "plan")).contains("lost quorum", "skep -chdir=" + directory + " swarm recover");
        assertThat(output(1, "apply", "-auto-approve")).contains("lost quorum");
    }

    @Test
    void the_preview_of_a_recovery_names_the_services_that_may_restart_and_their_data() throws IOException {
        write("db.hcl", """
                service "db" {
                  image = "db:1"
                  mount { source = "data"  target = "/data"  read_only = true }
                }
                """);
        succeed("apply", "-auto-approve");
        world.vanish("m-1");
        world.vanish("m-2");

        assertThat(unwrappedOutput(8, "swarm", "recover"))
                .contains("be down", "db", "web", VolumeWarnings.DATA_LEFT_BEHIND.label());
    }

    @Test
    void an_ordinary_plan_does_not_recreate_managers_whose_hosts_are_missing() throws Exception {
        world.vanish("m-1");
        world.vanish("m-2");

        assertThat(output(8, "plan"))
                .contains(
                        "The swarm has lost its quorum", "The hosts of 2 of 3 managers are missing", " swarm recover");
        assertThat(output(8, "apply", "-auto-approve")).contains("The swarm has lost its quorum");
        assertThat(world.names()).containsExactly("m-0");
    }

    @Test
    void recovery_requires_the_disaster_flag_and_confirmation() throws Exception {
        world.vanish("m-1");
        world.vanish("m-2");

        assertThat(output(8, "swarm", "recover", "-auto-approve"))
                .contains("its log ends at index 40 of term 2", "will be lost", "swarm recover -disaster");
        assertThat(output(1, "swarm", "recover", "-disaster")).contains("swarm recover -disaster -auto-approve");
        assertThat(declined("swarm", "recover", "-disaster")).contains("Canceled.");
        assertThat(world.swarms()).noneMatch(swarm -> swarm.holds());
    }

    @Test
    void recovery_leaves_one_manager_and_apply_restores_the_others() throws Exception {
        world.vanish("m-1");
        world.vanish("m-2");

        assertThat(output(0, "swarm", "recover", "-disaster", "-auto-approve"))
                .contains("The swarm now runs with one manager", " apply");
        assertThat(output(0, "swarm", "recover", "-disaster", "-auto-approve")).contains("nothing to recover");
        succeed("apply", "-auto-approve");

        assertThat(output(0, "status", "-full")).contains("Managers: 3 of 3 reachable", "No drift.");
        assertNoChanges();
    }

    @Test
    void finishing_an_interrupted_recovery_requires_the_disaster_flag() throws Exception {
        world.vanish("m-1");
        world.vanish("m-2");
        succeed("swarm", "recover", "-disaster", "-auto-approve");
        FakeSwarm swarm = swarm();
        String ghost = swarm.makeByHand("nodes", EngineJson.object().put("Role", "manager"));
        swarm.byHand("nodes", ghost, entry -> {
            entry.put("Expelled", true).set("Status", EngineJson.object());
            entry.set("Description", EngineJson.object().put("Hostname", "ghost"));
        });

        assertThat(output(8, "swarm", "recover"))
                .contains("A recovery was interrupted", "ghost (", "swarm recover -disaster");
        assertThat(swarm.objects("nodes")).hasSize(2);
        succeed("swarm", "recover", "-disaster", "-auto-approve");
        assertThat(swarm.objects("nodes")).hasSize(1);
    }

    @Test
    void a_healthy_swarm_has_nothing_to_recover_and_a_backup_requires_a_passphrase() {
        assertThat(output(0, "swarm", "recover")).contains("nothing to recover");
        assertThat(output(1, "swarm", "backup")).contains("SKEP_STATE_PASSPHRASE");
        assertThat(output(0, "swarm", "backups")).contains("No complete backups found.");
    }

    @Test
    void a_backup_that_cannot_be_saved_names_the_archive_on_the_manager() {
        skep = skep.with(Map.of("SKEP_STATE_PASSPHRASE", "not-a-secret-fixture"));
        succeed("state", "rekey");

        ExpectedWarnings.assertRaised(
                CommandWarnings.BACKUP_ARCHIVE_LEFT, output(6, "swarm", "backup", "-out=main.hcl/swarm.backup"));
    }

    @Test
    void unlocks_all_managers_with_the_saved_key() throws Exception {
        writeTopology(TOPOLOGY.replace("data_path_port = 7777", "data_path_port = 7777\n autolock = true"));
        succeed("apply", "-auto-approve");
        String key = swarm().unlockKey();
        assertThat(output(0, "swarm", "unlock")).contains("No manager is locked.");
        for (String host : List.of("m-0", "m-1", "m-2")) {
            world.reboot(host, Duration.ofSeconds(1));
        }
        clock.pause(Duration.ofSeconds(30));

        assertThat(output(1, "plan")).contains("is locked", "SKEP_UNLOCK_KEY", " swarm unlock");
        Files.delete(directory.resolve(".skep/keys/swarm_unlock_key"));
        assertThat(output(1, "swarm", "unlock")).contains("is locked, and SKEP_UNLOCK_KEY is not set");
        skep = skep.with(Map.of("SKEP_UNLOCK_KEY", "SWMKEY-1-wrong"));
        assertThat(output(1, "swarm", "unlock"))
                .contains("rejected the unlock key")
                .doesNotContain("SWMKEY");
        skep = skep.with(Map.of("SKEP_UNLOCK_KEY", key));
        assertThat(output(0, "swarm", "unlock")).contains("Unlocked m-").doesNotContain("SWMKEY");
        assertNoChanges();
    }
}
