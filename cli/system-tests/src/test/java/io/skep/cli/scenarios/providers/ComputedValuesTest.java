package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What providers and hosts compute reaches stacks, tests and the output, and only secrets are hidden. */
@Tag("tools")
class ComputedValuesTest {
    @TempDir
    private Path directory;

    private ViewedProject project;

    @BeforeEach
    void createProject() {
        project = new ViewedProject(directory);
    }

    @Test
    void a_saved_plan_gives_a_stack_a_new_password_and_a_new_address() throws IOException {
        project.topology("""
                resource "random_password" "db" {
                  length  = 24
                  special = false
                }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                stack "shop" {
                  compose     = "compose.yaml"
                  environment = { PASSWORD = random_password.db.result, HOST = host.m.address, NONE = random_password.db.override_special }
                }
                """);
        project.write("compose.yaml", """
                services:
                  web:
                    image: web:1
                    command: serve --password ${PASSWORD}
                    environment: ["URL=db://${PASSWORD:?}@${HOST}", "ISSUER=http://${HOST:-localhost}/$$", NONE, "MODE=${NONE-plain}"]
                    extra_hosts: ["z:10.9.9.9", "db:${HOST}", "a:10.9.9.8"]
                    deploy: { placement: { constraints: ["node.role==manager", "node.labels.a!=${HOST}", "engine.labels.a!=b"] } }
                    secrets: [db]
                    configs: [site]
                secrets: { db: { environment: PASSWORD } }
                configs: { site: { content: "proxy ${HOST}" } }
                """);

        String printed = project.run(0, "plan", "-out=plan")
                + project.run(0, "apply", "plan")
                + project.run(0, "plan", "-detailed-exitcode")
                + project.run(0, "state", "show", "config.shop_site")
                + project.run(0, "state", "show", "service.shop_web")
                + project.run(0, "plan", "-replace=random_password.db");
        project.write("output.hcl", "output \"password\" { value = nonsensitive(random_password.db.result) }");
        project.run(0, "apply", "-auto-approve");
        String password = project.run(0, "output", "-raw", "password").strip();

        assertThat(password).hasSize(24);
        assertThat(printed)
                .contains("\"http://10.0.0.1/$\"", "\"db:10.0.0.1\"", "proxy 10.0.0.1", "\"plain\"")
                .doesNotContain(password);
    }

    @Test
    void a_test_names_the_expression_that_fails_on_a_made_up_value() throws IOException {
        project.topology("""
                data "local_file" "network" { filename = "network.txt" }
                resource "local_file" "subnet" {
                  filename = "subnet.txt"
                  content  = cidrsubnet(data.local_file.network.content, 8, 10)
                }
                """);
        project.write("main.skeptest.hcl", "run \"applies\" {}");

        assertThat(project.run(1, "test").replaceAll("\\s+", " "))
                .contains("cidrsubnet(data.local_file.network.content, 8, 10)", "0 passed, 1 failed");
    }

    @Test
    void a_test_gives_a_host_the_ids_of_its_cloud() throws IOException {
        project.topology("""
                host "droplet" {
                  driver "digitalocean" {
                    region   = "fra1"
                    ssh_from = ["198.51.100.7/32"]
                  }
                }
                host "server" {
                  driver "hetzner" {
                    location = "fsn1"
                    ssh_from = ["198.51.100.7/32"]
                  }
                }
                resource "random_integer" "attachment" {
                  for_each = {
                    droplet  = host.droplet.instance_id
                    server   = host.server.instance_id
                    network  = host.server.network_id
                    firewall = host.server.firewall_id
                  }
                  min = 0
                  max = each.value
                }
                """);
        project.write("main.skeptest.hcl", """
                run "applies" {
                  assert {
                    condition     = host.droplet.instance_id != host.server.instance_id && length(host.droplet.network_id) == 36
                    error_message = "IDs"
                  }
                }
                run "settles" {
                  command = plan
                  assert {
                    condition     = !plan.applyable
                    error_message = "settles"
                  }
                }
                """);

        assertThat(project.run(0, "test")).contains("2 passed");
    }

    @Test
    void a_plain_word_in_a_sensitive_attribute_stays_in_other_text() throws IOException {
        project.write("secret.txt", "from-a-file");
        project.topology("""
                variable "user" {}
                resource "local_sensitive_file" "words" {
                  for_each = { typed = "gateway", given = var.user, secret = sensitive(file("secret.txt")) }
                  filename = "%s/${each.key}"
                  content  = each.value
                }
                output "words" { value = "gateway.conf ${var.user}.conf" }
                output "guess" { value = join("-", ["from", "a", "file"]) }
                """.formatted(directory));

        String direct = project.run(0, "plan", "-out=plan", "-var=user=operator");
        String saved = project.run(0, "apply", "-json", "plan");

        assertThat(List.of(direct, saved))
                .allSatisfy(printed -> assertThat(printed)
                        .contains("gateway.conf operator.conf")
                        .doesNotContain("from-a-file"));
    }

    @Test
    void a_plain_word_stays_if_it_turns_out_sensitive_at_apply() throws IOException {
        project.topology("""
                resource "random_pet" "first" { prefix = "gateway" }
                resource "random_pet" "second" { prefix = sensitive(random_pet.first.prefix) }
                output "name" { value = random_pet.first.id }
                """);

        assertThat(project.run(0, "apply", "-auto-approve", "-json")
                        .lines()
                        .filter(line -> line.contains("\"outputs\"")))
                .last()
                .asString()
                .contains("\"gateway-");
    }

    @Test
    void the_keys_and_plain_words_of_a_sensitive_output_stay_in_errors() throws IOException {
        project.write("queue/main.hcl", """
                resource "random_pet" "off" { count = 0 }
                resource "random_pet" "on" { prefix = "jobs" }
                output "known" {
                  value     = { Attributes = try(random_pet.off[0].id, "Length") }
                  sensitive = true
                }
                output "computed" {
                  value     = { name = random_pet.on.id, prefix = random_pet.on.prefix, action = "Policy" }
                  sensitive = true
                }
                """);
        project.topology("""
                variable "password" { sensitive = true }
                module "queue" { source = "./queue" }
                resource "random_pet" "user" { keepers = module.queue.computed }
                resource "local_file" "refused" {
                  filename   = "%s GetQueueAttributes GetQueueLength GetQueuePolicy hunter22"
                  content    = "text"
                  depends_on = [random_pet.user]
                }
                output "keys" {
                  value     = keys(module.queue.known)
                  sensitive = true
                }
                """.formatted(directory.resolve("x".repeat(256))));

        assertThat(project.run(6, "apply", "-auto-approve", "-var=password=hunter22"))
                .contains("GetQueueAttributes GetQueueLength GetQueuePolicy (sensitive value): file name too long");
    }
}
