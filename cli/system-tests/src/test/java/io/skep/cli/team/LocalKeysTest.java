package io.skep.cli.team;

import static io.skep.cli.team.Teammate.SSH_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.drivers.SshKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without state encryption, generated keys stay on the machine that generated them. */
class LocalKeysTest {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            variable "hosts" { default = 1 }
            host "h" {
              count = var.hosts
              driver "simulated" {}
              %s
            }
            """;

    @TempDir
    private Path root;

    private Teammate ann;
    private Teammate bob;

    @BeforeEach
    void checkOut() throws IOException {
        ann = Teammate.join(root, "ann").write(TOPOLOGY.formatted("engine {}"));
        bob = Teammate.join(root, "bob").write(TOPOLOGY.formatted("engine {}"));
    }

    private void copyPrivateKey() throws IOException {
        Files.createDirectories(bob.file("keys"));
        Files.copy(ann.file(SSH_KEY), bob.file(SSH_KEY));
    }

    @Test
    void a_missing_key_is_an_error_and_locks_nobody_out() throws IOException {
        ann.run("apply", "-auto-approve");
        ann.run("plan", "-var=hosts=2", "-out=" + root.resolve("next.plan"));

        for (List<String> command : List.of(
                List.of("plan"),
                List.of("apply", "-auto-approve", "-var=hosts=2"),
                List.of("apply", "-auto-approve", "-var=hosts=2", "-refresh=false"),
                List.of("apply", root.resolve("next.plan").toString()),
                List.of("destroy", "-auto-approve"))) {
            SimulatedSkep.RunResult result = bob.execute(command.toArray(String[]::new));
            assertThat(result.exit()).as("%s", command).isEqualTo(1);
            assertThat(result.out() + result.err()).as("%s", command).contains(SSH_KEY, "is missing");
        }

        assertThat(bob.file("keys")).doesNotExist();
        assertThat(ann.backend()).doesNotContain("keys-", "PRIVATE KEY");
        ann.run("plan", "-detailed-exitcode");
    }

    @Test
    void a_missing_key_is_also_an_error_for_a_host_without_an_engine() throws IOException {
        ann.write(TOPOLOGY.formatted("")).run("apply", "-auto-approve");
        bob.write(TOPOLOGY.formatted(""));

        assertThat(bob.execute("apply", "-auto-approve").err()).contains("is missing");
        assertThat(bob.file("keys")).doesNotExist();
        bob.run("destroy", "-auto-approve");
    }

    @Test
    void starting_a_host_renews_the_ssh_config() throws IOException {
        ann.run("apply", "-auto-approve");
        ann.run("stop", "h-0", "-auto-approve");
        Path config = ann.file("ssh_config");
        Files.writeString(config, "Host h-0\n  HostName before-the-stop\n");

        ann.run("start", "h-0", "-auto-approve");

        // Simulated hosts have no entry, and a file without entries is deleted.
        assertThat(config).doesNotExist();
    }

    @Test
    void starting_a_host_does_not_replace_a_missing_key() {
        ann.run("apply", "-auto-approve");
        ann.run("stop", "h-0", "-auto-approve");

        SimulatedSkep.RunResult result = bob.execute("start", "h-0", "-auto-approve");

        assertThat(result.out() + result.err()).contains(SSH_KEY, "is missing");
        assertThat(bob.file("keys")).doesNotExist();
    }

    @Test
    void a_lost_key_is_replaced_after_the_hosts_are_removed_from_the_state() {
        ann.run("apply", "-auto-approve", "-var=hosts=2");

        bob.run("state", "rm", "host.h[0]", "host.h[1]");
        bob.run("apply", "-auto-approve", "-var=hosts=2");

        bob.run("plan", "-detailed-exitcode", "-var=hosts=2");
    }

    @Test
    void hosts_can_be_destroyed_after_the_key_is_lost() {
        ann.run("apply", "-auto-approve");

        assertThat(bob.run("destroy", "-auto-approve", "-forget-unreachable").out())
                .contains("Destroy host h-0");
    }

    @Test
    void a_saved_plan_applies_in_another_directory_with_the_private_key_alone() throws IOException {
        ann.run("apply", "-auto-approve");
        Path plan = root.resolve("next one.plan");
        assertThat(ann.run("plan", "-var=hosts=2", "-out=" + plan).out()).contains("'" + plan + "'");
        copyPrivateKey();

        bob.run("apply", plan.toString());

        ann.run("plan", "-detailed-exitcode", "-var=hosts=2");
        assertThat(Files.readString(plan) + ann.backend()).doesNotContain(root.toString());
        assertThat(ann.file(".gitignore")).exists();
    }

    @Test
    void a_simulated_host_rejects_another_key() throws IOException {
        ann.run("apply", "-auto-approve");
        Files.write(ann.file(SSH_KEY), SshKey.generate("other").privateFile());

        SimulatedSkep.RunResult result = ann.execute("plan");

        assertThat(result.out() + result.err()).contains("permission denied");
    }
}
