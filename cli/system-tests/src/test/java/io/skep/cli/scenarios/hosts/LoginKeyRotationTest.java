package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.invariants.RevokedAccess;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.testing.ExpectedWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the rotation of the SSH key that skep has generated. */
class LoginKeyRotationTest extends FleetFixture {
    private static final String HOSTS = """
            skep { name = "shop" }
            variable "hosts" { default = 2 }
            host "h" {
              count = var.hosts
              driver "simulated" {}
              engine {}
            }
            """;

    private String old = "";

    @BeforeEach
    void createHosts() throws IOException {
        writeTopology(HOSTS);
        succeed("apply", "-auto-approve");
        old = currentKey();
    }

    @Test
    void every_host_accepts_only_the_new_key_and_none_is_replaced() throws IOException {
        rotateTo(1);

        assertThat(succeed("plan", "-out=next.plan")).contains("3 to add, 0 to change, 0 to destroy");
        succeed("apply", "next.plan");

        assertThat(accepting(old)).isEmpty();
        assertThat(accepting(currentKey())).containsExactly("h-0", "h-1");
        assertNoChanges();
        succeed("destroy", "-auto-approve");
    }

    @Test
    void a_host_of_the_same_apply_never_has_the_old_key() throws IOException {
        rotateTo(1);

        assertThat(succeed("apply", "-auto-approve", "-var=hosts=3"))
                .containsSubsequence("Generate new SSH keys: done", "Create host h-2 (simulated) ...");

        assertThat(accepting(currentKey())).hasSize(3);
    }

    @Test
    void a_silent_host_stays_pending_and_gets_the_key_after_further_rotations() throws IOException {
        world.cut("h-1", Duration.ofDays(1));
        for (int rotation = 1; rotation <= 2; rotation++) {
            rotateTo(rotation);
            assertThat(skep.run("apply", "-auto-approve").out()).contains("Apply finished in part", "login.h[1]");
            assertThat(accepting(old)).containsExactly("h-1");
        }
        assertThat(skep.run("plan").out()).contains("Deferred", "login.h[1]");

        world.bringBack("h-1");
        succeed("apply", "-auto-approve");

        assertThat(accepting(old)).isEmpty();
        assertThat(accepting(currentKey())).hasSize(2);
        assertNoChanges();
    }

    @Test
    void a_stopped_host_is_started_and_gets_the_key() throws IOException {
        for (int rotation = 1; rotation <= 2; rotation++) {
            succeed("stop", "h-1", "-auto-approve");
            String previous = currentKey();
            rotateTo(rotation);

            succeed("apply", "-auto-approve");

            assertThat(accepting(previous)).isEmpty();
            assertNoChanges();
        }
    }

    @Test
    void an_old_key_that_comes_back_is_revoked_again_even_as_the_field_is_removed() throws IOException {
        rotateTo(1);
        succeed("apply", "-auto-approve");
        world.machines().authorize(1, List.of(old));
        assertThat(succeed("plan")).contains("old_keys = \"accepted\" -> \"revoked\"");

        writeTopology(HOSTS);
        succeed("apply", "-auto-approve");

        assertThat(accepting(old)).isEmpty();
        assertNoChanges();
    }

    @Test
    void the_same_value_rotates_again_after_its_removal_or_with_replace() throws IOException {
        rotateTo(1);
        succeed("apply", "-auto-approve");
        String second = currentKey();
        writeTopology(HOSTS);
        succeed("apply", "-auto-approve");
        assertThat(accepting(second)).hasSize(2);

        rotateTo(1);
        succeed("apply", "-auto-approve");
        assertThat(accepting(second)).isEmpty();

        String third = currentKey();
        succeed("apply", "-auto-approve", "-replace=ssh.keys");
        assertThat(accepting(third)).isEmpty();
        assertNoChanges();
    }

    @Test
    void hosts_are_replaced_and_removed_as_before() throws IOException {
        rotateTo(1);
        succeed("apply", "-auto-approve");

        succeed("apply", "-auto-approve", "-replace=host.h[0]", "-var=hosts=1");

        assertThat(accepting(currentKey())).containsExactly("h-0");
        succeed("plan", "-detailed-exitcode", "-var=hosts=1");
    }

    @Test
    void a_jump_host_outside_the_topology_needs_a_key_of_its_own() throws IOException {
        String inner = """
                host "inner" {
                  driver "generic" {
                    address = "127.0.0.2"
                    key     = "own"
                    jump {
                      address = "127.0.0.1"
                      port    = 1
                      key     = ".skep/keys/simulated_ed25519"
                    }
                  }
                }
                """;
        writeTopology(HOSTS + inner);
        succeed("apply", "-auto-approve");
        String rotated = HOSTS + inner + "ssh { rotate { key = 1 } }\n";
        writeTopology(rotated);

        ExpectedWarnings.assertRaised(
                HostWarnings.JUMP_HOST_KEEPS_KEY, expect(8, "plan").out());

        writeTopology(rotated.replace(".skep/keys/simulated_ed25519", "own"));
        succeed("plan");
    }

    private void rotateTo(int value) throws IOException {
        writeTopology(HOSTS + "ssh { rotate { key = " + value + " } }\n");
    }

    private String currentKey() throws IOException {
        return Files.readString(directory.resolve(".skep/keys/simulated_ed25519.pub"))
                .strip();
    }

    private List<String> accepting(String key) {
        return RevokedAccess.hostsAccepting(world, key);
    }
}
