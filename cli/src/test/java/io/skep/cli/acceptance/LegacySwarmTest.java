package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scenes of the guide to Swarm 0.2 on real engines, and the way from there to swarm mode. The image cannot be had without a registry: in its place
 * runs one that ends where it cannot read the certificates it is told of.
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

    private static final String STAND_IN = """
            docker create --name base web:1
            docker commit -c 'ENTRYPOINT ["sh", "-c", "for word; do case $word in --tls*=/*) test -r ${word#*=} || exit 1;; esac; done; \
            trap exit TERM; sleep 100000 & wait", "swarm"]' base swarm:1.2.9
            docker rm base
            """;

    @TempDir
    private Path root;

    private final Lab lab = new Lab("legacy");

    @AfterEach
    void nothing_is_left() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void a_master_and_a_node_are_made_listed_mended_and_moved_to_swarm_mode() throws Exception {
        Example example = Example.written(TOPOLOGY, "legacy", root);
        Skep skep = example.skep();
        skep.must("apply", "-auto-approve");
        for (String host : List.of("master", "node")) {
            lab.on(host, "sh", "-ec", STAND_IN);
        }

        example.edit("# its part", LEGACY);
        skep.must("apply", "-auto-approve");

        assertThat(running("master")).containsExactlyInAnyOrder("swarm-agent", "swarm-agent-master");
        assertThat(running("node")).containsExactly("swarm-agent");
        assertThat(told("master", "swarm-agent-master"))
                .contains("manage --tlsverify", "--strategy spread", "token://117c");
        assertThat(told("node", "swarm-agent"))
                .contains("join --advertise " + lab.address("node") + ":2376", "token://117c");
        assertThat(lab.on("master", "docker", "port", "swarm-agent-master")).contains("3376/tcp -> 0.0.0.0:3376");
        assertThat(skep.must("status")).containsIgnoringCase("legacy").contains("master", "node");
        skep.must("plan", "-detailed-exitcode");

        lab.on("node", "docker", "rm", "-f", "swarm-agent");
        skep.must("apply", "-auto-approve");
        assertThat(running("node")).containsExactly("swarm-agent");

        example.edit(LEGACY, "swarm { role = each.value }");
        skep.must("apply", "-auto-approve");

        assertThat(lab.nodes("master")).isEqualTo(Map.of("master", "Ready Active Leader", "node", "Ready Active"));
        assertThat(lab.on("master", "docker", "ps", "-aq")).isEmpty();
        assertThat(lab.on("node", "docker", "ps", "-aq")).isEmpty();
        skep.must("plan", "-detailed-exitcode");
    }

    private List<String> running(String host) throws InterruptedException {
        return lab.on(host, "docker", "ps", "--filter", "status=running", "--format", "{{.Names}}");
    }

    private String told(String host, String container) throws InterruptedException {
        return lab.on(host, "docker", "inspect", "--format", "{{join .Config.Cmd \" \"}}", container)
                .getFirst();
    }
}
