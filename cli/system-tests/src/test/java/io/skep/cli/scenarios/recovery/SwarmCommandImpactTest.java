package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The {@code swarm} commands have the impact, the refusals, the read-back and the history of any other plan. */
@Tag("long")
class SwarmCommandImpactTest extends FleetFixture {
    private static final int REFUSED = 8;
    private static final String PASSPHRASE = "not-a-secret-fixture";

    @BeforeEach
    void encryptState() {
        skep = skep.with(Map.of("SKEP_STATE_PASSPHRASE", PASSPHRASE));
    }

    @Test
    void a_backup_names_the_owners_container_and_the_outage_first_and_is_one_run() throws IOException {
        create(3, false);
        runContainer("m-1", "import-job", true);

        assertThat(unwrappedOutput(0, "swarm", "backup", "-host=m[1]"))
                .containsSubsequence(
                        "Engines restarted without a drain: host.m[1]",
                        "no other may fail",
                        "cannot be undone: host.m[1]: container import-job",
                        "archive its Raft log",
                        "Check the services",
                        "engine on m-1 restarted",
                        "Saved a backup");
        assertThat(succeed("history")).containsOnlyOnce("swarm backup");
    }

    @Test
    void strict_stops_a_backup_that_may_part_a_service_from_its_data() throws IOException {
        create(3, false);

        assertThat(output(REFUSED, "swarm", "backup", "-host=m[0]", "-strict"))
                .contains(VolumeWarnings.DATA_LEFT_BEHIND.label())
                .doesNotContain("Record the running containers", "may still be on");
    }

    @Test
    void a_backup_that_the_quorum_cannot_bear_is_refused_before_its_first_step() throws IOException {
        create(3, false);
        world.cut("m-2", Duration.ofHours(1));

        assertThat(output(REFUSED, "swarm", "backup", "-host=m[1]"))
                .contains("would lose its quorum")
                .doesNotContain("Record the running containers");
    }

    @Test
    void a_small_swarm_needs_the_flag_and_with_autolock_the_key_too() throws IOException {
        create(2, true);

        assertThat(unwrappedOutput(1, "swarm", "backup")).contains("swarm backup -without-majority");
        assertThat(unwrappedOutput(1, "swarm", "backup", "-without-majority"))
                .contains("SKEP_UNLOCK_KEY is not set")
                .doesNotContain("archive its Raft log");

        skep = skep.with(Map.of("SKEP_STATE_PASSPHRASE", PASSPHRASE, "SKEP_UNLOCK_KEY", swarm().unlockKey()));
        assertThat(succeed("swarm", "backup", "-without-majority")).contains("Saved a backup");
        assertNoChanges();
    }

    @Test
    void strict_stops_a_recovery_but_a_lost_quorum_does_not() throws IOException {
        create(3, false);
        world.vanish("m-1");
        world.vanish("m-2");

        expect(REFUSED, "swarm", "recover", "-disaster", "-auto-approve", "-strict");
        assertThat(world.swarms()).noneMatch(swarm -> swarm.hasLeader());

        succeed("swarm", "recover", "-disaster", "-auto-approve");
        assertThat(swarm().hasLeader()).isTrue();
    }

    @Test
    void a_restore_names_the_owners_container_and_applies_no_pending_label() throws IOException {
        create(3, false);
        succeed("swarm", "backup", "-out=swarm.backup", "-host=m[1]");
        world.vanish("m-1");
        world.vanish("m-2");
        runContainer("m-0", "notes", false);
        edit("\"applied\"", "\"pending\"");

        assertThat(unwrappedOutput(REFUSED, "swarm", "restore", "swarm.backup", "-host=m[0]"))
                .contains("Standalone containers that are interrupted: host.m[0]: notes", "Nothing was changed")
                .doesNotContain("Upload the backup", "stays on");

        assertThat(succeed("swarm", "restore", "swarm.backup", "-host=m[0]", "-disaster", "-auto-approve"))
                .containsSubsequence("Upload the backup", "Extract the backup", "Start the containers");
        assertThat(Objects.requireNonNull(world.engine("m-0").swarm()).objects("nodes"))
                .extracting(node -> node.at("/Spec/Labels/zone").asString(""))
                .containsExactly("applied");
    }

    @Test
    void an_unlock_is_in_the_history_and_its_key_is_not() throws IOException {
        create(3, true);
        skep = skep.with(Map.of("SKEP_STATE_PASSPHRASE", PASSPHRASE, "SKEP_UNLOCK_KEY", swarm().unlockKey()));
        world.names().forEach(host -> world.engine(host).restart());

        succeed("swarm", "unlock");

        assertThat(succeed("history", "-json")).contains("swarm unlock").doesNotContain("SWMKEY");
    }

    private void create(int managers, boolean autolock) throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "m" {
                  count = %d
                  driver "simulated" {}
                  engine {}
                  swarm {
                    role   = "manager"
                    labels = { zone = "applied" }
                  }
                }
                swarm { autolock = %s }
                service "db" {
                  image = "db:1"
                  mount { source = "data"  target = "/data"  read_only = true }
                }
                """.formatted(managers, autolock));
        succeed("apply", "-auto-approve");
    }

    private void runContainer(String host, String name, boolean autoRemove) {
        ObjectNode body = EngineJson.object().put("Image", "job:1");
        body.putObject("HostConfig").put("AutoRemove", autoRemove);
        world.engine(host).containers().runExternally(name, body);
    }
}
