package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scenarios of the Swarm 0.2 guide on real engines, and then migrates to swarm mode. The Swarm image is
 * unavailable without a registry, so the test uses a stub image that exits if it cannot read the certificates in its
 * arguments.
 */
@Tag("slow")
@Tag("cluster")
class LegacySwarmTest {

    private static final String TOPOLOGY = """
            skep { name = "legacy" }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }
            host "all" {
              for_each = { master = "manager", node = "worker" }
              name     = each.key
              driver "lab" { with_engine = true }
              engine {
                preload = [archive.web.file]
                tls { listen = "0.0.0.0:2376" }
              }
              # its part
            }
            """;

    private static final String LEGACY = """
            legacy_swarm {
              role      = each.key == "master" ? "manager" : "agent"
              discovery = "token://117c8d19ba140d7ba3259aae9012e22f"
            }""";

    private static final String BUILD_STUB_IMAGE_SCRIPT = """
            docker create --name base web:1
            docker commit -c 'ENTRYPOINT ["sh", "-c", "for word; do case $word in --tls*=/*) test -r ${word#*=} || exit 1;; esac; done; \
            trap exit TERM; sleep 100000 & wait", "swarm"]' base swarm:1.2.9
            docker rm base
            """;

    @TempDir
    private Path root;

    private final Lab lab = new Lab("legacy");

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void creates_lists_and_repairs_a_legacy_swarm_and_migrates_it_to_swarm_mode() throws Exception {
        Example example = Example.fromText(TOPOLOGY, "legacy", root);
        Skep skep = example.skep();
        skep.succeed("apply", "-auto-approve");
        for (String host : List.of("master", "node")) {
            lab.exec(host, "sh", "-ec", BUILD_STUB_IMAGE_SCRIPT);
        }

        example.edit("# its part", LEGACY);
        skep.succeed("apply", "-auto-approve");

        assertThat(runningContainers("master")).containsExactlyInAnyOrder("swarm-agent", "swarm-agent-master");
        assertThat(runningContainers("node")).containsExactly("swarm-agent");
        assertThat(containerArgs("master", "swarm-agent-master"))
                .contains("manage --tlsverify", "--strategy spread", "token://117c");
        assertThat(containerArgs("node", "swarm-agent"))
                .contains("join --advertise " + lab.address("node") + ":2376", "token://117c");
        assertThat(lab.exec("master", "docker", "port", "swarm-agent-master")).contains("3376/tcp -> 0.0.0.0:3376");
        assertThat(skep.succeed("status")).containsIgnoringCase("legacy").contains("master", "node");
        skep.succeed("plan", "-detailed-exitcode");

        lab.exec("node", "docker", "rm", "-f", "swarm-agent");
        skep.succeed("apply", "-auto-approve");
        assertThat(runningContainers("node")).containsExactly("swarm-agent");

        example.edit(LEGACY, "swarm { role = each.value }");
        skep.succeed("apply", "-auto-approve");

        assertThat(lab.nodes("master")).isEqualTo(Map.of("master", "Ready Active Leader", "node", "Ready Active"));
        assertThat(lab.exec("master", "docker", "ps", "-aq")).isEmpty();
        assertThat(lab.exec("node", "docker", "ps", "-aq")).isEmpty();
        skep.succeed("plan", "-detailed-exitcode");
    }

    private List<String> runningContainers(String host) throws InterruptedException {
        return lab.exec(host, "docker", "ps", "--filter", "status=running", "--format", "{{.Names}}");
    }

    private String containerArgs(String host, String container) throws InterruptedException {
        return lab.exec(host, "docker", "inspect", "--format", "{{join .Config.Cmd \" \"}}", container)
                .getFirst();
    }
}
