package io.skep.cli.scenarios.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.volume.copy.SimulatedVolumes;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that every change to a provider's VM that is a host passes through the disruption rules, or is refused. */
@Tag("long")
class ProviderVmsTest extends ProviderVmsFixture {

    @Test
    void a_new_image_replaces_each_vm_while_only_its_node_is_away() throws IOException {
        edit("\"one\"", "\"two\"");

        assertThat(succeed("plan")).contains("5 machines and their disks");
        apply();

        assertThat(changes)
                .hasSize(10)
                .startsWith(
                        "destroy delta without [delta]", "create delta without [delta]", "destroy echo without [echo]")
                .allMatch(change -> change.matches("\\w+ (\\w+) without \\[\\1]"));
    }

    @Test
    void an_update_follows_the_drain_and_a_live_one_needs_none() throws IOException {
        edit("note     = \"a\"", "note     = \"b\"");
        apply();
        assertThat(changes).hasSize(5).allMatch(change -> change.matches("update \\w+ without \\[]"));
        changes.clear();

        edit("memory   = 1", "memory   = 2");
        assertThat(succeed("plan", "-full")).contains("] may restart for memory)");
        apply();

        assertThat(changes)
                .containsExactly(
                        "update delta without [delta]",
                        "update echo without [echo]",
                        "update bravo without [bravo]",
                        "update charlie without [charlie]",
                        "update alpha without [alpha]");
    }

    @Test
    void a_resource_of_each_vm_is_replaced_in_that_vms_turn() throws IOException {
        edit("note     = \"a\"", "note     = fake_image.disk[each.key].id");
        edit(
                "image    = fake_image.base.id",
                "image    = each.key == \"echo\" ? fake_image.disk[each.key].id : \"one\"");
        edit("\"note\", ", "");
        edit("service \"web\"", """
                resource "fake_image" "disk" {
                  for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
                  name     = "old-${each.key}"
                }
                service "web\"""");
        apply();
        changes.clear();
        edit("old-", "new-");

        apply();

        assertThat(changes).hasSize(6).allMatch(change -> change.matches("\\w+ (\\w+) without \\[\\1]"));
    }

    @Test
    void a_failure_stops_the_batches_and_the_next_apply_resumes_them() throws IOException {
        edit("\"one\"", "\"two\"");
        for (String change : List.of("destroy delta", "create echo", "create bravo")) {
            failing = change;
            assertThat(run("apply", "-auto-approve", "-parallelism=1").exit())
                    .as(change)
                    .isNotZero();
        }
        failing = "";
        apply();

        assertThat(changes).hasSize(10).allMatch(change -> change.matches("\\w+ (\\w+) without \\[\\1]"));
    }

    @Test
    void a_removed_vm_is_drained_and_a_lost_one_comes_back_with_its_host() throws IOException {
        edit(", \"echo\"]", "]");
        apply();
        assertThat(changes).containsExactly("destroy echo without [echo]");

        world.vanish("delta");
        apply();
        assertThat(away()).containsExactly("echo");

        succeed("destroy", "-auto-approve");
        assertThat(world.names()).isEmpty();
    }

    @Test
    void a_host_follows_its_vm_to_another_address_and_another_name() throws IOException {
        world.move("delta");
        apply();
        edit("\"fake_vm\" \"all\"", "\"fake_vm\" \"renamed\"");
        edit("for_each = fake_vm.all", "for_each = fake_vm.renamed");
        edit("service \"web\"", "moved {\nfrom = fake_vm.all\nto = fake_vm.renamed\n}\nservice \"web\"");

        assertThat(succeed("plan")).doesNotContain("host.all");
        apply();

        assertThat(changes).isEmpty();
    }

