package io.skep.cli.scenarios.vms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies machines of several resources, in Linode's shape. An instance is empty, its disk holds the image and so is the simulated
 * machine, and a config refers to both.
 */
@Tag("long")
class VmPartsTest extends ProviderVmsFixture {

    private static final String PARTS = "parts = [each.value, fake_record.config[each.key]]";

    @Override
    public void editFirstTopology() throws IOException {
        edit("service \"web\"", """
                resource "fake_record" "instance" {
                  for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
                  name     = "${each.key}-instance"
                }
                resource "fake_record" "config" {
                  for_each = fake_vm.all
                  name     = "${fake_record.instance[each.key].id}-config"
                  note     = "kernel 1 on ${each.value.ip}"
                }
                service "web\"""");
        edit("[\"note\", \"ip\"]", "[]");
        edit("resource        = each.value", "resource = fake_record.instance[each.key]\n" + PARTS);
    }

    @Test
    void a_new_disk_replaces_the_host_and_a_new_config_restarts_it() throws IOException {
        edit("\"one\"", "\"two\"");
        assertThat(succeed("plan")).contains("host.all[\"echo\"] must be replaced");
        applyUntilFailureOf("create echo");
        applyUntilKilledAt("update bravo-instance-config");
        apply();
        assertEachInItsTurn(15);
        changes.clear();

        edit("kernel 1", "kernel 2");
        assertThat(succeed("plan", "-full")).contains("may restart for fake_record.config[\"echo\"] (note)");
        apply();
        assertEachInItsTurn(5);
    }

    @Test
    void a_new_instance_takes_its_parts_along_in_its_turn() throws IOException {
        edit("-instance\"", "-bigger\"");
        edit("= fake_image.base.id", "= fake_record.instance[each.key].id");

        apply();

        assertEachInItsTurn(30);
    }

    @Test
    void a_change_to_the_list_restarts_nothing() throws IOException {
        edit(PARTS, "");
        assertThat(apply()).contains("0 to add, 5 to change, 0 to destroy").doesNotContain("Drain");

        edit("address         =", PARTS + "\naddress =");
        assertThat(refusal("-replace=fake_vm.all[\"echo\"]")).contains("Apply the change to the driver block first");
        assertThat(apply()).contains("0 to add, 5 to change, 0 to destroy").doesNotContain("Drain");
    }

    @Test
    void a_part_is_not_replaced_without_the_one_that_holds_the_user_data() throws IOException {
        edit("host_key        = each.value.host_key", "cloud_init = cloud_init.all");
        edit("memory   = 1", "user_data = cloud_init.all.host_key");
        edit("service \"web\"", "cloud_init \"all\" {}\nservice \"web\"");

        assertThat(refusal("-replace=fake_record.config[\"echo\"]"))
                .contains("but not fake_vm.all[\"echo\"], which holds its user data");
    }

    @Test
    void a_move_to_another_type_keeps_the_hosts() throws IOException {
        edit("\"fake_record\" \"instance\"", "\"fake_eip\" \"instance\"");
        edit("fake_record.instance", "fake_eip.instance");
        edit("service \"web\"", "moved {\nfrom = fake_record.instance\nto = fake_eip.instance\n}\nservice \"web\"");

        assertThat(apply()).contains("0 to add", "0 to destroy").doesNotContain("has been deleted", "Drain");
    }

    @Test
    void a_part_is_not_swapped_for_another_as_if_that_were_a_restart() throws IOException {
        edit("\"config\"", "\"boot\"");
        edit("fake_record.config", "fake_record.boot");

        assertThat(refusal()).contains("destroys fake_record.config[\"echo\"], but", "no longer names it");
    }

    @Test
    void a_lost_part_is_a_lost_host() {
        world.vanish("delta");

        assertThat(apply())
                .containsSubsequence(
                        "host.all[\"delta\"] will be created",
                        "fake_record.config[\"delta\"]: Update: done",
                        "Adopt host delta");

        assertThat(away()).isEmpty();
    }

    @Test
    void refuses_parts_that_cannot_work() throws IOException {
        edit(PARTS, "parts = [each.value.id]");
        assertThat(refusal()).contains("parts must be a list of instances");

        edit("[each.value.id]", "[each.value, fake_image.base]");
        assertThat(refusal()).contains("both name fake_image.base");

        edit("[each.value, fake_image.base]", "each.key == \"echo\" ? [fake_image.base] : []");
        assertThat(refusal("-replace=fake_image.base"))
                .contains("Cannot create a host's VM before destroy", "It sets create_before_destroy");
    }
}
