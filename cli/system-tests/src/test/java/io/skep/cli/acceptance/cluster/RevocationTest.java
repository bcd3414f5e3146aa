package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that real hosts refuse a rotated SSH key and a removed client's certificate, also if the apply is killed half way. */
@Tag("slow")
@Tag("cluster")
class RevocationTest {
    private static final List<String> HOSTS = List.of("one", "two");
    private static final String TOPOLOGY = """
            skep { name = "revocation" }

            host "h" {
              for_each = toset(["one", "two"])
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
              }
              engine {
                tls { listen = "0.0.0.0:2376" }
              }
            }

            tls { clients = ["ann", "bob"] }
            """;

    @TempDir
    private Path root;

    private Example example;

    @BeforeEach
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "revocation", root);
    }

    @AfterEach
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    void the_credentials_of_a_colleague_who_left_are_refused() throws Exception {
        example.skep().succeed("apply", "-auto-approve");
        assertThat(run("cp", "-a", ".skep", "bob").exitCode()).isZero();
        assertAccess("bob", "bob", true);

        example.edit(", \"bob\"", "");
        example.append("ssh { rotate { key = 1 } }\n");
        killAfter("Generate new SSH keys: done");
        killAfter("Revoke skep's old SSH keys on one: done");
        for (String host : HOSTS) {
            example.skep().succeed("ssh", host, "--", "true");
        }
        example.skep().succeed("apply", "-auto-approve");

        assertAccess("bob", "bob", false);
        assertAccess(".skep", "ann", true);
        example.skep().succeed("plan", "-detailed-exitcode");

        // cloud-init does this if it takes a restored machine for a new one.
        String old = Files.readString(example.directory().resolve("bob/keys/lab_ed25519.pub"));
        example.lab().exec("one", "sh", "-c", "echo \"$0\" >> /root/.ssh/authorized_keys", old.strip());
        assertAccess("bob", "bob", false);
        assertThat(example.skep().succeed("apply", "-auto-approve")).contains("1 changed");
        assertThat(example.lab().exec("one", "cat", "/root/.ssh/authorized_keys"))
                .hasSize(1)
                .doesNotContain(old.strip());
    }

    private void killAfter(String output) throws InterruptedException {
        RunningProcess apply = example.skep().start("apply", "-auto-approve", "-parallelism=1");
        try {
            apply.awaitOutput(output);
        } finally {
            apply.process().destroyForcibly().waitFor();
        }
        assertThat(apply.text()).doesNotContain("Apply complete");
    }

    /** Tries the SSH key and a client's certificate from a copy of the data directory, with OpenSSH and the Docker CLI. */
    private void assertAccess(String copy, String client, boolean expected) throws InterruptedException {
        for (String host : HOSTS) {
            String address = example.lab().address(host);
            Result ssh =
                    run(("ssh -F none -o BatchMode=yes -o IdentitiesOnly=yes -o UserKnownHostsFile=.skep/known_hosts"
                                    + " -i %s/keys/lab_ed25519 root@%s true")
                            .formatted(copy, address)
                            .split(" "));
            assertThat(ssh.exitCode() == 0).as(ssh.text()).isEqualTo(expected);
            // The current ca.pem, so that it is the engine that refuses, and not the client.
            Result docker = run(("docker --tlsverify --tlscacert .skep/tls/ann/ca.pem --tlscert %1$s/cert.pem --tlskey"
                            + " %1$s/key.pem -H tcp://%2$s:2376 ps")
                    .formatted(copy + "/tls/" + client, address)
                    .split(" "));
            assertThat(docker.exitCode() == 0).as(docker.text()).isEqualTo(expected);
            if (!expected) {
                assertThat(ssh.text()).contains("Permission denied");
            }
        }
    }

    private Result run(String... command) throws InterruptedException {
        return new LocalCommand(example.directory(), command).run();
    }
}