    @Test
    void a_partial_plan_drains_or_is_refused() throws IOException {
        succeed("apply", "-auto-approve", "-replace=fake_vm.all[\"echo\"]", "-target=fake_vm.all[\"echo\"]");
        assertThat(changes).containsExactly("destroy echo without [echo]", "create echo without [echo]");
        changes.clear();

        edit("memory   = 1", "memory   = 2");
        for (String flag : List.of(
                "-target=fake_vm.all", "-target=host.all[\"echo\"]", "-exclude=node.all[\"echo\"]", "-refresh=false")) {
            assertThat(refusal(flag)).as(flag).contains("Node would not be drained", "node.all[\"echo\"]");
        }
        succeed("apply", "-auto-approve", "-target=node.all", "-parallelism=1");
        assertThat(changes).hasSize(5).allMatch(change -> change.matches("\\w+ (\\w+) without \\[\\1]"));
    }

    @Test
    void refuses_what_would_part_a_host_from_its_vm_or_take_all_vms_at_once() throws IOException {
        assertThat(refusal("-replace=host.all[\"echo\"]"))
                .contains("Cannot replace a host without its VM", "-replace=fake_vm.all[\"echo\"]");

        edit("\"first\"", "\"second\"");
        assertThat(succeed("plan"))
                .contains(ClusterWarnings.CHANGE_WITHOUT_DRAIN.label(), "This plan changes fake_image.base");

        edit("\"one\"", "\"two\"");
        edit("lifecycle { create_before_destroy = true }", "");
        assertThat(refusal())
                .contains("Several hosts would be down at once", "fake_image.base", "create_before_destroy")
                .doesNotContain("Cycle", "bug");

        edit("service \"web\"", """
                resource "fake_image" "snapshot" {
                  name = fake_vm.all["echo"].id
                  lifecycle { create_before_destroy = true }
                }
                service "web\"""");
        assertThat(refusal()).contains("Cannot create a host's VM before destroy", "fake_vm.all[\"echo\"]");
    }

    @Test
    void an_inherited_create_before_destroy_is_refused_only_when_the_vm_is_replaced() throws IOException {
        edit("service \"web\"", """
                resource "fake_image" "between" { name = fake_vm.all["echo"].id }
                resource "fake_image" "snapshot" {
                  name = fake_image.between.id
                  lifecycle { create_before_destroy = true }
                }
                service "web\"""");
        apply();

        assertThat(refusal("-replace=fake_vm.all[\"echo\"]"))
                .contains("inherits create_before_destroy from fake_image.snapshot (main.hcl:")
                .doesNotContain("fake_image.between");
    }

    @Test
    void a_dependency_that_exists_only_on_this_machine_interrupts_no_vm() throws IOException {
        edit("note     = \"a\"", "note = \"a\"\ndepends_on = [local_file.list]");
        edit("fake = { source", "local = { source = \"example/local\" }\nfake = { source");
        edit("service \"web\"", "resource \"local_file\" \"list\" { name = \"short\" }\nservice \"web\"");
        apply();
        edit("\"short\"", "\"long\"");

        assertThat(succeed("plan")).contains("local_file.list").doesNotContain("without draining");
    }

    @Test
    void refuses_a_driver_block_that_cannot_work() throws IOException {
        Map<String, List<String>> mistakes = Map.of(
                "resource must refer to one instance", List.of("= each.value\n", "= each.value.id\n"),
                "has no such attribute", List.of("\"note\", ", "\"notes\", "),
                "nonsensitive(...)", List.of("= each.value.ip", "= sensitive(each.value.ip)"),
                "both name fake_vm.all[\"echo\"]", List.of("= each.value\n", "= fake_vm.all[\"echo\"]\n"));
        for (Map.Entry<String, List<String>> mistake : mistakes.entrySet()) {
            Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
            edit(mistake.getValue().getFirst(), mistake.getValue().getLast());

            assertThat(refusal()).contains(mistake.getKey());
        }
    }

