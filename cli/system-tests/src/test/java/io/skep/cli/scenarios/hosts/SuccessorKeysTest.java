package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.vms.ProviderVmsFixture;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies how the host key of a VM's successor gets known, for hosts that trust a known_hosts file. */
@Tag("long")
class SuccessorKeysTest extends ProviderVmsFixture {

    private static final String KNOWN_HOSTS = "known_hosts = \"known_hosts\"";
    private static final String ACCEPT = KNOWN_HOSTS + "\naccept_new_host_key = true";

    @BeforeEach
    void trustKnownHosts() throws IOException {
        logins.scanKeys();
        edit("host_key        = each.value.host_key", KNOWN_HOSTS);
        apply();
    }

    private void importTheVms() throws IOException {
        forget("(fake_vm|host)\\..*");
        edit("service \"web\"", """
                import {
                  for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
                  to       = fake_vm.all[each.key]
                  id       = each.key
                }
                import {
                  for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"])
                  to       = host.all[each.key]
                  id       = "fake_vm.all[\\"${each.key}\\"]"
                }
                service "web\"""");
        assertThat(apply()).contains("10 to import, 0 to add, 0 to change, 0 to destroy");
    }

    @Test
    void replacing_an_imported_vm_is_refused_unless_an_authority_covers_it() throws IOException {
        importTheVms();
        edit("\"one\"", "\"two\"");
        Files.writeString(directory.resolve("known_hosts"), "@cert-authority *.example.com ssh-ed25519 AAAA\n");

        assertThat(refusal())
                .contains("would be unknown", "accept_new_host_key", "cloud_init", "host_key that", "@cert-authority");
        assertThat(away()).isEmpty();

        Files.writeString(directory.resolve("known_hosts"), "@cert-authority 10.* ssh-ed25519 AAAA\n");
        assertThat(succeed("plan")).doesNotContain("Host key of the new VM");
    }

    @Test
    void what_may_work_can_be_accepted() throws IOException {
        ExpectedWarnings.assertRaised(
                HostWarnings.HOST_KEY_UNKNOWN,
                succeed("plan", "-replace=fake_vm.all[\"echo\"]", "-accept=host-key-unknown"));

        edit(", \"echo\"]", ", \"echo\", \"foxtrot\"]");
        assertThat(succeed("plan", "-accept=host-key-unknown"))
                .contains("may be unknown", "creates a VM for host.all[\"foxtrot\"].");
    }

    @Test
    void a_fixed_host_key_gets_a_warning_and_one_that_follows_the_vm_none() throws IOException {
        edit(KNOWN_HOSTS, "host_key = each.value.name == \"echo\" ? \"simulated 5\" : each.value.host_key");
        apply();
        edit("\"one\"", "\"two\"");

        assertThat(succeed("plan", "-accept=host-key-unknown"))
                .contains("may be unknown", "creates a VM for host.all[\"echo\"].");
    }

    @Test
    void each_successors_key_is_accepted_once_however_the_apply_ends() throws IOException {
        importTheVms();
        edit(KNOWN_HOSTS, ACCEPT);
        assertThat(apply()).doesNotContain("Drain", "Accept");
        assertThat(logins.learned).isEmpty();
        edit("\"one\"", "\"two\"");

        logins.silent = "delta";
        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(run("apply", "-auto-approve", "-parallelism=1").out()).contains("does not answer");
        }
        logins.silent = "";
        applyUntilFailureOf("create echo");
        applyUntilKilledAt("destroy charlie");
        apply();

