package io.skep.cli.acceptance.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackupStorage;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a declared volume on {@code generic} servers through a destroy whose last backup fails, and through the death of its server. */
@Tag("slow")
@Tag("volumes")
class VolumesOnServersTest {

    private static final String SERVERS = """
            skep { name = "volume-servers" }
            host "s" {
              for_each = { a = 11, b = 12 }
              driver "lab" {
                system       = "debian:trixie"
                engine_suite = "sid"
                with_engine  = true
                subnet       = "10.213.45.0/24"
                address      = "10.213.45.${each.value}"
              }
            }
            """;

    private static final String HOST = """
            host "%1$s" {
              driver "generic" {
                address     = "10.213.45.%2$d"
                user        = "root"
                key         = "%3$s/.skep/keys/lab_ed25519"
                known_hosts = "%3$s/.skep/known_hosts"
              }
              engine {}
              swarm { role = "%4$s" }
            }
            """;

    private static final String VOLUME = """
            skep { name = "on-servers" }
            variable "password" { sensitive = true }
            volume "db" {
              host = host.%s
              backup {
                repository  = "s3:http://10.213.45.1:18333/backups/db"
                password    = var.password
                environment = { AWS_ACCESS_KEY_ID = "id", AWS_SECRET_ACCESS_KEY = var.password }
                schedule    = "0 0 29 2 *"
              }
            }
            """;

    private static final String ROWS = "/var/lib/docker/volumes/db/_data/rows";

    @Test
    void the_newest_data_returns_after_a_destroy_and_the_newest_snapshot_after_the_servers_death(@TempDir Path root)
            throws Exception {
        Example servers = Example.fromText(SERVERS, "volume-servers", root.resolve("servers"));
        Lab lab = servers.lab();
        String manager = HOST.formatted("a", 11, servers.directory(), "manager");
        String worker = HOST.formatted("b", 12, servers.directory(), "worker");
        Example cluster =
                Example.fromText(manager + worker + VOLUME.formatted("b"), "on-servers", root.resolve("cluster"));
        Skep skep = cluster.skep(Map.of("SKEP_VAR_password", "hunter-2"));
        Optional<Process> storage = Optional.empty();
        try {
            servers.skep().succeed("apply", "-auto-approve");
            storage = Optional.of(BackupStorage.start(root, "10.213.45.1", "hunter-2"));
            skep.succeed("apply", "-auto-approve");
            lab.exec("b", "sh", "-ec", "echo saved > " + ROWS);
            skep.succeed("volume", "backup", "db");

            lab.exec("b", "sh", "-ec", "echo later >> " + ROWS + """
                    ; printf '%s\\n' '#!/bin/sh' '[ $1 != backup ] || exit 1' 'exec /usr/bin/restic "$@"' > /usr/local/bin/restic
                    chmod +x /usr/local/bin/restic""");
            assertThat(skep.succeed("destroy", "-auto-approve"))
                    .contains(
                            "an old copy on b, and a last backup", "its newest snapshot is", "Only the old copy on b");
            lab.exec("b", "rm", "/usr/local/bin/restic");
            assertThat(skep.succeed("apply", "-auto-approve"))
                    .contains("has its data back from db.old-")
                    .doesNotContain("is gone");
            assertThat(lab.exec("b", "cat", ROWS)).containsExactly("saved", "later");
            assertThat(skep.succeed("volume", "list")).doesNotContain("none yet");

            lab.docker("kill", lab.topology() + "-b");
            cluster.write(manager + VOLUME.formatted("a"));
            assertThat(skep.succeed("apply", "-auto-approve", "-forget-unreachable"))
                    .contains("was restored on a");
            assertThat(skep.succeed("volume", "list")).doesNotContain("none yet");
            assertThat(lab.exec("a", "cat", ROWS)).containsExactly("saved");
            skep.succeed("plan", "-detailed-exitcode");
        } finally {
            storage.ifPresent(Process::destroyForcibly);
            lab.removeAll();
        }
    }
}
