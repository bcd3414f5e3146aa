package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.format.Sha256;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What commands print about the real providers {@code local} and {@code random}. */
@Tag("tools")
class RealProviderViewsTest {
    private static final String TOKEN = "canary-token";

    @TempDir
    private Path directory;

    private ViewedProject project;

    @BeforeEach
    void writeTopology() throws IOException {
        project = new ViewedProject(directory);
        project.environment.put("SKEP_VAR_token", TOKEN);
        project.topology("""
                variable "token" { sensitive = true }
                resource "random_password" "db" {
                  length  = 24
                  special = false
                }
                resource "local_file" "token" {
                  filename = "token.txt"
                  content  = var.token
                }
                resource "local_file" "password" {
                  filename = "password.txt"
                  content  = random_password.db.result
                }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                service "web" {
                  image = "web:1"
                  env   = { PASSWORD = random_password.db.result, TOKEN = var.token }
                }
                output "password" {
                  value     = random_password.db.result
                  sensitive = true
                }
                """);
    }

    @Test
    void no_view_prints_a_secret_or_the_stored_object() throws IOException {
        StringWriter all = new StringWriter();
        project.run(all, "", 0, "apply", "-auto-approve");
        String password = Files.readString(directory.resolve("password.txt"));
        project.environment.put("SKEP_VAR_token", TOKEN + "-2");
        project.run(all, "", 0, "plan", "-out=plan", "-replace=random_password.db");
        for (String command : List.of(
                "validate",
                "plan -json",
                "plan -destroy",
                "show plan",
                "show -json plan",
                "show -concise plan",
                "show -tree plan",
                "show -summary plan",
                "show -html plan",
                "show -markdown plan",
                "graph",
                "graph -plan=plan",
                "show",
                "show -json",
                "state list",
                "state show random_password.db",
                "state show local_file.token",
                "output",
                "output -json",
                "output password",
                "history 1",
                "history -json",
                "status",
                "status -json",
                "status -prometheus",
                "doctor -no-ports -json",
                "ps -json",
                "apply -json plan")) {
            project.run(all, "", 0, command.split(" "));
        }
        project.run(all, "random_password.db\nlocal_file.token\nservice.web\n", 0, "console");
        String newPassword = Files.readString(directory.resolve("password.txt"));
        project.run(all, "", 0, "destroy", "-auto-approve");

        assertThat(newPassword).hasSize(24).isNotEqualTo(password);
        assertThat(all.toString())
                .contains("(sensitive value) -> (sensitive value) # forces replacement")
                .doesNotContain(password, newPassword, TOKEN, Sha256.hex(TOKEN), "$object", "sensitive(value)", "$2a$")
                .doesNotContain(Base64.getEncoder().encodeToString(TOKEN.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void reports_show_the_swarm_although_the_providers_are_missing() throws IOException {
        project.run(0, "apply", "-auto-approve");
        project.environment.put(
                "SKEP_PLUGIN_DIR",
                Files.createDirectory(directory.resolve("empty")).toString());

        assertThat(project.run(0, "status", "-full"))
                .contains("Cannot use provider", "Managers: 1 of 1 reachable", "local_file.token could not be checked")
                .doesNotContain("service.web", "Service web could not");
        assertThat(project.run(0, "doctor", "-no-ports")).contains("local_file.token could not be checked");
        assertThat(project.run(0, "ps")).contains("web.1");
        project.run(1, "plan");
    }

    @Test
    void explain_describes_the_schemas() {
        assertThat(project.run(0, "explain", "provider")).startsWith("local\nrandom\n");
        assertThat(project.run(0, "explain", "resource")).contains("local_file\n", "random_pet\n");
        assertThat(project.run(0, "explain", "random_password"))
                .containsPattern("result +string +Read-only. Sensitive.");
        assertThat(project.run(0, "explain", "local_file.filename"))
                .contains("local_file.filename: string", "Required.")
                .doesNotContain("Changing it");
        assertThat(project.run(0, "explain", "data.local_file.content")).contains("Read-only.");
        assertThat(project.run(0, "explain", "provider.local")).contains("has no fields");
        assertThat(project.run(1, "explain", "local_fill")).contains("Did you mean", "local_file");
    }
}
