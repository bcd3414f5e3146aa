package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Skep;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on a host that limits new SSH connections with the rules of {@code ufw limit ssh}. */
@Tag("slow")
@Tag("hosts")
class ConnectionLimitTest {

    private static final String TOPOLOGY = """
            skep {
              name = "limited"
            }

            host "alpha" {
              driver "lab" { with_engine = true }
              engine {}
              swarm { role = "manager" }
            }

            swarm {}
            """;

    private static final String LIMIT = """
            new='INPUT -p tcp --dport 22 -m conntrack --ctstate NEW -m recent'
            iptables -A $new --set
            iptables -A $new --update --seconds 30 --hitcount 6 -j REJECT
            """;

    @Test
    void a_limit_costs_a_pause_and_a_host_that_keeps_skep_out_is_not_called_lost(@TempDir Path root) throws Exception {
        Example cluster = Example.fromText(TOPOLOGY, "limited", root);
        Skep skep = cluster.skep(Map.of("XDG_CACHE_HOME", root.resolve("cache").toString()));
        try {
            skep.succeed("apply", "-auto-approve");
            cluster.lab().exec("alpha", "sh", "-ec", LIMIT);
            Skep newRunner =
                    cluster.skep(Map.of("XDG_CACHE_HOME", root.resolve("other").toString()));
            String ssh = cluster.directory().resolve(".skep/ssh_config").toString();
            for (int login = 0; login < 7; login++) {
                new ProcessBuilder("ssh", "-n", "-q", "-F", ssh, "alpha", "true")
                        .start()
                        .waitFor();
            }

            var plan = newRunner.run("plan", "-detailed-exitcode");
            assertThat(plan.text()).contains("pausing for 31 s");
            assertThat(plan.exitCode()).isZero();

            cluster.lab().exec("alpha", "systemctl", "stop", "ssh");
            for (String command : new String[] {"status", "doctor", "plan"}) {
                assertThat(skep.run(command).text())
                        .as(command)
                        .containsIgnoringWhitespaces("The machine runs, but keeps SSH connections out")
                        .doesNotContain("-lost", "lost for good", "swarm restore");
            }
        } finally {
            cluster.lab().removeAll();
        }
    }
}
