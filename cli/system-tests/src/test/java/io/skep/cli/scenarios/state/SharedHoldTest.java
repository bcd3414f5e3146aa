package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.engineapi.document.SwarmService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hold is in the state, so it binds every clone. */
@Tag("long")
class SharedHoldTest extends FleetFixture {
    private static final String TOPOLOGY = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            service "web" {
              image = "web:1"
              env   = { FEATURE = "off" }
            }
            """;

    @Test
    void an_edit_from_a_second_clone_reaches_the_good_release(@TempDir Path aside) throws IOException {
        skep = skep.with(Map.of("SKEP_STATE_PASSPHRASE", "not-a-secret-fixture"));
        try (MockBackend backend = new MockBackend()) {
            String good = "skep {\nname = \"shop\"\n" + backend.block("http") + "\n}\n" + TOPOLOGY;
            String bad = good.replace("web:1", "web:2").replace("\"off\"", "\"on\"");
            String edited = bad.replace("FEATURE", "BANNER = \"sorry\", FEATURE");
            writeTopology(good);
            succeed("apply", "-auto-approve");
            writeTopology(bad);
            succeed("apply", "-auto-approve");
            succeed("rollback", "web", "-auto-approve");

            // The simulated hosts belong to this path, so the clones take turns in it.
            Path data = directory.resolve(".skep");
            Files.move(data, aside.resolve("first"));
            writeTopology(edited);
            assertThat(unwrappedOutput(0, "apply", "-auto-approve")).contains("release-held");

            SwarmService web = new SwarmService(swarm().objects("services").getFirst());
            assertThat(web.image()).isEqualTo("web:1");
            assertThat(web.template().env()).containsExactly("BANNER=sorry", "FEATURE=off");
            Files.move(data, aside.resolve("second"));
            Files.move(aside.resolve("first"), data);
            assertThat(unwrappedOutput(0, "plan", "-detailed-exitcode")).contains("release-held");
        }
    }
}
