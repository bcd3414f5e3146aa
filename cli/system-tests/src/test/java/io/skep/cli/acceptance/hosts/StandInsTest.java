package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.cli.acceptance.harness.QemuMachines;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Takes hosts as they come through an installation, a firewall, an upgrade, a reboot and {@code doctor}. Each is a
 * stand-in that {@code bin/stand-in.sh} makes of Debian's packages. One topology creates the machines, and another
 * adopts them with the {@code generic} driver, as a user who needs sudo.
 */
class StandInsTest {

    /** A kind of host, with a command that shows that it still is what it stands in for. */
    enum StandIn {
        RUST("sudo -V | grep sudo-rs && date --version | grep uutils"),
        BUSYBOX("date --help 2>&1 | grep BusyBox && ! command -v bash && ! command -v perl"),
        UFW("ufw status | grep -x 'Status: active'"),
        FIREWALLD("firewall-cmd --state"),
        SELINUX("getenforce | grep -x Enforcing"),
        APPARMOR("docker exec $(docker ps -qf name=web) cat /proc/1/attr/current | grep -x 'docker-default (enforce)'");

        private final String proof;

        StandIn(String proof) {
            this.proof = proof;
        }

        String keyword() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String PASSWORD = "correct horse";

    private static final String LAB = """
            skep { name = "NAME" }
            host "subject" {
              driver "lab" { system = "debian:trixie" }
            }
            host "peer" {
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
              }
            }
            """;

    private static final String GUEST = """
            skep { name = "NAME" }
            host "subject" {
              driver "qemu" {
                image         = "IMAGE"
                disk          = "4g"
                kvm           = false
                publish_ports = ["LISTED:8080", "OTHER:8081"]
              }
            }
            """;

    private static final String TOPOLOGY = """
            skep { name = "adopted" }
            variable "password" { sensitive = true }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }
            host "subject" {
              driver "generic" {
                address    = "subject"
                ssh_config = "../machines/.skep/ssh_config"
                user       = "ann"
                sudo_password = var.password
              }
              engine {
                version = "26.1"
                preload = [archive.web.file]
                labels  = { size = "small" }
              }
              swarm {
                role           = "manager"
                advertise_addr = "ADDRESS"
              }
              firewall {
                allow { ports = ["8080"] }
              }
            }
            service "web" {
              image             = "web:1"
              args              = ["sh", "-c", "mkdir /w; echo here > /w/index.html; httpd -p 81 -h /w; exec httpd -f -p 80 -h /w"]
              constraints       = ["node.role==manager"]
              stop_grace_period = "1s"
              resolve_image     = "never"
              wait              = "15m"
              dynamic "port" {
                for_each = [8080, 8081]
                content {
                  target    = port.value - 8000
                  published = port.value
                  mode      = "host"
                }
              }
            }
            """;

    private static final String PEER = """
            host "peer" {
              driver "generic" {
                address    = "peer"
                ssh_config = "../machines/.skep/ssh_config"
              }
              engine {}
              swarm { role = "worker" }
              firewall {}
            }
            """;

    private Example machines;
    private Example topology;
    private Skep skep;
    private OwnKernelHost subject;
    private String listedPort = "";
    private String otherPort = "";

    @BeforeEach
    void createProjects(@TempDir Path root) throws Exception {
        machines = Example.fromText("", "machines", root);
        subject = new OwnKernelHost(machines, "subject");
        topology = Example.fromText(TOPOLOGY, "adopted", root);
        skep = topology.skep(Map.of("SKEP_VAR_password", PASSWORD, "SKEP_TIMEOUT_FACTOR", "5"));
    }

    @Tag("slow")
    @Tag("systems")
    @ParameterizedTest
    @EnumSource(names = {"RUST", "BUSYBOX", "UFW", "FIREWALLD"})
    void on_a_lab_host(StandIn standIn) throws Exception {
        Lab lab = new Lab("stand-in-" + standIn.keyword());
        lab.removeAll();
        try {
            createMachines(LAB.replace("NAME", lab.topology()));
            Path script = Path.of(System.getProperty("skep.home"), "bin", "stand-in.sh");
            lab.exec("subject", "sh", "-c", Files.readString(script), "sh", standIn.keyword());
            String address = lab.address("subject");
            listedPort = address + ":8080";
            otherPort = address + ":8081";

            install(address);
            if (standIn == StandIn.RUST) {
                assertSudoRefusalsAreExplained();
            }
            join(standIn, lab.address("peer"));
            upgradeAndReboot(standIn);
        } finally {
            lab.removeAll();
        }
    }

    @Tag("slow")
    @Tag("guests")
    @Tag("alone")
    @Test
    void with_selinux() throws Exception {
        inAnEmulatedGuest(StandIn.SELINUX);
    }

    @Tag("slow")
    @Tag("guests")
    @Tag("alone")
    @Test
    void with_apparmor() throws Exception {
        inAnEmulatedGuest(StandIn.APPARMOR);
    }

