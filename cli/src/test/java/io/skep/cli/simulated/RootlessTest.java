package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As whom an engine runs is planned like anything else of it. */
class RootlessTest {

    private static final String TOPOLOGY = """
            host "alpha" {
              driver "simulated" {}
              SETTINGS
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void the_user_is_seen_to_before_the_engine_is_installed_and_changed_in_place() throws IOException {
        assertThat(applied("engine { rootless = \"ann\"  data_root = \"/srv/ann\" }"))
                .containsSubsequence("alpha run as ann: done", "Install Docker Engine on alpha: done");
        assertThat(applied("engine { rootless = \"bob\" }"))
                .containsSubsequence(
                        "\"ann\" -> \"bob\"", "run as bob: done", "Configure Docker Engine on alpha: done");
        assertThat(applied("engine { rootless = \"bob\"  labels = { size = \"small\" } }"))
                .doesNotContain("run as");
        assertThat(applied("engine {}"))
                .containsSubsequence("run as root: done", "Configure Docker Engine on alpha: done");
    }

    @Test
    void an_engine_that_is_uninstalled_is_nobodys_any_more() throws IOException {
        applied("engine { rootless = \"ann\"  on_destroy = \"uninstall\" }");

        assertThat(applied("")).contains("left in ~ann/.local/share/docker");
        assertThat(applied("engine {}")).doesNotContain("run as");
    }

    @Test
    void an_engine_does_not_leave_its_swarm_unseen_for_it() throws IOException {
        applied("engine {}\nswarm { role = \"manager\" }");

        Left refused = typed("engine { rootless = \"ann\" }\nswarm { role = \"manager\" }", "plan");

        assertThat(refused.exit()).isOne();
        assertThat(refused.err()).contains("A rootless engine in a swarm", "main.hcl line 3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rootless = \"root\" | other than root",
                "rootless = \"ann; reboot\" | other than root",
                "rootless = \"ann\"  users = [\"bob\"] | has no users",
                "rootless = \"ann\"  tls { listen = \"0.0.0.0\" } | has no tls"
            })
    void what_cannot_be_is_refused_where_it_is_written(String settings, String reason) throws IOException {
        Left refused = typed("engine { " + settings + " }", "validate");

        assertThat(refused.exit()).isOne();
        assertThat(refused.err().replaceAll("[\\s│]+", " ")).contains(reason, "main.hcl line 3");
    }

    private String applied(String settings) throws IOException {
        Left applied = typed(settings, "apply", "-auto-approve");
        assertThat(applied.exit()).as(applied.out() + applied.err()).isZero();
        assertThat(typed(settings, "plan").out()).contains("No changes.");
        return applied.out();
    }

    private Left typed(String settings, String... words) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.replace("SETTINGS", settings));
        return new SimulatedSkep(directory, new FakePace()).type(words);
    }
}
