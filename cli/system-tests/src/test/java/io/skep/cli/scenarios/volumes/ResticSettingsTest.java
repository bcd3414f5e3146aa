package io.skep.cli.scenarios.volumes;

import static io.skep.cli.scenarios.random.ResticScenarios.block;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which hosts get restic from where, and in what order. */
class ResticSettingsTest extends FleetFixture {

    private static final String BINARY = "/usr/local/bin/restic";
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            variable "password" { sensitive = true }
            host "n" {
              for_each = { a = "manager", b = "worker", c = "worker" }
              name     = each.key
              driver "simulated" {}
              engine {}
              swarm { role = each.value }
            }
            volume "db" {
              host = host.n["b"]
              backup { repository = "s3:https://s3.invalid/db"  password = var.password }
            }
            """;

    @Test
    void an_archive_takes_the_place_of_the_package_without_a_gap() throws IOException {
        apply("");
        String all = block("all", "", "1");
        assertThat(apply(all)).containsSubsequence("restic " + BINARY + " on b: done", "Undo package skep_restic on b");
        assertThat(run(0, "state list")).doesNotContain("skep_restic");
        assertThat(world.file("a", BINARY)).contains("1".repeat(64));
        assertThat(world.file("c", BINARY)).isEmpty();

        String listed = block("arm", "hosts = [host.n[\"b\"]]", "2");
        apply(all + listed);
        assertThat(world.file("a", BINARY)).contains("1".repeat(64));
        assertThat(world.file("b", BINARY)).contains("2".repeat(64));

        world.write("b", BINARY, "self-updated");
        assertThat(run(0, "status")).contains("restic.arm[\"b\"] was changed outside of skep");
        assertThat(apply(listed)).containsSubsequence("Configure package skep_restic on a: done", "Undo restic");
        assertThat(world.file("a", BINARY)).isEmpty();
        assertThat(world.file("b", BINARY)).contains("2".repeat(64));
        assertThat(run(0, "state list")).contains("skep_restic[\"a\"]").doesNotContain("skep_restic[\"b\"]");
    }

    @Test
    void the_engine_does_not_wait_for_restic_but_the_backups_do() throws IOException {
        assertThat(apply(block("one", "hosts = [host.n[\"b\"]]", "1")))
                .containsSubsequence("Install Docker Engine on a", "Configure package skep_restic on a")
                .containsSubsequence("restic " + BINARY + " on b: done", "Open the backup repository");
    }

    @Test
    void mistakes_are_refused_before_anything_changes() throws IOException {
        write("restic.bz2", "<html>");
        Map<String, String> mistakes = Map.of(
                block("one", "", "1") + block("two", "", "2"),
                "8 Conflicting settings",
                "restic \"r\" {\n archive { file = \"restic.bz2\" }\n}",
                "1 archive.sha256 is required",
                "restic \"r\" {\n archive { file = \"restic.bz2\"  sha256 = \"...\" }\n}",
                "1 archive.sha256 is not a SHA-256 checksum",
                block("r", "", "1").replace("url =", "file = \"restic.bz2\"  url ="),
                "1 exactly one of file",
                block("r", "", "1").replaceAll("url = \\S+", "file = \"restic.bz2\""),
                "8 cannot install restic.bz2 on a, b: its SHA-256 is");
        for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
            writeTopology(TOPOLOGY + mistake.getKey());
            String[] statusAndText = mistake.getValue().split(" ", 2);
            assertThat(run(Integer.parseInt(statusAndText[0]), "plan")).contains(statusAndText[1]);
        }
    }

    private String apply(String blocks) throws IOException {
        writeTopology(TOPOLOGY + blocks);
        String output = run(0, "apply -auto-approve");
        run(0, "plan -detailed-exitcode");
        return output;
    }

    private String run(int exit, String command) {
        RunResult result = skep.with(Map.of("SKEP_VAR_password", "hunter")).run(command.split(" ", -1));
        String output = (result.out() + result.err()).replaceAll("\\s+", " ");
        assertThat(result.exit()).as(output).isEqualTo(exit);
        return output;
    }
}
