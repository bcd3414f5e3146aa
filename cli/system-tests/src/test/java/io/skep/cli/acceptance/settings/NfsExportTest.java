package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code skep/nfs} with the kernel's NFS server and client, on two hosts with kernels of their own. */
@Tag("slow")
@Tag("kernels")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NfsExportTest {

    private static final String HOSTS = """
        skep { name = "nfs-test" }
        host "node" {
          for_each = toset(["storage", "client"])
          driver "lab" {
            system      = "debian:trixie"
            kernel      = "own"
            with_engine = each.key == "client"
          }
        }
        """;

    private static final String MODULE = """
        module "nfs" {
          source  = "skep/nfs"
          server  = host.node["storage"]
          clients = host.node
          exports = {
            media = { path = "/srv/our media", mount_path = "/mnt/media", owner = "nobody" }
            docs  = { path = "/srv/docs", read_only = true, root_squash = false }
          }
        }
        """;

    @TempDir
    private static Path root;

    private Example example;
    private OwnKernelHost storage;
    private OwnKernelHost client;

    @BeforeAll
    void apply() throws IOException, InterruptedException {
        example = Example.fromText(HOSTS, "nfs-test", root);
        storage = new OwnKernelHost(example, "storage");
        client = new OwnKernelHost(example, "client");
        Files.writeString(example.directory().resolve("nfs.hcl"), MODULE);
        example.skep().succeed("apply", "-auto-approve");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void the_client_writes_to_the_server_unless_the_export_is_read_only() throws Exception {
        assertThat(client.exec("findmnt -no FSTYPE /mnt/media")).containsExactly("nfs4");
        client.exec("echo kept > /mnt/media/note");

        assertThat(storage.exec("cat '/srv/our media/note' /mnt/media/note")).containsExactly("kept", "kept");
        assertThat(client.tryExec("touch /srv/docs/note").text()).contains("Read-only file system");
        example.skep().succeed("plan", "-detailed-exitcode");
    }

    @Test
    @Order(2)
    void only_the_client_is_admitted() throws Exception {
        assertThat(storage.exec("exportfs -s")).hasSize(2);
        assertThat(storage.exec("exportfs -s | grep -cF ' " + client.address() + "('"))
                .containsExactly("2");
    }

    @Test
    @Order(3)
    void the_engine_starts_only_with_the_mount() throws Exception {
        client.exec("systemctl stop docker.socket docker && umount /mnt/media && systemctl start docker");

        assertThat(client.exec("cat /mnt/media/note")).containsExactly("kept");
    }

    @Test
    @Order(4)
    void the_engine_waits_for_a_server_that_starts_later() throws Exception {
        client.exec("systemctl stop docker.socket docker && umount /mnt/media");
        storage.exec("systemctl stop nfs-server");
        client.exec("systemctl start --no-block docker");
        assertThat(client.exec("systemctl show -p TimeoutUSec mnt-media.mount; systemctl is-active docker || :"))
                .containsExactly("TimeoutUSec=infinity", "inactive");

        storage.exec("systemctl start nfs-server");

        Await.that("the engine runs")
                .until(() -> client.tryExec("systemctl is-active docker").exitCode(), status -> status == 0);
        assertThat(client.exec("findmnt -no FSTYPE /mnt/media")).containsExactly("nfs4");
    }

    @Test
    @Order(5)
    void removing_the_module_unmounts_and_keeps_the_data() throws Exception {
        Files.delete(example.directory().resolve("nfs.hcl"));
        example.skep().succeed("apply", "-auto-approve");

        assertThat(client.exec("cat /proc/mounts /etc/fstab")).noneMatch(line -> line.contains("/srv/"));
        assertThat(client.exec("systemctl is-active docker")).containsExactly("active");
        assertThat(storage.exec("cat '/srv/our media/note' /proc/net/rpc/nfsd.export/content | grep -v '^#'"))
                .containsExactly("kept");
    }
}
