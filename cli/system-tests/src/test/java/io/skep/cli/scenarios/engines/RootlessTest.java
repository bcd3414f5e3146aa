package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the user an engine runs as is planned like any other engine setting. */
class RootlessTest extends CommandFixture {

    private static final String TOPOLOGY = """
            host "alpha" {
              driver "simulated" {}
              SETTINGS
            }
            """;

    @Test
    void sets_up_the_user_before_installing_and_changes_it_in_place() throws IOException {
        assertThat(applyAndVerify("engine { rootless = \"ann\"  data_root = \"/srv/ann\" }"))
                .containsSubsequence("alpha to run as ann: done", "Install Docker Engine on alpha: done");
        assertThat(applyAndVerify("engine { rootless = \"bob\" }"))
                .containsSubsequence(
                        "\"ann\" -> \"bob\"", "run as bob: done", "Configure Docker Engine on alpha: done");
        assertThat(applyAndVerify("engine { rootless = \"bob\"  labels = { size = \"small\" } }"))
                .doesNotContain("run as");
        assertThat(applyAndVerify("engine {}"))
                .containsSubsequence("run as root: done", "Configure Docker Engine on alpha: done");
    }

    @Test
    void uninstalling_an_engine_clears_its_rootless_user() throws IOException {
        applyAndVerify("engine { rootless = \"ann\"  on_destroy = \"uninstall\" }");

        assertThat(applyAndVerify("")).contains("remain in /home/ann/.local/share/docker");
        assertThat(applyAndVerify("engine {}")).doesNotContain("run as");
    }

    @Test
    void refuses_a_rootless_engine_in_a_swarm() throws IOException {
        applyAndVerify("engine {}\nswarm { role = \"manager\" }");

        RunResult refused = run("engine { rootless = \"ann\" }\nswarm { role = \"manager\" }", "plan");

        assertThat(refused.exit()).isOne();
        assertThat(refused.err()).contains("A rootless engine cannot join a swarm", "main.hcl line 3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rootless = \"root\" | other than root",
                "rootless = \"ann; reboot\" | other than root",
                "rootless = \"ann\"  users = [\"bob\"] | rootless conflicts with users",
                "rootless = \"ann\"  tls { listen = \"0.0.0.0\" } | rootless conflicts with the tls block"
            })
    void rejects_invalid_settings_with_their_location(String settings, String reason) throws IOException {
        RunResult refused = run("engine { " + settings + " }", "validate");

        assertThat(refused.exit()).isOne();
        assertThat(refused.err().replaceAll("[\\s│]+", " ")).contains(reason, "main.hcl line 3");
    }

    private String applyAndVerify(String settings) throws IOException {
        RunResult result = run(settings, "apply", "-auto-approve");
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(run(settings, "plan").out()).contains("No changes.");
        return result.out();
    }

    private RunResult run(String settings, String... args) throws IOException {
        writeTopology(TOPOLOGY.replace("SETTINGS", settings));
        return skep.run(args);
    }
}
