package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.resource.Address;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** References from skep's own files to a provider's resources in modules. */
class ResourcesInModulesTest {
    private final Components components = Components.real().with(new FakeCloudProvider(Fate.NONE));
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) throws IOException {
        project = new ProviderProject(directory, components);
        project.write("node/main.tf", """
                variable "name" {}
                resource "fake_object" "vm" { name = var.name }
                resource "fake_object" "disk" {
                  count = 2
                  name  = "${var.name}-${count.index}"
                }
                output "id" { value = fake_object.vm.id }
                """);
    }

    @Test
    void a_reference_is_resolved_at_apply_beside_the_modules_own_value() throws IOException {
        project.write("outer/main.tf", "module \"inner\" {\n source = \"../node\"\n name = \"deep\"\n}");
        project.write("""
                module "outer" { source = "./outer" }
                module "node" {
                  source   = "./node"
                  for_each = toset(["a", "b"])
                  name     = each.key
                }
                resource "fake_object" "sum" {
                  name = "sum"
                  value = join(" ", concat(
                    [for key in keys(module.node) : module.node[key].fake_object.disk[1].name],
                    module.node["a"].fake_object.disk[*].name,
                    [module.outer.module.inner.fake_object.vm.name, length(module.node["b"].fake_object.disk)],
                    [module.node["a"].fake_object.vm.id == module.node["a"].id],
                    keys(module.node["a"]),
                  ))
                }
                output "sum" { value = fake_object.sum.value }
                """);
        project.run(0, "plan", "-out=next.plan");
        assertThat(project.run(0, "apply", "next.plan")).contains("a-1 b-1 a-0 a-1 deep 2 true id");
        project.assertNoChanges();
    }

    @Test
    void an_expression_that_names_nothing_else_of_a_module_can_stay_unknown_in_the_plan() throws IOException {
        project.write("""
                module "node" {
                  source = "./node"
                  name   = "a"
                }
                resource "fake_object" "copy" {
                  name  = "copy"
                  value = upper(module.node.fake_object.disk[1].id)
                }
                """);

        project.apply();

        project.assertNoChanges();
    }

    @Test
    void an_output_wins_and_a_terraform_file_sees_outputs_only() throws IOException {
        String call = "module \"node\" {\n source = \"./node\"\n name = \"a\"\n}\n";
        String output = "output \"x\" { value = module.node.fake_object.%s }";
        assertThat(project.write(call + output.formatted("vn")).run(1, "validate"))
                .contains("module.node has no fake_object named \"vn\"");

        project.write("main.hcl", "skep { terraform_files = true }").write("main.tf", call + output.formatted("vm"));
        assertThat(project.run(1, "validate")).contains("does not have an attribute named \"fake_object\"");

        project.write("node/more.tf", "output \"fake_object\" { value = { vm = \"the output\" } }");
        assertThat(project.write(call + output.formatted("vm")).apply()).contains("the output");
    }

    @Test
    void a_host_depends_on_its_own_instance_of_a_module_only() throws IOException {
        project.write("""
                module "node" {
                  source = "./node"
                  count  = 2
                  name   = "n${count.index}"
                }
                host "vm" {
                  count = length(module.node)
                  driver "provider" {
                    resource = module.node[count.index].fake_object.vm
                    address  = module.node[count.index].fake_object.disk[1].id
                  }
                }
                """);
        project.run(0, "plan", "-out=next.plan", "-accept=host-key-unknown");

        Plan plan = PlanFile.read(project.directory.resolve("next.plan"), components.types(), StateEncryption.NONE);
        assertThat(Objects.requireNonNull(plan.desired().get(Address.parse("host.vm[1]")))
                        .dependencies())
                .map(Address::toString)
                .containsExactly("module.node[1].fake_object.disk[1]", "module.node[1].fake_object.vm");
    }
}
