package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The state has only a digest of an ignored secret. An update of its resource must keep it, or show that it does not. */
class IgnoredSecretsTest {

    @TempDir
    private Path directory;

    /** Applies the blocks, then changes the variable, which alone plans nothing, and the word "one". */
    private Fleet rotated(String blocks) throws IOException {
        Path variables = Files.writeString(directory.resolve("skep.skepvars"), "token = \"first-token\"\n");
        Fleet fleet = new Fleet(directory, "variable \"token\" { sensitive = true }\n" + blocks);
        Files.writeString(variables, "token = \"second-token\"\n");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        fleet.edit("one", "two");
        return fleet;
    }

    private static JsonNode spec(Fleet fleet, String kind) {
        assertThat(fleet.swarm().objects(kind)).hasSize(1);
        return fleet.swarm().objects(kind).iterator().next().path("Spec");
    }

    @Test
    void a_service_keeps_an_ignored_variable_while_another_changes() throws IOException {
        Fleet fleet = rotated("""
                service "web" {
                  image = "web:1"
                  env   = { TOKEN = var.token, ROUND = "one" }
                  lifecycle { ignore_changes = [env["TOKEN"]] }
                }
                """);

        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("TOKEN");

        assertThat(spec(fleet, "services").at("/TaskTemplate/ContainerSpec/Env").toString())
                .isEqualTo("[\"ROUND=two\",\"TOKEN=first-token\"]");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_replacement_shows_and_stores_the_present_value() throws IOException {
        Fleet fleet = rotated("""
                service "web" {
                  image = "web:1"
                  env   = { TOKEN = var.token, ROUND = "one" }
                  lifecycle { ignore_changes = [env["TOKEN"]] }
                }
                """);

        assertThat(fleet.runSuccessfully("apply", "-auto-approve", "-replace=service.web"))
                .contains("TOKEN")
                .doesNotContain("-token");

        assertThat(spec(fleet, "services").toString()).contains("TOKEN=second-token");
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("has changed");
    }

    @Test
    void a_secret_a_config_and_a_file_keep_their_content() throws IOException {
        Fleet fleet = rotated("""
                secret "s" { value = var.token  labels = { round = "one" }  lifecycle { ignore_changes = [value] } }
                config "c" { value = var.token  labels = { round = "one" }  lifecycle { ignore_changes = [value] } }
                file "f" { path = "/f"  content = var.token  owner = "one"  lifecycle { ignore_changes = [content] } }
                """);
        String secret = spec(fleet, "secrets").path("Name").asString();
        String config = spec(fleet, "configs").path("Data").asString();

        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(spec(fleet, "secrets").path("Name").asString()).isEqualTo(secret);
        assertThat(spec(fleet, "configs").path("Data").asString()).isEqualTo(config);
        assertThat(fleet.world.file("m", "/f")).contains("first-token");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void the_plan_shows_an_ignored_password_that_an_update_sends_again() throws IOException {
        Fleet fleet = rotated("""
                volume "db" {
                  host = host.m
                  backup { repository = "s3:https://s3.invalid/db"  password = var.token  environment = { ROUND = "one" } }
                  lifecycle { ignore_changes = [backup.password] }
                }
                """);

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("~ password = (sensitive value)")
                .doesNotContain("-token");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }
}