    /** Each guest has a test of its own, because Maven cannot select one case of a parameterized test. */
    private void inAnEmulatedGuest(StandIn standIn) throws Exception {
        String name = "stand-in-" + standIn.keyword();
        Path image = QemuMachines.cloudImage(standIn.keyword());
        String text;
        try (ServerSocket first = new ServerSocket(0);
                ServerSocket second = new ServerSocket(0)) {
            listedPort = "127.0.0.1:" + first.getLocalPort();
            otherPort = "127.0.0.1:" + second.getLocalPort();
            text = GUEST.replace("NAME", name)
                    .replace("LISTED", Integer.toString(first.getLocalPort()))
                    .replace("OTHER", Integer.toString(second.getLocalPort()))
                    .replace("IMAGE", image.toString());
        }
        QemuMachines guests = new QemuMachines(name, List.of("subject"));
        guests.remove();
        try {
            createMachines(text);

            install(subject.exec("hostname -I | cut -d ' ' -f 1").getFirst());
            assertThat(asRoot(standIn.proof)).isNotEmpty();
            upgradeAndReboot(standIn);
        } finally {
            guests.remove();
        }
    }

    private void createMachines(String text) throws Exception {
        machines.append(text);
        apply(machines.skep(skep.environment()));
    }

    private void install(String address) throws Exception {
        subject.exec("""
                set -e
                sudo useradd -m -s /bin/sh ann
                echo 'ann:%s' | sudo /usr/sbin/chpasswd
                echo 'ann ALL=(ALL) ALL' | sudo tee /etc/sudoers.d/ann
                sudo mkdir /home/ann/.ssh
                sudo tee /home/ann/.ssh/authorized_keys < .ssh/authorized_keys
                [ ! -e /sys/fs/selinux/enforce ] || sudo restorecon -R /home/ann
                """.formatted(PASSWORD));
        topology.edit("ADDRESS", address);

        assertThat(apply(skep)).doesNotContain("does not respond");
        assertOnlyTheListedPortIsOpen();
    }

    private void assertSudoRefusalsAreExplained() throws Exception {
        Skep mistaken = topology.skep(Map.of("SKEP_VAR_password", "battery staple"));
        assertThat(words(mistaken.run("plan"))).contains("rejected the sudo_password for ann");

        topology.edit("sudo_password = var.password", "# no password");
        assertThat(words(skep.run("plan"))).contains("Set sudo_password");
        asRoot("mv /etc/sudoers.d/ann /root");
        assertThat(words(skep.run("plan"))).contains("not in the sudoers file, or it allows only certain commands");

        asRoot("mv /root/ann /etc/sudoers.d");
        topology.edit("# no password", "sudo_password = var.password");
    }

    /** The host's own firewall closes the swarm's ports behind skep's, until it is opened as the manual says. */
    private void join(StandIn standIn, String peer) throws Exception {
        topology.append(PEER);
        if (standIn == StandIn.UFW || standIn == StandIn.FIREWALLD) {
            List<String> rules = asRoot("nft list table inet skep");

            Result refused = skep.run("apply", "-auto-approve");

            assertThat(refused.exitCode()).as(refused.text()).isEqualTo(8);
            assertThat(words(refused))
                    .contains("2377/tcp is unreachable from peer", "4789/udp is unreachable from peer");
            assertThat(asRoot("nft list table inet skep")).isEqualTo(rules);
            asRoot(
                    standIn == StandIn.UFW
                            ? "ufw allow from " + peer
                            : "firewall-cmd --permanent --zone=trusted --add-source=" + peer
                                    + " && firewall-cmd --reload");
        }
        assertThat(apply(skep)).doesNotContain("clock");
    }

    private void upgradeAndReboot(StandIn standIn) throws Exception {
        topology.edit("small", "large");
        apply(skep);
        asRoot("touch /run/before-the-reboot");
        topology.edit("version = \"26.1\"", "version = \"28.5\"\npatch_level = \"1\"\nreboot = \"always\"");

        apply(skep);

        assertThat(asRoot("test ! -e /run/before-the-reboot && docker info -f '{{.ServerVersion}} {{.Labels}}'"))
                .singleElement()
                .asString()
                .matches("28\\.5\\S* \\[size=large]");
        assertThat(asRoot("systemctl is-active skep-firewall")).containsExactly("active");
        assertOnlyTheListedPortIsOpen();
        assertThat(asRoot(standIn.proof)).isNotEmpty();
        // A swarm's only manager comes back without peers for its gossip. Its workers look for it once a minute.
        Await.that("doctor finds no error")
                .within(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(skep.succeed("doctor")).doesNotContain("AppArmor"));

        // Rules that nobody confirms are undone by a service, which a security module confines.
        asRoot("trial=$(sed s/8080/8082/ /etc/skep/firewall/rules.nft | sh /etc/skep/firewall/control try)"
                + " && systemd-run --wait /bin/sh /etc/skep/firewall/control undo $trial");
        skep.succeed("plan", "-detailed-exitcode");
    }

    private void assertOnlyTheListedPortIsOpen() throws Exception {
        // An emulated guest takes minutes to start a container.
        Await.that("the service answers")
                .within(Duration.ofMinutes(15))
                .until(() -> fetch(listedPort), "here\n"::equals);
        assertThatThrownBy(() -> fetch(otherPort)).isInstanceOf(HttpTimeoutException.class);
    }

    private static String apply(Skep skep) throws InterruptedException {
        Result result = skep.start("apply", "-auto-approve").await(Duration.ofHours(2));
        System.out.print(result.text());
        assertThat(result.exitCode()).as(result.text()).isZero();
        return words(result);
    }

    private List<String> asRoot(String line) throws InterruptedException {
        return subject.exec("sudo sh -c '" + line.replace("'", "'\\''") + "'");
    }

    private static String words(Result result) {
        return result.text().replaceAll("\\s+", " ");
    }

    private static String fetch(String authority) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + authority + "/"))
                    .timeout(Duration.ofSeconds(10))
                    .build();
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }
}
