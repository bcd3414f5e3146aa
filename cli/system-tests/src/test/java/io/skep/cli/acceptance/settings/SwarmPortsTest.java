package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects to the ports of a swarm that has public addresses and no firewall block, from its members and from outside. */
@Tag("slow")
@Tag("hosts")
class SwarmPortsTest {
    private static final String TOPOLOGY = """
            skep { name = "members" }
            host "alpha" {
              driver "lab" {
                with_engine = true
                subnet      = "198.51.100.128/28"
                address     = "198.51.100.130"
              }
              engine {}
              swarm { role = "manager" }
            }
            host "beta" {
              driver "lab" {
                with_engine = true
                subnet      = "198.51.100.128/28"
                address     = "198.51.100.131"
              }
              engine {}
              # beta's role
            }
            host "guest" {
              driver "lab" {
                with_engine = true
                subnet      = "198.51.100.128/28"
                address     = "198.51.100.132"
              }
              engine {}
            }
            swarm {
              dispatcher_heartbeat = "2s"
              # settings
            }
            """;

    private static final String ALPHA = "198.51.100.130";
    private static final String ALPHA6 = "2001:db8::130";
    private static final String SETTINGS = "# settings";
    private static final String ADMIT = "admit = [\"198.51.100.132\"]";
    private static final String OPT_OUT = "restrict_ports = false";
    private static final String WORKER = "swarm { role = \"worker\" }";
    private static final String RULES =
            "iptables-save; ip6tables-save; nft list ruleset; ls -R /etc/skep /etc/systemd/system";

    private final Lab lab = new Lab("members");

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void only_members_reach_the_ports_with_iptables_and_with_nft(@TempDir Path root) throws Exception {
        Example example = Example.fromText(TOPOLOGY, "members", root);
        Skep skep = example.skep();
        skep.succeed("apply", "-auto-approve");
        skep.succeed("plan", "-detailed-exitcode");
        addIpv6();
        assertClosedTo("beta");

        example.edit("# beta's role", WORKER);
        example.edit(SETTINGS, ADMIT);
        skep.succeed("apply", "-auto-approve");
        skep.succeed("plan", "-detailed-exitcode");
        assertThat(reached("beta", ALPHA6)).containsExactly("22", "2377", "7946");
        String token = sh("alpha", "docker swarm join-token -q worker").getFirst();
        sh("guest", "docker swarm join --token " + token + " " + ALPHA);

        example.edit(ADMIT, OPT_OUT);
        skep.succeed("apply", "-auto-approve");
        assertThat(sh("alpha", "{ " + RULES + "; } 2>&1 || :"))
                .noneMatch(line -> line.matches("(?i).*skep.swarm-?(f|m|$).*"));

        sh("alpha", "apt-get update -q && apt-get install -qy --no-install-recommends nftables");
        example.edit(OPT_OUT, SETTINGS);
        assertThat(skep.succeed("apply", "-auto-approve")).doesNotContain("undone");
        skep.succeed("plan", "-detailed-exitcode");
        assertThat(sh("alpha", "nft list tables")).contains("table inet skep_swarm");
        assertThat(reached("guest", ALPHA)).containsExactly("22", "2377", "7946");

        example.edit(WORKER, "");
        skep.succeed("apply", "-auto-approve");
        assertClosedTo("beta");
        lab.docker("restart", "members-alpha");
        Await.that("the swarm listens again").until(() -> reached("guest", ALPHA), ports -> ports.size() == 3);
        assertThat(reached("beta", ALPHA)).containsExactly("22");
        sh("alpha", "systemctl restart nftables");
        assertThat(reached("beta", ALPHA)).containsExactly("22");
    }

    @Test
    void the_rules_are_undone_if_a_node_connects_from_an_unknown_address(@TempDir Path root) throws Exception {
        Example example = Example.fromText(TOPOLOGY.replace(SETTINGS, OPT_OUT), "members", root);
        Skep skep = example.skep();
        skep.succeed("apply", "-auto-approve");
        String token = sh("alpha", "docker swarm join-token -q worker").getFirst();
        sh("guest", "docker swarm join --token " + token + " " + ALPHA);
        // After this translation, the packet filter sees another source than the swarm does.
        sh("alpha", """
                iptables -t nat -I INPUT -s 198.51.100.132 -p tcp --dport 2377 -j SNAT --to-source 198.51.100.140""");
        sh("guest", "systemctl restart docker");
        Await.that("the swarm lists the translated address")
                .until(
                        () -> sh("alpha", "docker node inspect -f '{{.Status.Addr}} {{.Status.State}}' guest"),
                        lines -> lines.contains("198.51.100.140 ready"));

        example.edit(OPT_OUT, SETTINGS);

        assertThat(skep.succeed("apply", "-auto-approve").replaceAll("\\s+", " "))
                .contains("lost contact with guest");
        assertThat(reached("guest", ALPHA)).containsExactly("22", "2377", "7946");
        skep.succeed("plan", "-detailed-exitcode");
    }

    private void addIpv6() throws InterruptedException {
        for (String host : List.of("alpha", "beta")) {
            sh(
                    host,
                    "sysctl -qw net.ipv6.conf.eth0.disable_ipv6=0; ip addr add 2001:db8::"
                            + (host.equals("alpha") ? 130 : 131) + "/64 dev eth0 nodad");
        }
    }

    private void assertClosedTo(String host) throws InterruptedException {
        assertThat(reached(host, ALPHA)).containsExactly("22");
        assertThat(reached(host, ALPHA6)).containsExactly("22");
    }

    private List<String> reached(String from, String address) throws InterruptedException {
        return sh(from, """
                { for port in 22 2377 7946; do
                  (timeout 4 bash -c ": <> /dev/tcp/%s/$port" 2> /dev/null && echo $port) &
                done; wait; } | sort -n""".formatted(address));
    }

    private List<String> sh(String host, String script) throws InterruptedException {
        return lab.exec(host, "sh", "-c", script);
    }
}
