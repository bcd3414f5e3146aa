package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.resource.Kinds;
import io.skep.plans.simulated.Fate;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How providers' resources are declared, planned and stored, with a provider in memory. */
class ProviderPlanningTest {
    private static final String WWW = "resource \"fake_object\" \"www\" { name = \"www\" }\n";
    private static final String SWARM = """
            host "a" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            """;

    private final FakeCloudProvider provider = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real().with(provider));
    }

    @Test
    void no_kind_of_skep_is_taken_for_a_providers() {
        Components real = Components.real();
        assertThat(Stream.concat(
                        real.resourceTypes().stream().map(ResourceType::kind),
                        real.blocks().stream().map(BlockType::name)))
                .noneMatch(Kinds::isProviderResource);
    }

    @Test
    void references_work_in_both_directions_through_a_saved_plan() throws IOException {
        project.write(SWARM + """
                resource "fake_object" "record" {
                  name  = "record"
                  value = host.a.address
                }
                service "web" {
                  image = "img:1"
                  env   = { RECORD = fake_object.record.id, TARGET = coalesce(fake_object.record.target, "none") }
                }
                """);
        project.run(0, "plan", "-out=next.plan");
        project.run(0, "apply", "next.plan");
        project.assertNoChanges();
        assertThat(project.run(0, "state", "show", "service.web")).contains("\"id1\"", "\"none\"");
        assertThat(project.run(0, "state", "show", "host.a"))
                .contains(FakeCloudProvider.text(provider.objects().get("id1"), "value"));
    }

    @Test
    void a_number_from_a_provider_converges_where_skep_expects_a_string() throws IOException {
        project.write(
                        SWARM + WWW
                                + "service \"web\" {\n image = \"img:1\"\n env = { SIZE = length(fake_object.www.id) }\n replicas = substr(fake_object.www.id, 2, 1)\n}\n")
                .apply();
        project.assertNoChanges();
    }

    @Test
    void a_saved_plan_is_stale_after_its_object_has_changed() throws IOException {
        project.write(WWW).apply();
        project.write(WWW.replace("\"www\" }", "\"web\" }")).run(0, "plan", "-out=next.plan");
        provider.objects().computeIfPresent("id1", (_, object) -> object.with("value", Values.text("edited")));
        assertThat(project.run(ExitCode.STALE_PLAN.number(), "apply", "next.plan"))
                .contains("fake_object.www changed after");
        assertThat(provider.changes()).containsExactly("create www");
    }

    @Test
    void applying_an_empty_plan_writes_nothing() throws IOException {
        project.write(SWARM + "provider \"fake\" { endpoint = host.a.address }\n" + WWW
                        + "data \"fake_object\" \"www\" { name = fake_object.www.name }\n")
                .apply();
        String before = project.run(0, "state", "pull");
        project.apply();
        assertThat(project.run(0, "state", "pull")).isEqualTo(before);
    }

    @Test
    void a_refresh_only_apply_accepts_drift() throws IOException {
        project.write(WWW).apply();
        provider.objects().computeIfPresent("id1", (_, object) -> object.with("value", Values.text("edited")));
        assertThat(project.apply("-refresh-only")).contains("\"edited\"");
        project.run(0, "plan", "-refresh-only", "-detailed-exitcode");
        project.run(0, "plan", "-refresh=false", "-out=next.plan");
        project.run(0, "apply", "next.plan");
    }

    @Test
    void a_create_that_fails_halfway_is_stored_and_then_replaced() throws IOException {
        provider.failHalfway("www");
        assertThat(project.write(WWW).run(ExitCode.PARTIAL.number(), "apply", "-auto-approve"))
                .contains("never became ready");
        provider.failHalfway("");
        assertThat(project.apply()).contains("fake_object.www", "its creation failed");
        assertThat(provider.changes()).containsExactly("create www", "destroy www", "create www");
        project.assertNoChanges();
    }

    @Test
    void a_resource_is_destroyed_after_its_provider_block_is_gone() throws IOException {
        project.environment.put("SKEP_VAR_token", "hunter2-is-the-token");
        String variable = "variable \"token\" { sensitive = true }\n";
        project.write(variable + "provider \"fake\" {\n alias = \"west\"\n token = var.token\n}\n"
                        + WWW.replace("name", "provider = fake.west\n name"))
                .apply();
        assertThat(project.stored()).doesNotContain("hunter2");
        project.write(variable).apply();
        assertThat(FakeCloudProvider.text(provider.lastConfiguration(), "token"))
                .isEqualTo("hunter2-is-the-token");
        assertThat(provider.objects()).isEmpty();
        assertThat(project.run(0, "state", "list") + project.run(0, "state", "list", "provider"))
                .doesNotContain("fake");
    }

    @Test
    void a_destroy_uses_the_present_provider_block() throws IOException {
        project.write("provider \"fake\" { endpoint = \"old\" }\n" + WWW).apply();
        project.write("provider \"fake\" { endpoint = \"new\" }\n" + WWW).run(0, "destroy", "-auto-approve");
        assertThat(FakeCloudProvider.text(provider.lastConfiguration(), "endpoint"))
                .isEqualTo("new");
        assertThat(provider.objects()).isEmpty();
    }

    @Test
    void a_literal_credential_is_not_stored_in_clear() throws IOException {
        assertThat(project.write("provider \"fake\" { token = \"hunter2-is-the-token\" }\n" + WWW)
                        .run(1, "apply", "-auto-approve"))
                .contains("State encryption required", "sensitive = true");
        assertThat(project.stored()).doesNotContain("hunter2");
    }

    @Test
    void a_provider_on_a_replaced_host_is_refused_with_advice_that_works() throws IOException {
        String topology =
                "host \"a\" {\n driver \"simulated\" { image = \"%s\" }\n}\nprovider \"fake\" { endpoint = host.a.address }\n"
                        + WWW;
        project.write(topology.formatted("debian-12")).apply();
        assertThat(project.write(topology.formatted("debian-13")).run(1, "plan"))
                .contains("Provider configuration not known", "-target=host.a");
        project.apply("-target=host.a");
        project.apply();
        project.assertNoChanges();
        assertThat(provider.changes()).containsExactly("create www");
    }

    @Test
    void another_version_upgrades_objects_and_an_older_schema_is_refused() throws IOException {
        project.write(WWW).apply();
        provider.install("2.0.0", 2);
        project.apply("-refresh-only");
        assertThat(provider.changes()).containsExactly("create www", "upgrade from 1");
        provider.install("1.0.0", 1);
        assertThat(project.run(1, "plan")).contains("hashicorp/fake 2.0.0, whose schema is newer");
    }

    @Test
    void a_state_with_an_object_of_format_1_opens() throws IOException {
        provider.objects().put("id1", Values.textEntries(Map.of("id", "id1", "name", "www")));
        project.write(WWW)
                .run(
                        0,
                        "state",
                        "push",
                        Path.of("src/test/resources/formats/provider-object-1.json")
                                .toAbsolutePath()
                                .toString());
        project.assertNoChanges();
        project.write("").apply();
        assertThat(provider.changes()).containsExactly("destroy www");
    }

    @Test
    void an_imported_object_can_be_destroyed_at_once() throws IOException {
        provider.objects().put("old", Values.textEntries(Map.of("id", "old", "name", "www")));
        project.write(WWW).run(0, "import", "fake_object.www", "old");
        project.assertNoChanges();
        project.write("").run(0, "destroy", "-auto-approve");
        assertThat(provider.changes()).containsExactly("destroy www");
    }

    @Test
    void a_yaml_topology_has_resources_too() throws IOException {
        project.write(
                        "topology.yaml",
                        "provider:\n  fake: {endpoint: here}\nresource:\n  fake_object:\n    www: {name: www, provider: fake, lifecycle: {ignore_changes: [value]}}\n")
                .apply();
        assertThat(provider.changes()).containsExactly("create www");
    }

    @Test
    void terraform_files_beside_a_topology_are_left_to_terraform() throws IOException {
        project.write("main.tf", WWW)
                .write(".terraform.lock.hcl", "provider \"registry.terraform.io/hashicorp/aws\" {}\n")
                .write("")
                .apply();
        assertThat(provider.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "main.tf | terraform { backend \"s3\" {} } | does not support backend",
                "main.tf | ephemeral \"fake_object\" \"a\" {} | does not support ephemeral",
                "main.tf | data \"terraform_remote_state\" \"a\" {} | does not support terraform_remote_state",
                "main.tf | provider \"fake\" { for_each = {} } | does not support for_each in a provider block",
                "override.tf | variable \"a\" {} | No other file declares variable \"a\"",
                "main.tf | resource \"fake_objet\" \"a\" {} | Did you mean \"fake_object\"?",
                "main.tf | resource \"fake_object\" \"a\" {} | requires the attribute \"name\"",
                "main.tf | resource \"fake_object\" \"a\" { name = [] } | \"name\" must be of type string",
                "main.tf | resource \"fake_object\" \"a\" { name = 1  id = 2 } | \"id\" is read-only",
                "main.tf | resource \"fake_object\" \"a\" { provider = fake.west } | no provider configuration fake.west",
                "main.tf | resource \"host\" \"a\" {} | not the name of a provider's resource type"
            })
    void a_module_with_what_skep_cannot_run_is_refused_by_name(String file, String text, String message)
            throws IOException {
        assertThat(project.write("m/" + file, text + "\n")
                        .write("module \"m\" { source = \"./m\" }\n")
                        .run(1, "validate"))
                .contains(message);
    }
}