    @Test
    void user_data_is_hidden_and_hides_the_vm_only_if_a_part_is_secret() throws IOException {
        edit("service \"web\"", """
                cloud_init "spare" { parts = ["#!/bin/sh\\necho hello"] }
                resource "fake_vm" "spare" {
                  name      = "spare"
                  user_data = base64encode(cloud_init.spare.user_data)
                }
                output "ip" { value = fake_vm.spare.ip }
                output "hello" { value = nonsensitive(strcontains(cloud_init.spare.user_data, "echo hello")) }
                service "web\"""");
        String shown = apply() + succeed("state", "show", "cloud_init.spare") + succeed("show", "-json");
        assertThat(shown).contains("ssh-ed25519").doesNotContain("PRIVATE KEY");
        assertThat(succeed("output")).contains("hello = true", "ip = \"10.");
        assertThat(directory.resolve(".skep/keys/provider_ed25519")).exists();

        Files.writeString(directory.resolve("part.sh"), "#!/bin/sh\necho hunter2\n");
        edit("\"#!/bin/sh\\necho hello\"", "sensitive(file(\"part.sh\"))");
        edit("output \"ip\" { value = fake_vm.spare.ip }", "");
        assertThat(apply() + succeed("state", "show", "fake_vm.spare"))
                .doesNotContain("hunter2")
                .containsPattern("ip += \\(sensitive value\\)");
    }

    @Test
    void a_declared_volume_survives_the_replacement_of_every_vm() throws IOException {
        edit("service \"web\"", """
                volume "db" { host = host.all["delta"] }
                service "db" {
                  image = "postgres:17"
                  mount {
                    source = volume.db.name
                    target = "/data"
                  }
                }
                service "web\"""");
        apply();
        world.write("delta", SimulatedVolumes.dataFile("db"), "rows");
        edit("\"one\"", "\"two\"");

        apply();

        assertThat(world.file("delta", SimulatedVolumes.dataFile("db"))).contains("rows");
        assertThat(changes).hasSize(10).allMatch(change -> change.matches("\\w+ (\\w+) without \\[\\1]"));
    }

    @Test
    void a_host_is_told_from_a_successor_with_the_same_id() {
        world.vanish("delta");
        succeed("apply", "-auto-approve", "-target=fake_vm.all[\"delta\"]");

        assertThat(succeed("plan")).contains("host.all[\"delta\"] will be created");
        apply();

        assertThat(away()).isEmpty();
    }

    @Test
    void the_old_vm_is_drained_although_the_topology_has_the_login_of_its_successor() throws IOException {
        edit("= each.value.host_key", "= each.value.name == \"echo\" ? \"simulated 6\" : each.value.host_key");
        edit("= fake_image.base.id", "= each.key == \"echo\" ? \"two\" : fake_image.base.id");

        assertThat(apply()).contains("Drain echo").doesNotContain("not refreshed");
        assertThat(changes).containsExactly("destroy echo without [echo]", "create echo without [echo]");
    }

    @Test
    void a_host_that_is_removed_alone_leaves_its_vm_running() throws IOException {
        edit("for_each = fake_vm.all", "for_each = { for name, vm in fake_vm.all : name => vm if name != \"echo\" }");

        assertThat(apply()).doesNotContain("the machine and its disks");

        assertThat(away()).containsExactly("echo");
        assertThat(changes).isEmpty();
    }

    @Test
    void a_host_that_names_another_vm_is_replaced() throws IOException {
        edit("for_each = fake_vm.all", "for_each = merge(fake_vm.all, { echo = fake_vm.other })");
        edit("service \"web\"", "resource \"fake_vm\" \"other\" { name = \"foxtrot\" }\nservice \"web\"");

        assertThat(apply()).contains("host.all[\"echo\"] must be replaced", "Drain echo");

        assertThat(away()).containsExactly("echo");
        assertThat(world.engineRuns("foxtrot")).isTrue();
    }

    @Test
    void a_replaced_vm_with_destroy_false_leaves_the_swarm_in_its_turn_and_is_not_destroyed() throws IOException {
        edit("memory   = 1", "memory = 1\nlifecycle { destroy = false }");

        succeed("apply", "-auto-approve", "-replace=fake_vm.all[\"delta\"]");

        assertThat(changes).containsExactly("create delta without [delta]");
        assertThat(away()).isEmpty();
        assertThat(succeed("plan")).contains("No changes.");
    }
}
