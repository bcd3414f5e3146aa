package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules of evaluation and order that the comparison with OpenTofu confirms, quickly, with a provider in memory. */
class TerraformSemanticsTest {
    private final FakeCloudProvider provider = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real().with(provider));
    }

    private static String object(String name, String... lines) {
        return "resource \"fake_object\" \"%1$s\" {\nname = \"%1$s\"\n%2$s\n}\n"
                .formatted(name, String.join("\n", lines));
    }

    /** Returns the changes in their order. Without an edge, steps start in the order of their addresses. */
    private List<String> apply(String topology) throws IOException {
        provider.changes().clear();
        project.write(topology).apply("-parallelism=1");
        return provider.changes();
    }

    @Test
    void a_resource_keeps_its_object_when_it_gains_or_loses_count() throws IOException {
        apply(object("a"));
        assertThat(apply(object("a", "count = 1"))).isEmpty();
        assertThat(project.run(0, "state", "list")).contains("fake_object.a[0]");
        assertThat(apply(object("a"))).isEmpty();
        project.assertNoChanges();
    }

    @Test
    void a_dependency_holds_through_a_resource_that_does_not_change() throws IOException {
        String topology = object("a", "value = \"V\"", "depends_on = [fake_object.b]")
                + object("b", "depends_on = [fake_object.c]")
                + object("c", "value = \"V\"");
        apply(topology);
        assertThat(apply(topology.replace("V", "W"))).containsExactly("update c", "update a");
    }

    @Test
    void an_object_is_destroyed_before_what_it_depended_on_is_updated() throws IOException {
        apply(object("a", "value = 1") + object("b", "target = fake_object.a.id"));
        assertThat(apply(object("a", "value = 2"))).containsExactly("destroy b", "update a");
    }

    @Test
    void a_data_source_waits_for_a_resource_behind_a_local_value_only_if_its_arguments_change() throws IOException {
        String readers = """
                locals { name = fake_object.a.name }
                data "fake_object" "direct" { name = fake_object.a.name }
                data "fake_object" "indirect" { name = local.name }
                """ + object("b", "target = data.fake_object.indirect.id");
        apply(object("a", "value = 1") + readers);
        assertThat(project.write(object("a", "value = 2") + readers).run(0, "plan"))
                .contains("data.fake_object.direct")
                .doesNotContain("data.fake_object.indirect", "fake_object.b");
        assertThat(apply(object("a").replace("= \"a\"", "= \"renamed\"") + readers))
                .contains("create renamed", "create b");
        project.assertNoChanges();
    }

    @Test
    void an_expression_may_need_a_value_that_only_this_plan_provides() throws IOException {
        apply(object("a") + object("b"));
        assertThat(apply(object("a", "value = \"new\"") + object("b", "value = upper(fake_object.a.value)")))
                .containsExactly("update a", "update b");
        assertThat(project.write(object("a") + object("b", "value = upper(fake_object.a.target)"))
                        .run(1, "plan"))
                .contains("fake_object.b", "cannot be evaluated");
    }

    @Test
    void a_for_condition_may_depend_on_a_provider() throws IOException {
        apply(object("a") + object("b") + """
                output "first" { value = join(",", [for each in [fake_object.a, fake_object.b] : each.name if each.id == "id1"]) }
                """);
        assertThat(project.run(0, "output", "-raw", "first").strip()).isEqualTo("a");
    }

    @Test
    void only_a_module_call_has_provider_names_as_keys() throws IOException {
        project.write("m/main.tf", object("a", "provider = fake.inner"));
        apply("""
                provider "fake" {
                  alias    = "west"
                  endpoint = "west"
                }
                module "m" {
                  source    = "./m"
                  providers = { fake.inner = fake.west }
                }
                """);
        assertThat(FakeCloudProvider.text(provider.lastConfiguration(), "endpoint"))
                .isEqualTo("west");
        assertThat(project.write("locals { providers = { a.b = 1 } }\n").run(1, "validate"))
                .contains("Ambiguous object key");
    }
}
