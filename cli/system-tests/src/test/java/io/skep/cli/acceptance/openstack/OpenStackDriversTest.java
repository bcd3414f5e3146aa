package io.skep.cli.acceptance.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.live.LiveProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ./dev live}, which includes the driver contract, and {@code skep machine} against a real OpenStack. */
@Tag("slow")
@Tag("openstack")
@Tag("alone")
class OpenStackDriversTest {

    @RegisterExtension
    private final RealOpenStack cloud = new RealOpenStack();

    @TempDir
    private Path directory;

    @Test
    void the_openstack_driver_passes_the_live_run() throws Exception {
        passLiveRun("openstack", """
                image         = "debian-13*"
                floating_pool = "public"
                ssh_from      = ["%s"]
                """.formatted(RealOpenStack.OWN_RANGE));
    }

    /** This driver creates neither groups nor floating IPs, so its servers are on the public network. */
    @Test
    void jclouds_passes_the_live_run() throws Exception {
        cloud.asMember("security group create swarm");
        cloud.asMember(
                "security group rule create swarm --dst-port 22 --protocol tcp --remote-ip " + RealOpenStack.OWN_RANGE);
        cloud.asMember("security group rule create swarm --protocol any --remote-group swarm");

        passLiveRun("jclouds", """
                provider        = "openstack-nova"
                image           = "debian-13*"
                memory          = "2g"
                networks        = ["%s"]
                security_groups = ["swarm"]
                """.formatted(cloud.field("network show public", "id")));

        cloud.asMember("security group delete swarm");
    }

    private void passLiveRun(String driver, String settings) throws Exception {
        Path user = Files.createDirectory(directory.resolve("user"));
        Files.writeString(user.resolve("main.hcl"), """
                archive "web" {
                  file  = "web.tar"
                  build = ["sh", "%s/examples/images/make-image.sh", "web.tar", "web:1", "busybox-static"]
                }
                host "mine" {
                  driver "%s" {
                    %s
                  }
                  engine { preload = [archive.web.file] }
                }
                """.formatted(System.getProperty("skep.home"), driver, settings));
        Map<String, String> environment = new TreeMap<>(cloud.openrc());
        environment.put("SKEP_LIVE_IMAGE", "web:1");
        try (LiveProcess live = LiveProcess.start(driver, user, directory.resolve("work"), environment, "yes\n")) {
            assertThat(live.process().waitFor(Duration.ofMinutes(40)))
                    .as(live.output())
                    .isTrue();
            assertThat(live.waitFor()).as(live.output()).isZero();
            System.out.println(live.report());
            assertThat(live.report()).contains("Every step passed.", "| The driver contract | passed |");
            assertThat(live.report() + live.output()).doesNotContain(environment.get("OS_PASSWORD"), "sun.misc.Unsafe");
        }
    }

    @Test
    void skep_machine_creates_stops_starts_and_removes_a_host() throws Exception {
        Skep skep = new Skep(directory, cloud.openrc())
                .with("MACHINE_STORAGE_PATH", directory.resolve("machines").toString());

        skep.succeed(
                "machine",
                "create",
                "-d",
                "openstack",
                "--openstack-flavor-name=m1.small",
                "--openstack-image-name=debian-13-genericcloud",
                "--openstack-floatingip-pool=public",
                "web");

        List<String> docker = new ArrayList<>(List.of("env", "-u", "DOCKER_HOST", "sh", "-c"));
        docker.add(
                "docker " + skep.succeed("machine", "config", "web").replace('\n', ' ') + " info --format '{{.Name}}'");
        assertThat(new LocalCommand(directory, Map.of(), docker).run().text()).isEqualTo("web\n");

        skep.succeed("machine", "stop", "web");
        assertThat(skep.succeed("machine", "status", "web")).isEqualTo("Stopped\n");
        skep.succeed("machine", "start", "web");
        assertThat(skep.succeed("machine", "ssh", "web", "hostname")).isEqualTo("web\n");
        skep.succeed("machine", "rm", "-y", "web");
    }
}
