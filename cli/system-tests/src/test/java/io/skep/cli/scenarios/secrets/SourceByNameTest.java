package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a service whose secrets and configs have a source that is known only after apply, and no target. */
class SourceByNameTest extends FleetFixture {

    @Test
    void the_files_are_named_after_the_blocks_and_survive_a_rotation() throws IOException {
        write("password", "first-value");
        writeTopology("""
                host "a" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                secret "password" { value = sensitive(file("password")) }
                secret "key" { value = sensitive(file("password")) }
                config "site" { value = "listen 80" }
                service "web" {
                  image         = "web:1"
                  resolve_image = "never"
                  secret { source = secret.password.name }
                  secret { source = secret.key.name }
                  config { source = config.site.name }
                }
                """);
        succeed("apply", "-auto-approve");
        assertNoChanges();
        assertThat(targets()).containsExactly("key", "password", "/site");

        write("password", "second-value");
        succeed("apply", "-auto-approve");

        assertNoChanges();
        assertThat(targets()).containsExactly("key", "password", "/site");
    }

    private List<String> targets() {
        return swarm().objects("services").getFirst().path("Spec").findValues("File").stream()
                .map(file -> file.path("Name").asString())
                .toList();
    }
}
