package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.manual.ManualPage;
import io.skep.cli.manual.ManualPage.PageBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a real worker from Debian 12 to 13 with the steps of the guide. Its manager stays on Debian 12. */
@Tag("slow")
@Tag("upgrades")
class ReleaseUpgradeTest {
    private static final String TOPOLOGY = """
            skep { name = "next-release" }
            archive "busybox" {
              file  = "images/busybox.tar"
              build = ["sh", "../images/make-image.sh", "images/busybox.tar", "busybox:1", "busybox-static"]
            }
            host "alpha" {
              driver "lab" { system = "debian:bookworm"  with_engine = true }
              engine { preload = [archive.busybox.file] }
              swarm { role = "manager" }
            }
            host "delta" {
              driver "lab" { system = "debian:bookworm" }
              engine {
                version = "20.10"
                preload = [archive.busybox.file]
                prune {}
              }
              swarm { role = "worker" }
              firewall {}
            }
            network "front" {}
            service "agent" {
              image         = "busybox:1"
              resolve_image = "never"
              args          = ["httpd", "-f"]
              mode          = "global"
              networks      = [network.front]
              endpoint_mode = "dnsrr"
            }
            """;

    private static final String SKEP_ANSWERING_YES = "skep() { echo yes | \"$LAUNCHER\" \"$@\"; }\n";

    /** Gives apt the answers of a user who follows the guide. */
    private static final String APT_ANSWERING_YES = """
            export DEBIAN_FRONTEND=noninteractive APT_CONFIG=/root/answers.conf
            echo 'APT::Get::Assume-Yes "true"; DPkg::Options { "--force-confold"; };' > $APT_CONFIG
            """;

    private static final String DATA_FILE = "/var/lib/docker/volumes/precious/_data/rows";

    @TempDir
    private Path root;

    private final Lab lab = new Lab("next-release");

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void the_guide_upgrades_every_package_and_keeps_the_node_and_its_data() throws Exception {
        Example example = Example.fromText(TOPOLOGY, lab.topology(), root);
        example.skep().succeed("apply", "-auto-approve");
        onWorker("docker volume create precious; echo 42 > " + DATA_FILE);
        List<String> nodeId = onWorker("docker info -f '{{.Swarm.NodeID}}'");

        for (PageBlock step : stepsOfTheGuide()) {
            follow(step, example);
        }

        assertThat(onWorker("cat /etc/os-release")).contains("VERSION_CODENAME=trixie");
        assertThat(onWorker("apt-get --simulate --ignore-hold full-upgrade"))
                .as("the packages that are still Debian 12's")
                .noneMatch(line -> line.startsWith("Inst "));
        assertThat(onWorker("apt-mark showhold")).containsExactly("containerd", "docker-cli", "docker.io", "runc");
        assertThat(onWorker("docker version -f '{{.Server.Version}}'").getFirst())
                .startsWith("26.1.");
        assertThat(onWorker("docker info -f '{{.Swarm.NodeID}}'")).isEqualTo(nodeId);
        assertThat(onWorker("docker run --rm -v precious:/data busybox:1 cat /data/rows"))
                .containsExactly("42");
        assertThat(lab.nodes("alpha")).isEqualTo(Map.of("alpha", "Ready Active Leader", "delta", "Ready Active"));
        lab.awaitReplicas("alpha", "agent", "2/2");
        example.skep().succeed("plan", "-detailed-exitcode");
    }

    private static List<PageBlock> stepsOfTheGuide() throws IOException {
        return ManualPage.read("docs/guides/upgrades.md").blocks().stream()
                .filter(block -> block.options().contains("test=ReleaseUpgradeTest"))
                .toList();
    }

    private void follow(PageBlock step, Example example) throws InterruptedException {
        Optional<String> host = step.option("host");
        if (step.language().equals("diff")) {
            example.write(step.applyTo(example.text()));
        } else if (host.isPresent()) {
            lab.exec(host.get(), "sh", "-ec", APT_ANSWERING_YES + step.body());
        } else {
            new Shell(example.directory(), Map.of())
                    .with("LAUNCHER", Skep.LAUNCHER)
                    .succeed(SKEP_ANSWERING_YES + step.body());
        }
    }

    private List<String> onWorker(String commands) throws InterruptedException {
        return lab.exec("delta", "sh", "-ec", commands);
    }
}
