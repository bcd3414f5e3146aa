package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.ProviderWarnings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reference gives what the plan knows, and a value means the same whether it was typed or computed. */
@Tag("long")
class PlannedValuesTest {
    private static final String HOST = """
            host "a" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;

    private static final String PER_ID = """
            resource "fake_object" "seed" { name = "seed" }
            resource "fake_object" "each" {
              for_each = toset([fake_object.seed.id])
              name     = "for-${each.key}"
            }
            output "names" { value = [for object in fake_object.each : object.name] }
            """;

    private final FakeCloudProvider provider = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real().with(provider));
    }

    private static String chain(int size) {
        return """
                resource "fake_object" "size" {
                  name  = "size"
                  value = %d
                }
                resource "fake_object" "first" {
                  count = fake_object.size.value
                  name  = "first-${count.index}"
                }
                resource "fake_object" "second" {
                  for_each = toset(fake_object.first[*].name)
                  name     = "of-${each.key}"
                }
                """.formatted(size);
    }

    @Test
    void instances_follow_the_planned_values_through_several_levels() throws IOException {
        project.write(chain(1)).apply();
        provider.changes().clear();

        project.write(chain(2)).run(0, "plan", "-out=next.plan");
        project.apply("next.plan");
        assertThat(provider.changes()).containsExactly("update size", "create first-1", "create of-first-1");
        project.assertNoChanges();
        assertThat(project.run(0, "graph")).contains("first-1").doesNotContain("left out");

        project.write(chain(0)).apply();
        assertThat(provider.objects()).hasSize(1);
    }

    @Test
    void the_advice_for_an_unknown_for_each_works() throws IOException {
        assertThat(project.write(PER_ID).run(0, "validate")).contains("Blocks left out", "fake_object.each");
        assertThat(project.run(1, "plan"))
                .contains("for_each known only after apply", "apply -target=fake_object.seed");

        project.apply("-target=fake_object.seed");
        project.apply();

        assertThat(provider.objects()).hasSize(2);
        project.assertNoChanges();
    }

    @Test
    void the_instances_of_a_block_that_cannot_be_evaluated_are_never_removed() throws IOException {
        project.write(PER_ID).apply("-target=fake_object.seed");
        project.apply();
        String names = project.run(0, "output", "names");
        project.write(PER_ID.replace("\"seed\" }", "\"other\" }"));
        provider.changes().clear();

        assertThat(project.run(1, "apply", "-auto-approve")).contains("known only after apply");
        assertThat(project.run(1, "apply", "-auto-approve", "-target=fake_object.each"))
                .contains("known only after apply");
        assertThat(project.run(1, "apply", "-auto-approve", "-exclude=fake_object.seed"))
                .contains("known only after apply");
        project.apply("-target=fake_object.seed");

        assertThat(provider.changes()).containsExactly("destroy seed", "create other");
        assertThat(project.run(0, "output", "names")).isEqualTo(names);
        project.run(0, "destroy", "-auto-approve");
        assertThat(provider.objects()).isEmpty();
    }

    @Test
    void a_failed_read_is_reported_instead_of_the_count_that_needs_it() throws IOException {
        project.write("""
                data "fake_object" "zones" { name = "missing" }
                resource "fake_object" "subnet" {
                  count = length(data.fake_object.zones.value)
                  name  = "subnet"
                }
                """);

        assertThat(project.run(1, "plan")).contains("Cannot read data source").doesNotContain("known only after apply");
    }

    @Test
    void an_input_is_validated_before_it_is_used_also_if_only_apply_knows_it() throws IOException {
        project.write("m/main.tf", """
                variable "id" {
                  type = string
                  validation {
                    condition     = startswith(var.id, "vpc-")
                    error_message = "That is no VPC."
                  }
                }
                resource "fake_object" "user" { name = "in-${var.id}" }
                """).write("""
                resource "fake_object" "seed" { name = "seed" }
                module "m" {
                  source = "./m"
                  id     = fake_object.seed.id
                }
                """);

        assertThat(project.run(6, "apply", "-auto-approve")).contains("That is no VPC.");
        assertThat(provider.changes()).containsExactly("create seed");
        assertThat(project.run(1, "plan")).containsOnlyOnce("That is no VPC.").contains("module.m.var.id");
    }

    @Test
    void an_input_that_only_apply_knows_is_converted_and_gets_its_defaults() throws IOException {
        project.write("m/main.tf", """
                variable "ids" { type = set(string) }
                variable "size" { type = object({ id = string, zone = optional(string, "north") }) }
                variable "length" { type = string }
                output "all" { value = jsonencode([length(var.ids), var.size.zone, var.length]) }
                """).write("""
                resource "fake_object" "seed" { name = "seed" }
                module "m" {
                  source = "./m"
                  ids    = [fake_object.seed.id, fake_object.seed.id]
                  size   = { id = fake_object.seed.id, zone = fake_object.seed.id == "" ? "x" : null }
                  length = length([for id in [fake_object.seed.id] : id if id != ""])
                }
                output "all" { value = module.m.all }
                """);
        project.run(0, "plan", "-out=next.plan");
        project.apply("next.plan");

        assertThat(project.run(0, "output", "-raw", "all")).contains("[1,\"north\",\"1\"]");
        project.assertNoChanges();
    }

    @Test
    void a_count_and_a_host_setting_take_the_output_of_a_host_that_exists() throws IOException {
        project.write(HOST).apply();

        project.write(HOST + """
                network "n" { count = host.a.address == "" ? 0 : 2 }
                file "motd" {
                  path        = "/etc/motd"
                  content     = "hello"
                  create_only = host.a.address != ""
                }
                """).apply();

        assertThat(project.run(0, "state", "list")).contains("network.n[1]", "file.motd");
        project.assertNoChanges();
    }

    @Test
    void a_block_of_skep_checks_and_uses_a_providers_value_as_if_it_were_typed() throws IOException {
        String topology = HOST + """
                resource "fake_object" "where" {
                  name   = "where"
                  value  = "%s"
                  target = "role=manager"
                }
                file "motd" {
                  path    = fake_object.where.value
                  content = "hello"
                  hosts   = [fake_object.where.target]
                }
                """;

        assertThat(project.write(topology.formatted("etc/motd")).run(1, "plan")).contains("an absolute path");
        project.write(topology.formatted("/etc/motd")).apply();

        assertThat(project.run(0, "state", "list")).contains("file.motd");
        project.assertNoChanges();
    }

    @Test
    void a_data_source_in_a_module_waits_for_the_modules_depends_on_but_not_for_its_for_each() throws IOException {
        String topology = """
                resource "fake_object" "old" { name = "old" }
                resource "fake_object" "new" { name = "new" }
                module "m" {
                  source = "./m"
                  %s
                }
                """;
        project.write("resource \"fake_object\" \"old\" { name = \"old\" }").apply();
        project.write("m/main.tf", "data \"fake_object\" \"found\" { name = \"old\" }");

        assertThat(project.write(topology.formatted("for_each = { a = fake_object.new.id }"))
                        .run(0, "plan"))
                .doesNotContain("data.fake_object.found");
        assertThat(project.write(topology.formatted("depends_on = [fake_object.new]"))
                        .run(0, "plan"))
                .contains("data.fake_object.found");
    }

    @Test
    void a_new_element_of_a_sensitive_output_leaves_the_users_of_the_others_alone() throws IOException {
        project = new ProviderProject(project.directory, Components.real());
        project.environment.put("SKEP_STATE_PASSPHRASE", "seven-green-lanterns");
        project.write("m/main.tf", """
                variable "size" {}
                resource "terraform_data" "key" {
                  count = var.size
                  input = count.index
                }
                output "keys" {
                  value     = terraform_data.key[*].id
                  sensitive = true
                }
                """);
        String topology = """
                module "m" {
                  source = "./m"
                  size   = %d
                }
                resource "terraform_data" "user" {
                  triggers_replace = module.m.keys[0]
                }
                """;
        project.write(topology.formatted(1)).apply();

        assertThat(project.write(topology.formatted(2)).run(0, "plan", "-out=next.plan"))
                .contains("1 to add, 0 to change, 0 to destroy");
        project.apply("next.plan");

        project.assertNoChanges();
    }

    @Test
    void a_destroy_reads_the_data_source_that_decides_prevent_destroy() throws IOException {
        String flag = "resource \"fake_object\" \"flag\" {\nname = \"flag\"\nvalue = \"%s\"\n}\n";
        ProviderProject other = new ProviderProject(
                project.directory.resolve("other"), Components.real().with(provider));
        other.write(flag.formatted("false")).apply();
        project.write("""
                data "fake_object" "flag" { name = "flag" }
                resource "fake_object" "db" {
                  name = "db"
                  lifecycle { prevent_destroy = data.fake_object.flag.value }
                }
                """).apply();

        other.write(flag.formatted("true")).apply();
        assertThat(project.run(1, "plan", "-destroy")).contains("prevent_destroy");
        other.run(0, "destroy", "-auto-approve");
        assertThat(project.run(1, "plan", "-destroy")).contains("prevent_destroy");
        other.write(flag.formatted("false")).apply();
        project.run(0, "destroy", "-auto-approve");
    }

    @Test
    void a_provisioner_is_refused_only_if_it_would_run() throws IOException {
        String topology = """
                resource "fake_object" "a" {
                  name = "a"
                  %s
                }
                """;
        project.write(topology.formatted("")).apply();

        project.write(topology.formatted("provisioner \"local-exec\" { command = \"true\" }"))
                .assertNoChanges();
        assertThat(project.run(1, "plan", "-replace=fake_object.a")).contains("does not support provisioners");
        ExpectedWarnings.assertRaised(ProviderWarnings.PROVISIONER_NOT_SUPPORTED, project.run(0, "validate"));
        project.run(0, "plan", "-destroy");
        project.write(topology.formatted("provisioner \"local-exec\" { when = destroy }"));
        assertThat(project.run(1, "plan", "-destroy")).contains("when fake_object.a is destroyed");
    }

    @Test
    void a_block_that_is_not_enabled_is_null() throws IOException {
        String topology = """
                resource "fake_object" "a" {
                  name = "a"
                  lifecycle { enabled = %s }
                }
                output "off" { value = fake_object.a == null }
                """;
        project.write(topology.formatted(true)).apply();
        project.write(topology.formatted(false)).apply();

        assertThat(provider.changes()).containsExactly("create a", "destroy a");
        assertThat(project.run(0, "output", "off")).contains("true");
    }
}
