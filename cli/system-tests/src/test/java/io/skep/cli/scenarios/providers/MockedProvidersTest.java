package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.TopologyWarnings;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Neither {@code skep test} nor a rehearsal changes anything through a provider. */
@Tag("tools")
class MockedProvidersTest {
    @TempDir
    private Path directory;

    private ViewedProject project;

    @BeforeEach
    void writeTopology() throws IOException {
        project = new ViewedProject(directory);
        project.topology("""
                variable "content" { default = "one" }
                resource "random_password" "db" {
                  count  = 2
                  length = 24
                }
                resource "random_integer" "replicas" {
                  min = 1
                  max = 2
                }
                resource "local_file" "note" {
                  filename = "%s"
                  content  = var.content
                }
                data "local_file" "input" { filename = "input.txt" }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                secret "db" { value = random_password.db[0].result }
                service "web" {
                  image    = "web:1"
                  replicas = random_integer.replicas.result
                  env = {
                    NOTE  = local_file.note.content_md5
                    INPUT = data.local_file.input.content
                    URL   = "db://${random_password.db[1].result}@${host.m.address}"
                  }
                  secret { source = secret.db }
                }
                output "note" { value = local_file.note.id }
                """.formatted(directory.resolve("note.txt")));
    }

    @Test
    void a_test_makes_up_values_and_creates_no_file() throws IOException {
        project.environment.remove("SKEP_STATE_PASSPHRASE");
        Files.writeString(directory.resolve("one.skeptest.hcl"), """
                override_resource {
                  target = random_integer.replicas
                  values = { result = 2 }
                }
                override_data {
                  target = data.local_file.input
                  values = { content = "for the file" }
                }
                run "plans" {
                  command = plan
                  override_data {
                    target = data.local_file.input
                    values = { content = "for the run" }
                  }
                  assert {
                    condition     = local_file.note.content == "one" && local_file.note.source == null && data.local_file.input.content == "for the run"
                    error_message = "plans"
                  }
                }
                run "creates" {
                  assert {
                    condition     = service.web.replicas == 2 && data.local_file.input.content == "for the file" && length(output.note) == 8
                    error_message = "creates"
                  }
                  assert {
                    condition     = random_password.db[0].result != random_password.db[1].result
                    error_message = "differ"
                  }
                }
                run "settles" {
                  command = plan
                  assert {
                    condition     = !plan.applyable
                    error_message = "settles"
                  }
                }
                run "updates" {
                  variables { content = "two" }
                  assert {
                    condition     = local_file.note.content == "two" && output.note == run.creates.note
                    error_message = "updates"
                  }
                }
                run "replaces" {
                  plan_options { replace = [local_file.note] }
                  assert {
                    condition     = output.note != run.creates.note
                    error_message = "replaces"
                  }
                }
                """);
        // The teardown would hide a file that was created, but it would remove this one too.
        Files.writeString(directory.resolve("note.txt"), "untouched");

        assertThat(project.run(0, "test", "-verbose"))
                .contains("5 passed")
                .isEqualTo(project.run(0, "test", "-verbose"));
        assertThat(directory.resolve("note.txt")).hasContent("untouched");
    }

    @Test
    void a_test_reports_wrong_overrides() throws IOException {
        Path file = directory.resolve("one.skeptest.hcl");
        String text = "override_resource {\ntarget = %s\nvalues = %s\n}\nrun \"one\" { command = plan }";

        Files.writeString(file, text.formatted("local_file.note", "{ content_md6 = 1 }"));
        assertThat(project.run(1, "test")).contains("override is invalid", "content_md6", "content_md5");
        Files.writeString(file, text.formatted("host.m", "{}"));
        assertThat(project.run(1, "test")).contains("Invalid override target");
        Files.writeString(file, text.formatted("local_file.note", "1"));
        assertThat(project.run(1, "test")).contains("must be an object");
        Files.writeString(file, text.formatted("local_file.nose", "{}"));
        String tested = project.run(0, "test");
        ExpectedWarnings.assertRaised(TopologyWarnings.TEST_OVERRIDE_UNUSED, tested);
        assertThat(tested).contains("Override has no effect", "local_file.note");
    }

    @Test
    void a_rehearsal_leaves_provider_resources_out_and_stores_none_of_their_secrets() throws IOException {
        Files.writeString(directory.resolve("input.txt"), "real input");
        assertThat(project.run(0, "rehearse"))
                .contains("The copy has no provider resources", "Create service web", "The rehearsal passed");
        assertThat(directory.resolve("note.txt")).doesNotExist();

        project.edit(
                "output \"note\"",
                "output \"password\" { value = nonsensitive(random_password.db[1].result) }\noutput \"note\"");
        project.run(0, "apply", "-auto-approve");
        String password = project.run(0, "output", "-raw", "password").strip();
        StringBuilder copy = new StringBuilder();
        StringWriter output = new StringWriter() {
            @Override
            public void write(String text, int offset, int length) {
                super.write(text, offset, length);
                if (copy.isEmpty() && toString().contains("Removing the copy")) {
                    readFiles(directory.resolve(".skep/rehearsal"), copy);
                }
            }

            @Override
            public void write(char[] text, int offset, int length) {
                write(new String(text), offset, length);
            }
        };
        String report = project.run(output, "", 0, "rehearse", "-var=content=two", "-replace=random_password.db[0]");

        assertThat(report)
                .containsSubsequence("Create secret db", "Update service web", "Not rehearsed", "local_file.note");
        assertThat(password).hasSize(24);
        assertThat(copy)
                .contains("real input", "standin", "placeholder")
                .doesNotContain(password, "sensitive(", "$object");
        assertThat(directory.resolve("note.txt")).hasContent("one");
    }

    private static void readFiles(Path root, StringBuilder into) {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                into.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
