package io.skep.drivers.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Found;
import io.skep.drivers.LoginKey;
import io.skep.drivers.contract.Sites;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.testing.Await;
import io.skep.plans.testing.HostJournals;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a running lab host through the OpenSSH client. */
@Tag("slow")
@Tag("hosts")
class RealHostTest {

    @TempDir
    private Path directory;

    private final DockerCli docker = new DockerCli.Installed();
    private final LabDriver driver = new LabDriver();
    private final String topology = "real" + Long.toString(System.nanoTime(), 36);

    private Sites sites() {
        HostJournals.watch("label=io.skep.topology=" + topology);
        return new Sites(directory, topology, "lineage-1");
    }

    private Found create(Map<String, ? extends Value> settings) throws Exception {
        return driver.create(sites().site(settings), sites().tag("alpha"));
    }

    @AfterEach
    void clean_up() throws Exception {
        driver.destroy(sites().site(Map.of()), sites().tag("alpha"));
        assertThat(docker.runChecked(LabCommands.listContainers())).doesNotContain(topology);
        assertThat(docker.runChecked(LabCommands.listNetworks("skep-" + topology)))
                .isEmpty();
        assertThat(sites().dataDirectory()).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"debian:bookworm", "debian:trixie"})
    void presents_the_generated_host_key_and_runs_systemd(String system) throws Exception {
        Found host = create(Map.of("system", Values.text(system)));
        assertThat(ssh(host, "systemctl is-system-running --wait; hostname; . /etc/os-release; echo $VERSION_CODENAME"))
                .isEqualTo("running\nalpha\n" + system.substring("debian:".length()) + "\n");
        assertThat(ssh(host, "ls /etc/ssh/*key* | wc -l")).isEqualTo("2\n");
        assertThat(Values.boolOf(host.settings(), "with_engine")).isEmpty();
    }

    @Test
    void accepts_the_first_login_after_it_is_created() throws Exception {
        CommandResult first = trySsh(create(Map.of()), "hostname");

        assertThat(first.stdout()).as(first.stderr()).isEqualTo("alpha\n");
    }

    @Test
    void keeps_its_identity_across_a_reboot_and_a_container_restart() throws Exception {
        Found host = create(Map.of());
        String before = ssh(
                host, "cat /etc/machine-id; touch /root/kept; systemctl show --property UserspaceTimestampMonotonic");
        trySsh(host, "systemctl reboot --force");
        awaitReboot(host, before);
        assertThat(driver.find(sites().site(Map.of()), sites().tag("alpha"))).contains(host);
        docker.runChecked(LabCommands.docker("restart", host.id()));
        assertThat(ssh(host, "ls /root/kept")).isEqualTo("/root/kept\n");
    }

    @Test
    void a_small_disk_fills_up() throws Exception {
        Found host = create(Map.of("disk", Values.number(4L << 20)));
        assertThat(host.settings().get("disk")).isEqualTo(Values.number(4L << 20));
        assertThat(ssh(
                                host,
                                "head -c 9000000 /dev/zero 2>/dev/null > /var/lib/docker/fill; df --output=avail /var/lib/docker | tail -1")
                        .strip())
                .isEqualTo("0");
    }

    @Test
    void a_stopped_host_with_a_lost_login_key_is_not_ready_until_create_runs_again() throws Exception {
        Found host = create(Map.of());
        docker.runChecked(LabCommands.docker("stop", "--time", "1", host.id()));
        new LoginKey(sites().site(Map.of()), "lab").remove();
        Optional<Found> stopped = driver.find(sites().site(Map.of()), sites().tag("alpha"));
        assertThat(stopped).map(Found::ready).contains(false);
        Found restored = create(Map.of());
        assertThat(restored.id()).isEqualTo(host.id());
        assertThat(ssh(restored, "hostname")).isEqualTo("alpha\n");
    }

    @Test
    void a_host_with_its_own_kernel_keeps_its_disk_across_a_restart_and_a_power_loss() throws Exception {
        Found host = create(Map.of(
                "system", Values.text("debian:trixie"),
                "kernel", Values.text("own"),
                "memory", Values.number(300L << 20),
                "disk", Values.number(100L << 20)));
        assertThat(driver.find(sites().site(Map.of()), sites().tag("alpha"))).contains(host);
        assertThat(
                        ssh(
                                host,
                                "systemctl is-system-running --wait; systemd-detect-virt; hostname; lsblk -bnro SIZE /dev/ubdb"))
                .isEqualTo("running\numl\nalpha\n" + (100L << 20) + "\n");
        assertThat(ssh(host, "findmnt -no SOURCE /var/lib/docker; touch /var/lib/docker/kept"))
                .isEqualTo("/dev/ubdb\n");

        docker.runChecked(LabCommands.docker("restart", host.id()));
        assertThat(ssh(host, "ls /var/lib/docker/kept; touch /root/too; sync")).isEqualTo("/var/lib/docker/kept\n");
        docker.runChecked(LabCommands.docker("kill", host.id()));
        new LoginKey(sites().site(Map.of()), "lab").remove();
        Found restored = create(Map.of("system", Values.text("debian:trixie"), "kernel", Values.text("own")));

        assertThat(restored.id()).isEqualTo(host.id());
        assertThat(ssh(restored, "ls /root/too")).isEqualTo("/root/too\n");
    }

    private void awaitReboot(Found host, String before) throws Exception {
        CommandResult output = Await.that("the host is back from its reboot")
                .until(
                        () -> trySsh(
                                host,
                                "cat /etc/machine-id; ls /root/kept >&2; systemctl show --property UserspaceTimestampMonotonic"),
                        result -> result.isSuccess() && !result.stdout().equals(before));
        assertThat(output.stdout()).startsWith(before.substring(0, 32));
    }

    private String ssh(Found host, String command) throws Exception {
        // Exit status 255 comes from ssh itself and means that the host is still booting.
        CommandResult output = Await.that("the host accepts SSH")
                .until(() -> trySsh(host, command), result -> result.exitCode() != 255);
        assertThat(output.exitCode()).as(output.stderr()).isLessThan(2);
        return output.stdout();
    }

    private CommandResult trySsh(Found host, String command) throws Exception {
        Endpoint endpoint = host.endpoint().orElseThrow();
        Path knownHosts = directory.resolve("known");
        Files.writeString(
                knownHosts, endpoint.address() + " " + ((HostTrust.PublicKey) endpoint.trust()).line() + "\n");
        List<String> args = List.of(
                "ssh",
                "-i",
                endpoint.credentials().key().orElseThrow().toString(),
                "-o",
                "StrictHostKeyChecking=yes",
                "-o",
                "UserKnownHostsFile=" + knownHosts,
                "-o",
                "BatchMode=yes",
                "-o",
                "ConnectTimeout=2",
                "-o",
                "LogLevel=ERROR",
                endpoint.user() + "@" + endpoint.address(),
                command);
        return LocalProcess.quiet(args, Duration.ofSeconds(60)).run();
    }
}
