package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests host failures. Each failure is reported with its host and cause, and the work done on other hosts is kept. One
 * healthy host survives all tests, and each test repairs what it broke.
 */
@Tag("slow")
@Tag("recovery")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FaultsTest {

    private static final String TOPOLOGY = """
            skep {
              name = "faults"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "good" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            swarm {}

            service "idle" {
              image = "web:1"
              args  = ["sleep", "100000"]
              stop_grace_period = "1s"
            }
            """;

    private static final String UNREACHABLE = """
            host "gone" {
              driver "generic" {
                address          = "127.0.0.1"
                port             = 1
                key              = "../anykey"
                host_fingerprint = "SHA256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
              }
              engine {}
              swarm { role = "worker" }
            }
            """;

    private static final String FULL_DISK = """
            host "full" {
              driver "lab" { disk = "1m" }
              engine { preload = [archive.web.file] }
              swarm { role = "worker" }
            }
            """;

    private static final String FIREWALLED = """
            host "walled" {
              driver "lab" {}
            }
            """;

    private static final String NO_SUCH_IMAGE = """
            service "lost" {
              image = "nowhere:1"
            }
            """;

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "faults", root);
        generateKey("anykey");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void reports_an_unreachable_host_and_creates_the_others() throws InterruptedException {
        example.append(UNREACHABLE);

        Result apply = example.skep().run("apply", "-auto-approve");

        assertThat(apply.exitCode()).as(apply.text()).isEqualTo(6);
        assertThat(apply.text()).contains("gone", "127.0.0.1:1", "refused");
        assertThat(example.lab().nodes("good")).containsEntry("good", "Ready Active Leader");
        removeAndApply("\n" + UNREACHABLE);
    }

    @Test
    @Order(2)
    void reports_a_full_disk_with_its_host_and_keeps_the_others_running() throws InterruptedException {
        example.append(FULL_DISK);

        Result apply = example.skep().run("apply", "-auto-approve");

        assertThat(apply.exitCode()).as(apply.text()).isEqualTo(6);
        assertThat(apply.text()).contains("full").containsIgnoringCase("no space left on device");
        assertThat(example.lab().services("good")).containsEntry("idle", "1/1");
        removeAndApply("\n" + FULL_DISK);
        assertThat(example.lab().hosts()).containsExactly("faults-good");
    }

    @Test
    @Order(3)
    void reports_a_missing_image_with_the_task_error() throws InterruptedException {
        example.append(NO_SUCH_IMAGE);

        Result apply = example.skep().run("apply", "-auto-approve");

        assertThat(apply.exitCode()).as(apply.text()).isEqualTo(6);
        assertThat(apply.text()).contains("service.lost", "No such image: nowhere:1", "good");
        removeAndApply("\n" + NO_SUCH_IMAGE);
    }

    @Test
    @Order(4)
    void rejects_a_changed_host_key_and_shows_both_fingerprints() throws InterruptedException {
        Lab lab = example.lab();
        String key = "/etc/ssh/ssh_host_ed25519_key";
        String before = fingerprint(lab, key);
        lab.exec("good", "cp", "-a", key, "/root/key");
        lab.exec("good", "cp", "-a", key + ".pub", "/root/key.pub");
        lab.exec(
                "good",
                "sh",
                "-c",
                "rm " + key + " && ssh-keygen -q -t ed25519 -N '' -f " + key + " && systemctl restart ssh");
        String after = fingerprint(lab, key);
        assertThat(after).isNotEqualTo(before);

        Result apply = example.skep().run("apply", "-auto-approve");

        assertThat(apply.exitCode()).as(apply.text()).isEqualTo(1);
        assertThat(apply.text()).contains("good", before, after);
        lab.exec(
                "good",
                "sh",
                "-c",
                "mv /root/key " + key + " && mv /root/key.pub " + key + ".pub && systemctl restart ssh");
        assertPlanIsEmpty();
    }

    @Test
    @Order(5)
    void reports_an_ssh_key_that_the_host_rejects() throws IOException, InterruptedException {
        generateKey("wrong");
        Example other = Example.fromText(
                """
                host "same" {
                  driver "generic" {
                    address     = "%s"
                    key         = "%s"
                    known_hosts = "%s"
                  }
                  engine {}
                }
                """.formatted(
                                example.lab().address("good"),
                                root.resolve("wrong"),
                                example.directory().resolve(".skep/known_hosts")),
                "wrong-key",
                root);

        Result apply = other.skep().run("apply", "-auto-approve");

        assertThat(apply.exitCode()).as(apply.text()).isEqualTo(8);
        assertThat(apply.text())
                .contains(
                        "same",
                        example.lab().address("good"),
                        root.resolve("wrong").toString());
    }

    @Test
    @Order(6)
    void preflight_reports_a_blocked_port_before_changing_the_joining_host() throws InterruptedException {
        String joining = FIREWALLED.replace("{}\n}", "{}\n  engine {}\n  swarm { role = \"worker\" }\n}");
        List<String> rule = List.of("INPUT", "-p", "udp", "--dport", "7946", "-j", "DROP");
        example.append(FIREWALLED);
        example.skep().succeed("apply", "-auto-approve");
        iptables("-I", rule);
        example.edit(FIREWALLED, joining);

        Result apply = example.skep().run("apply", "-auto-approve");

        iptables("-D", rule);
        assertThat(apply.exitCode()).as(apply.text()).isEqualTo(8);
        assertThat(apply.text())
                .contains("Error: good: 7946/udp is unreachable from walled", "iptables -L INPUT", "the error above")
                .doesNotContain("Error: walled");
        assertThat(example.lab().exec("walled", "sh", "-c", "command -v dockerd || echo none"))
                .containsExactly("none");
        removeAndApply("\n" + joining);
    }

    private void iptables(String action, List<String> rule) throws InterruptedException {
        List<String> args = new ArrayList<>(List.of("iptables", action));
        args.addAll(rule);
        example.lab().exec("good", args.toArray(String[]::new));
    }

    @Test
    @Order(7)
    void destroy_succeeds_after_all_failures() throws InterruptedException {
        example.skep().succeed("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.lab().networks()).isEmpty();
    }

    private static void generateKey(String name) throws InterruptedException {
        String file = root.resolve(name).toString();
        assertThat(new LocalCommand(root, "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", file)
                        .run()
                        .exitCode())
                .isZero();
    }

    private static String fingerprint(Lab lab, String key) throws InterruptedException {
        return lab.exec("good", "ssh-keygen", "-l", "-f", key + ".pub")
                .getFirst()
                .split(" ", -1)[1];
    }

    private void removeAndApply(String block) throws InterruptedException {
        example.edit(block, "");
        example.skep().succeed("apply", "-auto-approve");
        assertPlanIsEmpty();
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }
}
