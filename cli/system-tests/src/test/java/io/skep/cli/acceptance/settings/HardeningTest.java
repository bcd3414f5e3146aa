package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code hardening = "cis"} on a real swarm node, next to a node without hardening. */
@Tag("slow")
@Tag("engines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HardeningTest {

    private static final String TOPOLOGY = """
            skep {
              name = "hardening"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "hard" {
              driver "lab" { system = "debian:bookworm"  with_engine = true }
              engine {
                hardening = "cis"
                preload   = [archive.web.file]
                tls { listen = "0.0.0.0:2376" }
              }
              swarm { role = "manager" }
            }

            host "plain" {
              driver "lab" { system = "debian:bookworm"  with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "worker" }
            }

            swarm {}

            network "inside" {}

            service "web" {
              image             = "web:1"
              args              = ["sh", "-c", "exec sleep 100000"]
              mode              = "global"
              networks          = [network.inside]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
            }
            """;

    @TempDir
    private static Path root;

    private Example example = new Example(Path.of("."), "hardening");

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    void a_hardened_host_passes_the_configured_controls_and_its_swarm_works() throws Exception {
        example = Example.fromText(TOPOLOGY, "hardening", root);
        example.skep().succeed("apply", "-auto-approve");

        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();
        assertThat(example.lab().services("hard")).containsEntry("web", "2/2");
        Result audit = example.skep().run("audit");
        assertThat(audit.exitCode()).as(audit.text()).isEqualTo(1);
        List<String> hardenedLines =
                lines(audit).takeWhile(line -> !line.startsWith("hard: ")).toList();
        List<String> plainLines =
                lines(audit).dropWhile(line -> !line.startsWith("hard: ")).toList();
        for (String control : List.of("2.2", "2.3", "2.14", "2.16", "5.26")) {
            assertThat(verdict(hardenedLines, control))
                    .as("%s in%n%s", control, audit.text())
                    .isEqualTo("pass");
        }
        for (String control : List.of("2.7", "3.9", "3.10", "3.11", "3.12", "3.13", "3.14", "3.17", "3.18")) {
            assertThat(verdict(hardenedLines, control))
                    .as("%s in%n%s", control, audit.text())
                    .isEqualTo("pass");
        }
        for (String control : List.of("2.2", "2.14", "2.16", "5.26")) {
            assertThat(verdict(plainLines, control))
                    .as("%s in%n%s", control, audit.text())
                    .isEqualTo("fail");
        }
        assertThat(example.lab()
                        .exec(
                                "hard",
                                "sh",
                                "-c",
                                "grep NoNewPrivs /proc/$(docker inspect -f '{{.State.Pid}}' $(docker ps -q))/status"))
                .containsExactly("NoNewPrivs:\t1");
    }

    private static Stream<String> lines(Result audit) {
        return audit.text().lines();
    }

    private static String verdict(List<String> lines, String control) {
        return lines.stream()
                .filter(line -> line.startsWith(control + " "))
                .map(line -> line.split(" +", 3)[1])
                .findFirst()
                .orElse("missing");
    }
}
