package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Skep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Creates and destroys a swarm with the real VBoxManage. The lab hosts of a {@link FakeHypervisor} run in place of its
 * virtual machines.
 */
@Tag("slow")
@Tag("vms")
class VirtualBoxTest {
    private static final Path HOME = Path.of(System.getProperty("skep.home"));

    private static final String TOPOLOGY = """
            skep { name = "boxes" }

            host "box" {
              for_each = { alpha = "manager", bravo = "worker" }
              name     = each.key
              driver "virtualbox" { image = "../empty.img" }
              engine {}
              swarm { role = each.value }
            }

            swarm {}
            """;

    @TempDir
    private Path root;

    private final Lab lab = new Lab("boxes-machines");
    private FakeHypervisor hypervisor;
    private BackgroundPoller<Integer> hostSync;

    @BeforeEach
    void startVirtualBox() throws Exception {
        hypervisor = new FakeHypervisor(root, lab);
        Result started = new LocalCommand(HOME, "bin/virtualbox.sh", "start", root.toString()).run();
        hostSync = BackgroundPoller.every(Duration.ofSeconds(1), hypervisor::syncHosts);
        assertThat(started.exitCode()).as(started.text()).isZero();
        Files.write(root.resolve("empty.img"), new byte[1 << 20]);
    }

    @AfterEach
    void stopVirtualBoxAndRemoveHosts() throws InterruptedException {
        hostSync.close();
        // skep sees only a machine that never answers, so its timeout cannot name this cause.
        hostSync.failures().stream()
                .map(Throwable::toString)
                .distinct()
                .forEach(failure -> System.out.println("The fake hypervisor failed: " + failure));
        new LocalCommand(HOME, "bin/virtualbox.sh", "stop", root.toString()).run();
        lab.removeAll();
    }

    @Test
    void creates_a_swarm_of_two_machines_and_destroy_leaves_nothing() throws Exception {
        Skep skep = skep(Example.fromText(TOPOLOGY, "boxes", root));

        skep.succeed("apply", "-auto-approve");

        assertThat(hostSync.failures()).isEmpty();
        assertThat(hypervisor.vboxManage("list", "vms")).contains("boxes-alpha", "boxes-bravo");
        assertThat(lab.nodes("alpha")).isEqualTo(Map.of("alpha", "Ready Active Leader", "bravo", "Ready Active"));
        assertThat(skep.succeed("plan", "-detailed-exitcode")).contains("No changes");

        skep.succeed("destroy", "-auto-approve");

        assertThat(hypervisor.syncHosts()).isZero();
        for (String kind : List.of("vms", "hdds", "dvds")) {
            assertThat(hypervisor.vboxManage("list", kind)).doesNotContain("boxes-");
        }
        assertThat(root.resolve("VirtualBox VMs")).isEmptyDirectory();
    }

    @Test
    void the_example_is_planned() throws Exception {
        assertThat(skep(Example.copyOf("virtualbox", "boxes", root)).succeed("plan"))
                .contains("host.manager will be created");
    }

    @Test
    void machines_created_with_docker_machine_flags_reach_each_other() throws Exception {
        Skep skep = skep(new Example(root, "none"));

        assertThat(skep.succeed("machine", "create", "-d", "virtualbox", "sw1")).contains("Docker is up and running!");
        assertThat(skep.succeed(
                        "machine",
                        "create",
                        "--virtualbox-memory=2048",
                        "--virtualbox-share-folder=cache:src",
                        "--virtualbox-no-vtx-check",
                        "sw2"))
                .contains("--virtualbox-no-vtx-check is ignored");

        assertThat(hypervisor.vboxManage("showvminfo", "machine-sw2", "--machinereadable"))
                .contains("memory=2048", "hostonlyadapter2=\"vboxnet0\"", "SharedFolderNameMachineMapping1=\"src\"");
        assertThat(skep.succeed("machine", "ls", "-t", "60"))
                .containsPattern("sw1 +- +virtualbox +Running +tcp://192.168.\\d+.11:2376 +v")
                .containsPattern("sw2 +- +virtualbox +Running +tcp://192.168.\\d+.12:2376 +v");
        skep.succeed("machine", "ssh", "sw1", "docker swarm init");
        String token =
                lab.exec("sw1", "docker", "swarm", "join-token", "-q", "worker").getFirst();
        skep.succeed(
                "machine",
                "ssh",
                "sw2",
                "docker swarm join --token " + token + " "
                        + skep.succeed("machine", "ip", "sw1").strip());
        assertThat(lab.nodes("sw1")).containsOnlyKeys("sw1", "sw2");

        for (String stopCommand : List.of("stop", "kill")) {
            skep.succeed("machine", stopCommand, "sw2");
            assertThat(hypervisor.syncHosts()).isOne();
            assertThat(skep.succeed("machine", "status", "sw2")).isEqualTo("Stopped\n");
            hypervisor.vboxManage("modifyvm", "machine-sw2", "--memory", "3072");
            skep.succeed("machine", "start", "sw2");
            assertThat(hypervisor.vboxManage("showvminfo", "machine-sw2", "--machinereadable"))
                    .contains("memory=3072");
        }
        skep.succeed("machine", "rm", "-y", "sw1", "sw2");
        assertThat(hypervisor.vboxManage("list", "vms")).doesNotContain("machine-");
    }

    private Skep skep(Example example) {
        return example.skep(Map.of(
                "PATH",
                root.resolve("powered") + ":" + System.getenv("PATH"),
                "MACHINE_STORAGE_PATH",
                root.resolve("store").toString(),
                "VIRTUALBOX_IMAGE",
                root.resolve("empty.img").toString(),
                "XDG_CACHE_HOME",
                root.resolve("cache").toString()));
    }
}