        assertEachInItsTurn(10);
        assertThat(logins.learned).containsExactlyInAnyOrder("alpha", "bravo", "charlie", "delta", "echo");
    }

    @Test
    void a_successor_with_cloud_init_gets_its_engine_although_it_did_not_answer_the_plan() throws IOException {
        edit(KNOWN_HOSTS, "cloud_init = cloud_init.all[each.key]");
        edit("= fake_image.base.id", "= \"two\"\nuser_data = cloud_init.all[each.key].host_key");
        edit("service \"web\"", """
                cloud_init "all" { for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"]) }
                service "web\"""");
        logins.booting = "delta";
        assertThat(run("apply", "-auto-approve", "-parallelism=1").out()).contains("does not answer");

        assertThat(succeed("plan", "-full"))
                .contains("engine.all[\"delta\"] will be created")
                .doesNotContain("not refreshed");
        assertThat(run("apply", "-auto-approve", "-parallelism=1").out()).contains("does not answer");
        assertThat(away()).containsExactly("delta");
        logins.booting = "";
        apply();

        assertEachInItsTurn(10);
    }

    @Test
    void a_rotation_of_the_login_key_keeps_the_vms_and_a_successor_needs_new_user_data() throws IOException {
        edit(KNOWN_HOSTS, "cloud_init = cloud_init.all[each.key]");
        edit("= fake_image.base.id", "= \"two\"\nuser_data = cloud_init.all[each.key].host_key");
        edit("service \"web\"", """
                cloud_init "all" { for_each = toset(["alpha", "bravo", "charlie", "delta", "echo"]) }
                service "web\"""");
        apply();
        changes.clear();
        edit("service \"web\"", "ssh { rotate { key = 1 } }\nservice \"web\"");
        assertThat(apply()).contains("6 to add, 0 to change, 0 to destroy");

        String vm = "-replace=fake_vm.all[\"echo\"]";
        ExpectedWarnings.assertRaised(
                HostWarnings.USER_DATA_HAS_OLD_KEY, run("plan", vm).out());
        assertThat(refusal(vm)).contains("-replace=cloud_init.all[\"echo\"]");

        succeed("apply", "-auto-approve", vm, "-replace=cloud_init.all[\"echo\"]");
        assertThat(succeed("plan", vm)).doesNotContain("would accept the old SSH key");
    }

    @Test
    void an_accepted_key_outlasts_the_setting_and_the_host() throws IOException {
        edit(KNOWN_HOSTS, ACCEPT);
        succeed("apply", "-auto-approve", "-replace=fake_vm.all[\"echo\"]");

        forget("(host|engine|node).*echo.*");
        apply();
        edit(ACCEPT, KNOWN_HOSTS);
        apply();

        assertThat(logins.learned).containsExactly("echo");
        assertThat(succeed("state", "show", "host.all[\"echo\"]")).contains("\"accepted\"");

        edit(KNOWN_HOSTS, "host_key = each.value.host_key");
        apply();
        assertThat(succeed("state", "show", "host.all[\"echo\"]")).doesNotContain("\"accepted\"");
    }

    @Test
    void no_key_is_accepted_from_a_vm_that_skep_did_not_create() throws IOException {
        importTheVms();
        edit(KNOWN_HOSTS, ACCEPT);
        String imports = Files.readString(directory.resolve("main.hcl"));
        Files.writeString(directory.resolve("main.hcl"), imports.replaceAll("(?s)import \\{.*?\n}\n", ""));
        forget("(host|engine|node).*echo.*");

        assertThat(apply()).contains("Adopt host echo").doesNotContain("Accept");
        assertThat(logins.learned).isEmpty();
    }

    @Test
    void the_old_machine_keeps_its_login_until_it_is_destroyed() throws IOException {
        edit(KNOWN_HOSTS, ACCEPT + "\nkey = \"old_key\"");
        apply();
        logins.admits = (machine, login) -> List.of(login.get("user"), login.get("key"))
                .equals(List.of(
                        Values.text(machine <= 5 ? "root" : "admin"),
                        Values.text(directory
                                .resolve(machine <= 5 ? "old_key" : "new_key")
                                .toString())));
        edit("key = \"old_key\"", "key = \"new_key\"\nuser = \"admin\"");
        edit("\"one\"", "\"two\"");

        applyUntilKilledAt("destroy echo");
        applyUntilFailureOf("create echo");
        apply();

        assertEachInItsTurn(10);
    }
}
