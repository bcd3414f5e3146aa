package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Terraform root module under {@code terraform_files}. */
@Tag("tools")
class TerraformFilesTest {
    private final FakeCloudProvider provider = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) throws IOException {
        project = new ProviderProject(directory, Components.real().with(provider));
        project.write("skep.hcl", "skep {\n  name            = \"shop\"\n  terraform_files = true\n}\n");
    }

    @Test
    void the_files_are_read_only_with_the_setting() throws IOException {
        project.write("main.tf", """
                terraform {
                  backend "s3" { bucket = "old" }
                }
                resource "fake_object" "www" {name="www"}
                """);
        project.write("vault-policy.hcl", "path \"secret/*\" {\n  capabilities = [\"read\"]\n}\n");
        assertThat(project.run(0, "validate")).contains("1 provider resource");
        project.run(0, "fmt", "-check");

        Files.delete(project.directory.resolve("vault-policy.hcl"));
        assertThat(project.write("skep.hcl", "skep { terraform_files = false }").run(0, "validate"))
                .contains("no resources");
        assertThat(project.write("skep.hcl", "skep { terraform_files = 1 == 1 }")
                        .run(1, "validate"))
                .contains("a literal true or false");
        Files.delete(project.directory.resolve("skep.hcl"));
        assertThat(project.run(1, "validate")).contains("skep adopt -terraform=.");
    }

    @Test
    void variables_have_terraforms_precedence_below_skeps_equivalents() throws IOException {
        StringBuilder variables = new StringBuilder();
        for (String name : List.of("a", "b", "c", "d", "e", "f")) {
            variables.append("variable \"" + name + "\" {}\n");
            project.environment.put("TF_VAR_" + name, "1");
            if (!name.equals("a")) {
                project.environment.put("SKEP_VAR_" + name, "2");
            }
        }
        project.write("main.tf", variables + "output \"all\" { value = join(\"\", values(var)) }")
                .write("terraform.tfvars", "c = 3\nd = 3\ne = 3\nf = 3\nunused = 3")
                .write("terraform.tfvars.json", "{\"d\": 4, \"e\": 4, \"f\": 4}")
                .write("a.auto.tfvars", "e = 5\nf = 5")
                .write("skep.skepvars", "f = 6");

        assertThat(project.apply())
                .contains("123456", "Warning: Unknown variable")
                .doesNotContain("ignores", "not loaded");
    }

    @Test
    void a_saved_plan_reads_its_sensitive_variables_again() throws IOException {
        project.environment.put("TF_VAR_second", "from-the-environment");
        project.write("terraform.tfvars", "first = \"from-the-file\"").write("main.tf", """
                variable "first" { sensitive = true }
                variable "second" { sensitive = true }
                """);
        project.write("swarm.hcl", """
                host "a" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                swarm {}
                secret "both" { value = "${var.first}${var.second}" }
                """);
        project.run(0, "plan", "-out=next.plan");
        assertThat(project.run(0, "apply", "next.plan")).doesNotContain("from-the");
        project.assertNoChanges();
    }

    @Test
    void override_files_are_merged_and_tofu_files_hide_their_twins() throws IOException {
        project.write("main.tf", """
                variable "name" {
                  type    = string
                  default = "base"
                }
                locals {
                  kept    = "kept"
                  changed = "base"
                }
                resource "fake_object" "www" {
                  name  = var.name
                  value = "base"
                  lifecycle { prevent_destroy = true }
                }
                """)
                .write("a_override.tf", "variable \"name\" { default = \"first\" }\nlocals { changed = \"changed\" }")
                .write("override.tf.json", """
                        {"variable": {"name": {"default": "last"}},
                         "resource": {"fake_object": {"www": {
                           "value": "${local.kept}-${local.changed}", "lifecycle": {"create_before_destroy": true}}}}}
                        """)
                .write("backend.tf.json", "{\"terraform\": {\"backend\": {\"local\": {}}}}")
                .write("outputs.tf", "not valid")
                .write(
                        "outputs.tofu",
                        "output \"all\" { value = \"${fake_object.www.name}-${fake_object.www.value}\" }");

        project.run(0, "plan", "-out=next.plan");
        assertThat(project.run(0, "apply", "next.plan")).contains("last-kept-changed");
        assertThat(project.run(1, "plan", "-destroy")).contains("prevent_destroy");
    }

    @Test
    void older_forms_and_skeps_own_words_work() throws IOException {
        project.write("modules/data/main.tf", """
                variable "host" {}
                resource "fake_object" "module" { name = "${var.host}:${path.module}" }
                output "swarm" { value = fake_object.module.name }
                """);
        project.write("main.tf", """
                provider "fake" {
                  alias   = "west"
                  version = ">= 0.0.1"
                }
                variable "skep" {
                  type    = "string"
                  default = "a"
                }
                resource "fake_object" "data" {
                  count    = "1"
                  provider = "fake.west"
                  name     = "${var.skep}:${path.root}:${path.module}:${terraform.workspace}"
                  lifecycle { ignore_changes = ["value"] }
                }
                module "data" {
                  source     = "./modules/data/"
                  host       = join("", [for host in fake_object.data.*.name : host])
                  depends_on = ["fake_object.data", resource.fake_object.data]
                }
                output "service" { value = "${module.data.swarm} ${resource.fake_object.data.0.id}" }
                """);
        project.write("policy.hcl", """
                policy "workspace" {
                  condition     = terraform.workspace == "default"
                  error_message = "Wrong workspace."
                }
                """);

        assertThat(project.apply()).contains("a:.:.:default:modules/data id1");
        project.assertNoChanges();
    }

    @Test
    void timestamp_is_the_time_of_planning_in_a_terraform_file() throws IOException {
        project.write("main.tf", """
                resource "fake_object" "a" { name = "a" }
                resource "fake_object" "b" {
                  name  = "b"
                  value = "${fake_object.a.id} at ${timestamp()}"
                  lifecycle { ignore_changes = [value] }
                }
                output "value" { value = fake_object.b.value }
                """);
        project.run(0, "plan", "-out=next.plan");
        assertThat(project.run(0, "apply", "next.plan")).containsPattern("id1 at \\d{4}-\\d\\d-");
        project.assertNoChanges();
    }

    @Test
    void a_test_reads_the_files_and_their_variables() throws IOException {
        project.write("main.tf", "variable \"size\" {}\noutput \"size\" { value = var.size }")
                .write("terraform.tfvars", "size = 3")
                .write("size.skeptest.hcl", """
                        run "size" {
                          assert {
                            condition     = output.size == 3
                            error_message = "Wrong size."
                          }
                        }
                        """);
        assertThat(project.run(0, "test")).contains("1 passed");
    }

    @Test
    void remote_state_gets_one_error_that_names_the_edit() throws IOException {
        project.write("main.tf", """
                data "terraform_remote_state" "net" { backend = "local" }
                output "id" { value = data.terraform_remote_state.net.outputs.id }
                """);
        assertThat(project.run(1, "validate")).contains("write var.OUTPUT").containsOnlyOnce("Error:");
    }

    @Test
    void an_override_neither_weakens_ignore_changes_nor_adds_a_trigger() throws IOException {
        project = new ProviderProject(project.directory, Components.real());
        project.write("main.tf", """
                variable "v" { default = "1" }
                resource "terraform_data" "source" { input = var.v }
                resource "terraform_data" "listed" {
                  triggers_replace = var.v
                  lifecycle { ignore_changes = [triggers_replace] }
                }
                resource "terraform_data" "all" {
                  triggers_replace = var.v
                  lifecycle { ignore_changes = all }
                }
                resource "terraform_data" "plain" {}
                """).write("override.tf", """
                resource "terraform_data" "listed" {
                  lifecycle { ignore_changes = [] }
                }
                resource "terraform_data" "all" {
                  lifecycle { ignore_changes = [input] }
                }
                resource "terraform_data" "plain" {
                  lifecycle { replace_triggered_by = [terraform_data.source] }
                }
                """);
        project.apply();

        assertThat(project.run(0, "plan", "-var", "v=2")).contains("0 to add, 1 to change, 0 to destroy");
    }

    @Test
    void variables_are_read_as_terraform_reads_them() throws IOException {
        project.environment.put("TF_VAR_any", "[1, 2]");
        project.environment.put("TF_VAR_untyped", "[e\u0301]");
        project.write("main.tf", """
                variable "any" { type = any }
                variable "untyped" {}
                variable "heredoc" {}
                variable "json" {}
                output "all" { value = urlencode("${var.any[1]}${var.untyped}${var.heredoc}${var.json}${var.default}") }
                output "normalized" { value = urlencode(var.untyped) }
                """)
                .write("terraform.tfvars", "heredoc = <<-E\n  ${1 ~}\n  a\n  E\n")
                .write("terraform.tfvars.json", "{\"json\": \"${A}\"}")
                .write("more.tf.json", "{\"variable\": {\"default\": {\"default\": \"$${B}\"}}}");

        assertThat(project.apply()).contains("\"2%5B%C3%A9%5D1++a%0A%24%7BA%7D%24%24%7BB%7D\"", "\"%5B%C3%A9%5D\"");
    }

    @Test
    void a_takeover_does_not_claim_to_ignore_terraforms_variables() throws IOException {
        Files.delete(project.directory.resolve("skep.hcl"));
        project.environment.put("TF_VAR_size", "1");
        project.write("main.tf", "variable \"size\" {}");

        assertThat(project.run(1, "adopt", "-terraform=missing.tfstate")).doesNotContain("ignores");
        assertThat(project.run(1, "validate")).contains("ignores TF_VAR_size");
    }

    @Test
    void a_password_is_imported_unseen() throws IOException {
        project = new ProviderProject(project.directory, Components.real());
        project.environment.put("SKEP_STATE_PASSPHRASE", "nine-slow-barges-on-the-canal");
        project.environment.put("TF_VAR_password", "amber7walnut3kite");
        project.write("main.tf", """
                variable "password" { sensitive = true }
                resource "random_password" "db" { length = 17 }
                import {
                  to = random_password.db
                  id = var.password
                }
                output "same" { value = nonsensitive(random_password.db.result == var.password) }
                """);

        assertThat(project.run(0, "plan", "-out=next.plan")).contains("imported from \"(sensitive value)\"");
        assertThat(project.run(0, "show", "-json", "next.plan")).doesNotContain("amber7");
        assertThat(project.run(0, "apply", "next.plan")).contains("same = true").doesNotContain("amber7");
        project.assertNoChanges();
    }

    @Test
    void the_syntax_of_terraform_1_15_and_opentofu_1_12_works() throws IOException {
        project.write("main.tf", """
                language {
                  compatible_with { opentofu = ">= 1.12" }
                }
                variable "port" {
                  const   = true
                  default = 80
                }
                resource "fake_object" "a" { name = "a" }
                output "server" {
                  type  = object({ id = string, port = string, tls = optional(bool, true) })
                  value = { id = fake_object.a.id, port = var.port, dropped = 1 }
                }
                output "secret" {
                  type      = string
                  value     = var.port
                  sensitive = true
                }
                """)
                .write("more.tf.json", "{\"language\": {\"compatible_with\": {\"opentofu\": \">= 1.12\"}}}");

        project.apply();

        assertThat(project.run(0, "output"))
                .contains("port = \"80\"", "tls = true", "(sensitive")
                .doesNotContain("dropped");
        project.assertNoChanges();
        project.write("main.tf", "output \"port\" {\ntype = number\nvalue = \"http\"\n}\n");
        assertThat(project.run(1, "validate")).contains("output.port", "number");
    }

    @Test
    void empty_lists_and_maps_are_listed_among_the_outputs() throws IOException {
        project.write("main.tf", """
                output "spare" { value = [] }
                output "tags" { value = {} }
                output "zones" { value = [{ ips = [] }] }
                """);

        String applied = project.apply();

        assertThat(List.of(
                        applied.substring(applied.lastIndexOf("Outputs:")),
                        project.run(0, "output"),
                        project.run(0, "show")))
                .allSatisfy(text -> assertThat(text).contains("spare = []", "tags = {}", "ips = []"));
    }
}
