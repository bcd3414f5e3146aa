package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Plans, progress and the state show providers' resources in Terraform's words. */
class ProviderViewsTest {
    @TempDir
    private Path directory;

    private final FakeCloudProvider cloud = new FakeCloudProvider(Fate.NONE);
    private ViewedProject project;

    @BeforeEach
    void writeTopology() throws IOException {
        project = new ViewedProject(directory, Components.real().with(cloud));
        project.environment.remove("SKEP_STATE_PASSPHRASE");
        project.write("main.hcl", """
                provider "fake" { endpoint = "here" }
                resource "fake_object" "a" {
                  name  = "www"
                  value = "one"
                }
                data "fake_object" "b" { name = fake_object.a.name }
                """);
    }

    @Test
    void a_read_is_shown_and_not_counted() throws IOException {
        project.write("policy.hcl", """
                policy "reads" {
                  condition     = [for c in plan.resource_changes : "${c.mode} ${c.type} ${c.name} ${c.change.actions[0]}"] == ["data fake_object b read", "managed fake_object a create"]
                  error_message = "Wrong."
                }
                """);
        assertThat(project.run(0, "validate")).contains("It has 1 data source, 1 provider resource.");
        assertThat(project.run(0, "plan", "-out=plan"))
                .doesNotContain("Refreshed")
                .contains(
                        "<= read (data source)",
                        "# data.fake_object.b will be read during apply",
                        " <= data \"fake_object\" \"b\" {",
                        "  + resource \"fake_object\" \"a\" {",
                        "Plan: 1 to add, 0 to change, 0 to destroy.")
                .doesNotContain("provider.fake");
        assertThat(project.run(0, "show", "-tree", "plan")).contains("└─ <= data.fake_object.b  (read during apply)");
        assertThat(project.run(0, "show", "-html", "plan")).contains("&lt;=").doesNotContain("<=");
        assertThat(project.run(0, "plan", "-json"))
                .contains(
                        "\"resource_type\":\"fake_object\",\"resource_name\":\"b\"", "\"action\":\"read\"", "\"add\":1")
                .doesNotContain("provider.fake");

        assertThat(project.run(0, "apply", "plan"))
                .contains("fake_object.a: Create: done", "data.fake_object.b: Read: done", "Resources: 1 added,");
        assertThat(project.run(0, "history")).contains("1 added");
        assertThat(project.run(0, "state", "list")).isEqualTo("data.fake_object.b\nfake_object.a\n");
        assertThat(project.run(0, "state", "show", "fake_object.a")).isEqualTo("""
                # fake_object.a
                resource "fake_object" "a" {
                    id    = "id1"
                    name  = "www"
                    value = "one"
                }
                """);
        assertThat(project.run(0, "show") + project.run(0, "show", "-json")).doesNotContain("provider.fake", "$object");
    }

    @Test
    void the_impact_promises_nothing_about_what_a_provider_changes() throws IOException {
        project.run(0, "apply", "-auto-approve");
        cloud.objects().computeIfPresent("id1", (_, object) -> object.with("value", Values.text("other")));

        assertThat(project.run(0, "plan", "-out=plan"))
                .contains(
                        "fake_object.a has changed", "~ value = \"one\" -> \"other\"", "~ value = \"other\" -> \"one\"")
                .contains("fake_object.a (skep cannot know what that interrupts or erases)")
                .doesNotContain("is lost", "No data is deleted");
        JsonNode plan = JsonMapper.shared().readTree(project.run(0, "show", "-json", "plan"));
        assertThat(plan.at("/resource_drift/0/change/before").toString())
                .isEqualTo("{\"id\":\"id1\",\"name\":\"www\",\"value\":\"one\"}");
        assertThat(plan.at("/planned_values/root_module/resources/1/values/id").asString())
                .isEqualTo("id1");
        assertThat(plan.at("/impact/provider_updates/0").asString()).isEqualTo("fake_object.a");

        project.edit("www", "api");
        assertThat(project.run(0, "plan", "-concise"))
                .contains(
                        "-/+ fake_object.a  (name)",
                        "cannot be undone:\n  fake_object.a (skep cannot know what it holds");
        assertThat(project.run(0, "plan", "-destroy", "-json"))
                .contains("\"kind\":\"provider_resource\"", "\"remove\":1");
    }

    @Test
    void a_failed_create_is_shown_as_tainted() {
        cloud.failHalfway("www");
        project.run(6, "apply", "-auto-approve");

        assertThat(project.run(0, "show")).contains("# fake_object.a (tainted)");
        assertThat(project.run(0, "show", "-json")).contains("\"tainted\":true");
        assertThat(project.run(0, "plan")).contains("# fake_object.a is tainted, so must be replaced");
        assertThat(project.run(0, "plan", "-json")).contains("\"reason\":\"tainted\"");
    }

    @Test
    void state_commands_move_remove_and_import_one_resource() throws IOException {
        project.write("host.hcl", "host \"a\" {\ndriver \"simulated\" {}\ndepends_on = [fake_object.a]\n}");
        project.run(0, "apply", "-auto-approve");

        assertThat(project.run(0, "state", "mv", "-dry-run", "fake_object.a", "fake_object.c"))
                .contains("fake_object.a to fake_object.c")
                .doesNotContain("host.c");
        assertThat(project.run(1, "state", "mv", "provider.fake", "provider.other"))
                .contains("follows the topology");
        assertThat(project.run(1, "state", "rm", "provider.fake")).contains("fake_object.a needs it");
        assertThat(project.run(0, "state", "show", "provider.fake")).contains("endpoint = \"here\"");
        assertThat(project.run(1, "import", "data.fake_object.b", "id1")).contains("Cannot import");

        assertThat(project.run(0, "state", "rm", "fake_object.a")).contains("unless you run `skep import`");
        assertThat(project.run(0, "import", "fake_object.a", "id1")).contains("Resources: 1 imported, 0 added");
        project.edit("\"fake_object\" \"a\"", "\"fake_object\" \"c\"");
        project.edit("fake_object.a", "fake_object.c");
        project.write(
                "host.hcl",
                "host \"a\" {\ndriver \"simulated\" {}\n}\nmoved {\nfrom = fake_object.a\nto = fake_object.c\n}");
        assertThat(project.run(0, "plan")).contains("fake_object.a has moved to fake_object.c", "0 to add");
    }

    @Test
    void fmt_formats_terraform_files_only_in_modules_or_by_name() throws IOException {
        project.write("module.hcl", "module \"m\" { source = \"./m\" }\n");
        project.write("m/main.tf", "locals {\na=1\n}\n");
        project.write("other/main.tf", "locals {\na=1\n}\n");

        assertThat(project.run(0, "fmt", "-recursive")).contains("m/main.tf").doesNotContain("other");
        assertThat(Files.readString(directory.resolve("m/main.tf"))).contains("  a = 1");
        assertThat(project.run(3, "fmt", "-check", "other/main.tf")).contains("other/main.tf");
    }
}
