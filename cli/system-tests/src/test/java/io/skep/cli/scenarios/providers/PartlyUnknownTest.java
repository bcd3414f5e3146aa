package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.TopologyWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is not known yet, a value or a whole block, costs nothing that exists and reveals no secret. */
@Tag("tools")
class PartlyUnknownTest {
    private static final String HOSTS = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            """;

    private static final String LATE = "resource \"terraform_data\" \"late\" { input = 1 }\n";

    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real());
        project.environment.put("SKEP_STATE_PASSPHRASE", "seven-green-lanterns");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "var.keys[\"a\"]",
                "lookup(var.keys, \"a\", \"\")",
                "[for key in var.keys : upper(key)][0]",
                "values(var.keys)[0]",
                "nonsensitive(var.keys)[\"a\"]",
                "merge(sensitive({ z = \"z\" }), nonsensitive(var.keys))[\"a\"]",
                "flatten([values(var.keys)])[0]",
                "zipmap(keys(var.keys), values(var.keys))[\"a\"]",
                "(sensitive(true) ? nonsensitive(var.keys) : {})[\"a\"]"
            })
    void a_new_key_of_a_sensitive_map_leaves_the_users_of_the_others_alone(String use) throws IOException {
        project.write("m/main.tf", """
                variable "keys" {
                  type      = map(string)
                  sensitive = true
                }
                resource "terraform_data" "user" { triggers_replace = %s }
                """.formatted(use));
        String topology = """
                resource "terraform_data" "key" { for_each = toset([%s]) }
                locals { keys = { for name, key in terraform_data.key : name => key.id } }
                module "m" {
                  source = "./m"
                  keys   = local.keys
                }
                """;
        project.write(topology.formatted("\"a\"")).apply();

        assertThat(project.write(topology.formatted("\"a\", \"b\"")).run(0, "plan", "-out=next.plan"))
                .contains("1 to add, 0 to change, 0 to destroy");
        project.apply("next.plan");
        project.assertNoChanges();
    }

    @ParameterizedTest
    @ValueSource(strings = {"formatlist(\"%%s-x\", %s)", "true ? %s : []", "true ? %s : [\"\"]"})
    void a_plan_grows_in_proportion_to_a_chain_of_partly_unknown_lists(String step) throws IOException {
        project.write("""
                resource "terraform_data" "r" {
                  count = 20
                  input = jsondecode(count.index)
                }
                locals {
                  a = [for r in terraform_data.r : jsondecode(jsonencode(r.id))]
                  b = %s
                  c = %s
                  d = %s
                }
                resource "terraform_data" "user" { input = local.d }
                """.formatted(step.formatted("local.a"), step.formatted("local.b"), step.formatted("local.c")));

        project.run(0, "plan", "-out=next.plan");

        assertThat(Files.size(project.directory.resolve("next.plan"))).isLessThan(1_000_000);
        project.apply("next.plan");
        project.assertNoChanges();
    }

    @Test
    void a_computed_value_gives_the_results_of_a_typed_one() throws IOException {
        project.write("m/main.tf", """
                variable "rules" { type = set(object({ port = string })) }
                output "size" { value = length(var.rules) }
                """).write("""
                resource "terraform_data" "r" { input = { port = "80", none = [] } }
                module "m" {
                  source = "./m"
                  rules  = [{ port = terraform_data.r.output.port }, { port = "80" }]
                }
                output "all" {
                  value = jsonencode([module.m.size, try(length([tolist(terraform_data.r.output.none)[5]]), 0)])
                }
                """).apply();
        project.apply();

        assertThat(project.run(0, "output", "-raw", "all")).contains("[1,0]");
    }

    @Test
    void a_password_that_is_not_generated_yet_is_treated_as_a_secret() throws IOException {
        project.write(HOSTS + "service \"db\" {\nimage = \"db:1\"\nenv = { PASSWORD = \"handmade\" }\n}\n")
                .apply();
        String topology = HOSTS + """
                resource "random_password" "db" { length = 12 }
                service "db" {
                  image = "db:1"
                  env   = { PASSWORD = "${random_password.db.result}@${host.m.address}" }
                }
                """;

        assertThat(project.write(topology).run(0, "plan", "-out=next.plan")).doesNotContain("handmade");
        project.apply("next.plan");
        project.assertNoChanges();
        assertThat(project.write(topology + """
                resource "random_password" "new" { length = 12 }
                command "c" {
                  check = ["true"]
                  run   = ["mysql", "-p${random_password.new.result}"]
                }
                """).run(1, "plan")).contains("\"run\" cannot be sensitive");
        project.write(topology + """
                resource "random_password" "new" { length = 12 }
                command "c" {
                  check = ["true"]
                  run   = ["echo", nonsensitive(random_password.new.result)]
                }
                """).run(0, "plan");
    }

    @Test
    void a_target_does_not_change_what_a_block_that_is_left_out_may_configure() throws IOException {
        project.write(HOSTS).apply();
        project.write(HOSTS + LATE + """
                hook "balancer" {
                  count = terraform_data.late.output
                  on    = ["before_drain"]
                  local = ["true"]
                }
                """);

        assertThat(project.run(1, "plan", "-target=host.w", "-replace=host.w"))
                .contains("apply -target=terraform_data.late");
        assertThat(project.run(0, "drain", "w")).contains("Blocks left out", "hook.balancer");
        project.run(0, "activate", "w");
        ExpectedWarnings.assertRaised(TopologyWarnings.BLOCKS_LEFT_OUT, project.run(0, "status"));
        project.apply("-target=terraform_data.late");
        project.apply();
    }

    @Test
    void the_advice_for_a_setting_whose_hosts_are_unknown_works() throws IOException {
        project.write(HOSTS + """
                resource "terraform_data" "hosts" { input = ["role=worker"] }
                file "motd" {
                  hosts   = terraform_data.hosts.output
                  path    = "/etc/motd"
                  content = "hello"
                }
                """);

        assertThat(project.run(1, "plan")).contains("apply -target=terraform_data.hosts");
        project.apply("-target=terraform_data.hosts");
        project.apply();
        assertThat(project.run(0, "state", "list")).contains("file.motd[\"w\"]").doesNotContain("file.motd[\"m\"]");
    }

    @Test
    void a_volume_takes_the_host_that_a_computed_key_selects() throws IOException {
        project.write(HOSTS + """
                resource "terraform_data" "key" { input = "w" }
                volume "data" { host = { m = host.m, w = host.w }[terraform_data.key.output] }
                """);

        assertThat(project.run(1, "plan")).contains("-target=terraform_data.key");
        project.apply("-target=terraform_data.key");
        project.apply();
        project.assertNoChanges();
    }

    @Test
    void recover_reads_the_data_source_that_lists_the_hosts() throws IOException {
        project.write("hosts.txt", "m").write("""
                data "local_file" "hosts" { filename = "hosts.txt" }
                host "n" {
                  for_each = toset([data.local_file.hosts.content])
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                """).apply();
        try (Stream<Path> files = Files.walk(project.directory.resolve(".skep/state"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }

        assertThat(project.run(0, "recover", "-auto-approve")).doesNotContain("does not exist", "left out");
        assertThat(project.run(0, "state", "list")).contains("node.n[\"m\"]", "swarm.cluster");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "keys(merge(local.no ? { a = 1 } : null, { b = 2 }))",
                "try(length(local.no ? [1, 2] : null), 0)",
                "length((local.no ? [1, 2] : null)[*])"
            })
    void the_shape_of_a_value_that_may_be_null_decides_nothing(String expression) throws IOException {
        project.write(LATE
                        + "locals { no = terraform_data.late.output == 0 }\nresource \"terraform_data\" \"user\" { triggers_replace = "
                        + expression + " }\n")
                .apply();

        project.assertNoChanges();
    }

    @Test
    void a_plan_holds_no_file_that_a_sensitive_local_combines_with_an_unknown_value() throws IOException {
        project.environment.remove("SKEP_STATE_PASSPHRASE");
        project.write("password.txt", "hunter2hunter2").write(HOSTS + """
                locals { url = "${file("password.txt")}@${host.m.address}" }
                secret "url" { value = sensitive(local.url) }
                """).run(0, "plan", "-out=next.plan");

        assertThat(Files.readString(project.directory.resolve("next.plan"))).doesNotContain("hunter2");
        project.apply("next.plan");
        assertThat(project.stored()).doesNotContain("hunter2");
        project.assertNoChanges();
    }

    @Test
    void an_unknown_element_of_a_sensitive_collection_is_not_taken_for_a_known_one() throws IOException {
        project.write("m/main.tf", """
                variable "lists" { sensitive = true }
                resource "terraform_data" "user" {
                  triggers_replace = [[for list in var.lists : [for item in list : item]], [for list in var.lists : length(list[*])]]
                }
                """).write(LATE + """
                module "m" {
                  source = "./m"
                  lists  = { a = split("-", terraform_data.late.id) }
                }
                """).apply();

        project.assertNoChanges();
    }

    @Test
    void a_secret_that_passes_through_a_new_resource_hides_what_it_replaces() throws IOException {
        project.environment.put("SKEP_VAR_password", "hunter2hunter2");
        String service = "service \"db\" {\nimage = \"db:1\"\nenv = { PASSWORD = %s }\n}\n";
        project.write(HOSTS + service.formatted("\"handmade\"")).apply();
        project.write(HOSTS + service.formatted("terraform_data.copy.output") + """
                variable "password" { sensitive = true }
                resource "terraform_data" "copy" { input = var.password }
                """);

        assertThat(project.run(0, "plan", "-out=next.plan")).doesNotContain("handmade");
        project.apply("next.plan");
        project.assertNoChanges();
    }

    @ParameterizedTest
    @ValueSource(strings = {"netwrok \"n\" {}", "resorce \"terraform_data\" \"n\" {}"})
    void a_mistyped_block_beside_terraform_files_is_an_error(String block) throws IOException {
        project.write("m/variables.tf", "variable \"a\" { default = 1 }\n").write("m/net.hcl", block + "\n");

        assertThat(project.write(HOSTS + "module \"m\" { source = \"./m\" }\n").run(1, "validate"))
                .contains("Unknown block");
    }

    @Test
    void a_secret_stays_hidden_while_an_object_keeps_it() throws IOException {
        project.environment.put("SKEP_VAR_password", "hunter2hunter2");
        String topology = """
                variable "password" { sensitive = true }
                resource "terraform_data" "a" {
                  %s
                }
                output "kept" { value = terraform_data.a.triggers_replace }
                """;
        project.write(topology.formatted("triggers_replace = upper(var.password)"))
                .apply();
        project.write(topology.formatted("lifecycle { ignore_changes = [triggers_replace] }") + LATE)
                .apply();

        assertThat(project.run(0, "plan", "-destroy", "-json") + project.run(0, "output", "-json"))
                .doesNotContain("HUNTER2");
        project.assertNoChanges();
    }

    @Test
    void a_secret_beside_an_unknown_value_hides_what_it_replaces_and_applies_from_a_saved_plan() throws IOException {
        project.environment.put("SKEP_VAR_password", "hunter2hunter2");
        String service = "service \"db\" {\nimage = \"db:1\"\nenv = { %s }\n}\n";
        project.write(HOSTS + service.formatted("URL = \"handmade\"")).apply();
        project.write(
                HOSTS + LATE + "variable \"password\" { sensitive = true }\n"
                        + service.formatted(
                                "URL = \"${var.password}@${terraform_data.late.id}\", FIRST = flatten([[var.password], [terraform_data.late.id]])[0]"));

        assertThat(project.run(0, "plan", "-out=next.plan")).doesNotContain("handmade");
        project.apply("next.plan");
        project.assertNoChanges();
    }

    @Test
    void a_command_whose_arguments_turn_out_sensitive_is_not_run() throws IOException {
        project.write(HOSTS + """
                resource "terraform_data" "b" {}
                command "c" {
                  check = ["false"]
                  run   = ["echo", "id ${sensitive(terraform_data.b.id)}"]
                }
                """);

        assertThat(project.run(6, "apply", "-auto-approve")).contains("has turned out to be sensitive");
    }

    @Test
    void an_address_that_will_be_sensitive_is_refused_before_its_vm_is_created() throws IOException {
        String topology = """
                resource "random_password" "root" { length = 12 }
                resource "terraform_data" "vm" { input = { ip = "127.0.0.1", password = random_password.root.result } }
                host "vm" {
                  driver "provider" {
                    resource = terraform_data.vm
                    address  = %s
                  }
                }
                """;

        assertThat(project.write(topology.formatted("terraform_data.vm.output.ip"))
                        .run(8, "plan"))
                .contains("cannot be sensitive");
        project.write(topology.formatted("nonsensitive(terraform_data.vm.output.ip)"))
                .run(0, "plan", "-accept=host-key-unknown");
    }

    @Test
    void a_variable_whose_rule_is_left_out_is_not_used() throws IOException {
        project.write("m/main.tf", """
                variable "allowed" {}
                variable "name" {
                  validation {
                    condition     = contains(var.allowed, var.name)
                    error_message = "Not allowed."
                  }
                }
                resource "terraform_data" "user" { input = var.name }
                """).write(LATE + """
                resource "terraform_data" "names" { count = terraform_data.late.output }
                module "m" {
                  source  = "./m"
                  name    = "bad"
                  allowed = terraform_data.names[*].id
                }
                """);

        assertThat(project.run(1, "plan", "-target=module.m.terraform_data.user"))
                .contains("known only after apply");
    }

    @Test
    void the_destroy_provisioner_of_a_dropped_module_instance_is_not_skipped() throws IOException {
        project.write(
                "m/main.tf", "resource \"terraform_data\" \"a\" {\nprovisioner \"local-exec\" { when = destroy }\n}\n");
        String topology = "module \"m\" {\nsource = \"./m\"\ncount = %d\n}\n";
        project.write(topology.formatted(1)).apply();

        assertThat(project.write(topology.formatted(0)).run(1, "plan"))
                .contains("when module.m[0].terraform_data.a is destroyed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"servce \"api\" { image = \"api:1\" }", "service \"api { image = \"api:1\" }", "service \"api\""
            })
    void a_mistake_in_a_file_with_another_tools_name_is_an_error(String text) throws IOException {
        assertThat(project.write(HOSTS).write("backend.hcl", text + "\n").run(1, "validate"))
                .contains("backend.hcl");
    }
}
