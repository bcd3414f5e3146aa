package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.vms.ProviderVmsFixture;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Verifies what a plan says of servers that it finds running. */
class ExistingServersTest extends ProviderVmsFixture {
    @Test
    void a_constraint_is_compared_with_the_hostname_that_a_new_server_has() throws IOException {
        edit("\"echo\"])", "\"echo\", \"foxtrot\"])");
        succeed("apply", "-auto-approve", "-target=fake_vm.all");
        world.write("foxtrot", "/proc/sys/kernel/hostname", "vps-4711\n");

        edit("replicas = 4", "constraints = [\"node.hostname==foxtrot\"]");
        assertThat(succeed("plan", "-accept=no-suitable-node"))
                .contains("no node has the hostname foxtrot; host foxtrot calls itself vps-4711");

        edit("hostname==foxtrot", "hostname==vps-4711");
        assertThat(succeed("plan")).doesNotContain("no-suitable-node");
    }

    @Test
    void a_topology_without_the_state_is_first_told_to_join_the_owner_or_share_its_state() throws IOException {
        StringBuilder hosts = new StringBuilder("swarm {}\n");
        world.machines().all().forEach(vm -> hosts.append("""
                host "%s" {
                  driver "generic" { address = "%s" }
                  engine {}
                  swarm { role = "manager" }
                }
                """.formatted(vm.tag().name(), vm.address())));
        logins.scanKeys();
        directory = Files.createDirectory(directory.resolve("clone"));
        Files.writeString(directory.resolve("main.hcl"), hosts);

        String error = refusal();

        assertThat(error)
                .contains("as the topology \"shop\"")
                .doesNotContain("skep did not create")
                .containsOnlyOnce("share the state");
        assertThat(error)
                .containsSubsequence(
                        "Next steps, in order: If this directory is a copy of the topology \"shop\", share the state",
                        "add its stack to the topology \"shop\"",
                        "init -compose=FILE",
                        "recover")
                .doesNotContain("adopt", "systemctl stop", "swarm leave");
    }

    @Test
    void a_host_whose_driver_has_no_power_control_is_rebooted_over_ssh() {
        assertThat(succeed("restart", "delta", "alpha", "-auto-approve"))
                .containsSubsequence(
                        "Drain delta: done", "Reboot delta: done", "Activate delta: done", "Reboot alpha: done");
        assertThat(succeed("plan")).contains("No changes.");
    }

    @Test
    void a_service_that_cannot_move_is_down_for_a_restart_only_with_force() throws IOException {
        edit("replicas = 4", "constraints = [\"node.hostname==delta\"]");
        apply();

        assertThat(run("stop", "delta", "-auto-approve").err())
                .contains("cannot power host")
                .doesNotContain("-force");
        assertThat(run("restart", "delta", "-auto-approve").err())
                .containsIgnoringWhitespaces("run the command again with -force");
        assertThat(succeed("restart", "delta", "-force", "-auto-approve"))
                .contains("Reboot delta: done", "Activate delta: done");
        assertThat(succeed("plan")).contains("No changes.");
    }

    @Test
    void drain_and_activate_accept_auto_approve() {
        assertThat(succeed("drain", "delta", "-auto-approve")).contains("delta is drained");
        assertThat(succeed("activate", "delta", "-auto-approve")).contains("delta is active again");
    }
}
