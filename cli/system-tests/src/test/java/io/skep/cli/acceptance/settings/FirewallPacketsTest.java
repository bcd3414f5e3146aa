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

/**
 * Sends packets to a swarm with firewalls from a lab host outside it. A refused connection has passed the firewall,
 * which only drops. A shared kernel may have no IPVS, so the real routing mesh is left to {@link FirewallMeshTest}.
 */
@Tag("slow")
@Tag("hosts")
class FirewallPacketsTest {

    private static final String FIREWALL = """
              firewall {
                ssh_from = ["10.229.77.1"]
                allow { ports = ["8080", "8100-8110", "7000-8000/udp"] }
                allow {
                  ports = ["8081"]
                  from  = ["10.229.77.20/32", "fd77::20/128"]
                }
              }
            """;

    private static final String TOPOLOGY = """
            skep {
              name = "packets"
            }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }
            host "alpha" {
              driver "lab" {
                with_engine = true
                subnet      = "10.229.77.0/24"
                address     = "10.229.77.10"
              }
              engine {
                preload = [archive.web.file]
                tls { listen = "0.0.0.0:2376" }
              }
              swarm { role = "manager" }
            %s}
            host "beta" {
              driver "lab" {
                with_engine = true
                subnet      = "10.229.77.0/24"
                address     = "10.229.77.20"
              }
              engine { preload = [archive.web.file] }
              firewall {}
              # beta's role
            }
            host "outside" {
              driver "lab" {
                with_engine = true
                subnet      = "10.229.77.0/24"
                address     = "10.229.77.30"
              }
            }
            network "inside" {}
            service "web" {
              image             = "web:1"
              args              = ["sh", "-c", "httpd -p 80; httpd -p 81; exec httpd -f -p 82"]
              mode              = "global"
              networks          = [network.inside]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              resolve_image     = "never"
              dynamic "port" {
                for_each = [8080, 8081, 8082]
                content {
                  target    = port.value - 8000
                  published = port.value
                  mode      = "host"
                }
              }
            }
            """.formatted(FIREWALL);

    private static final String ROUTED = """
            skep { name = "packets" }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }
            host "alpha" {
              driver "lab" {
                system       = "debian:trixie"
                engine_suite = "sid"
                with_engine  = true
                subnet       = "10.229.77.0/24"
                address      = "10.229.77.10"
              }
              engine { preload = [archive.web.file] }
              firewall {
                allow { ports = ["8080"] }
              }
            }
            host "outside" {
              driver "lab" {
                subnet  = "10.229.77.0/24"
                address = "10.229.77.30"
              }
            }
            """;

    private static final String ALPHA = "10.229.77.10";
    private static final String ALPHA6 = "fd77::10";
    private static final String NO_ROLE = "# beta's role";
    private static final String WORKER = "swarm { role = \"worker\" }";

    private final Lab lab = new Lab("packets");

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void only_members_and_the_stated_sources_get_through(@TempDir Path root) throws Exception {
        Example example = Example.fromText(TOPOLOGY, "packets", root);
        Skep skep = example.skep();
        skep.succeed("apply", "-auto-approve");
        awaitService();
        skep.succeed("plan", "-detailed-exitcode");
        assertClosedToOutside();
        assertThat(probe("beta", ALPHA, 2376, 2377, 8081)).containsExactly("2376 dropped", "2377 dropped", "8081 open");
        assertThat(probe("outside", "10.229.77.20", 22, 23)).containsExactly("22 open", "23 dropped");
        assertContainersAreReachedOnlyThroughPublishedPorts();

        addIpv6("alpha", ALPHA6);
        addIpv6("beta", "fd77::20");
        addIpv6("outside", "fd77::30");
        example.edit(NO_ROLE, WORKER);
        skep.succeed("apply", "-auto-approve");
        assertThat(probe("beta", ALPHA, 2376, 2377, 7946)).containsExactly("2376 open", "2377 open", "7946 open");
        assertThat(probe("beta", ALPHA6, 2377, 8081)).noneMatch(line -> line.endsWith("dropped"));
        assertThat(probe("outside", ALPHA6, 22, 2377, 8081)).allMatch(line -> line.endsWith("dropped"));
        assertThat(probe("outside", ALPHA6, 8080)).noneMatch(line -> line.endsWith("dropped"));
        assertThat(datagramsThatPass("beta")).containsExactly("esp", "gossip", "range", "vxlan");
        assertThat(datagramsThatPass("outside")).containsExactly("range");
        assertContainersReachTheOverlayAndTheOutside();

        example.edit("[\"10.229.77.1\"]", "[\"192.0.2.1\"]");
        assertThat(skep.run("apply", "-auto-approve").text().replaceAll("\\s+", " "))
                .contains("cannot open a new connection", "The change was undone");
        example.edit("[\"192.0.2.1\"]", "[\"10.229.77.1\"]");
        sh("beta", "nft insert rule inet skep input accept");
        assertThat(skep.succeed("apply", "-auto-approve")).contains("rules differ");

        // Nothing confirms these rules, as if skep had been killed. The timer runs during the next checks.
        sh(
                "beta",
                "sed 's/dport 22 accept/dport 22 drop/' /etc/skep/firewall/rules.nft | sh /etc/skep/firewall/control try");
        assertThat(probe("outside", "10.229.77.20", 22)).containsExactly("22 dropped");
        for (String verb : List.of("start", "reload", "stop", "start", "restart")) {
            assertThat(sh("alpha", "systemctl " + verb + " nftables && nft list tables"))
                    .as("after a %s of nftables", verb)
                    .contains("table inet skep");
        }
        sh("alpha", "systemctl restart docker");
        awaitService();
        assertClosedToOutside();
        lab.docker("restart", "packets-alpha");
        awaitService();
        assertClosedToOutside();
        Await.that("the timer undoes the trial")
                .until(() -> probe("outside", "10.229.77.20", 22), ports -> ports.contains("22 open"));

        example.edit(WORKER, NO_ROLE);
        skep.succeed("apply", "-auto-approve");
        skep.succeed("plan", "-detailed-exitcode");
        assertThat(probe("beta", ALPHA, 2377, 7946)).containsExactly("2377 dropped", "7946 dropped");

        example.edit(FIREWALL, "");
        skep.succeed("apply", "-auto-approve");
        assertThat(probe("outside", ALPHA, 22, 2377, 8082, 8111)).noneMatch(line -> line.endsWith("dropped"));
        assertThat(sh("alpha", "nft list tables; ls -R /etc/skep /etc/systemd/system"))
                .noneMatch(line -> line.contains("firewall") || line.contains("inet skep"));
    }

    @Test
    void routed_bridges_and_dhcpv6_relays_get_through_and_an_outdated_host_is_updated(@TempDir Path root)
            throws Exception {
        Skep skep = Example.fromText(ROUTED, "packets", root).skep();
        skep.succeed("apply", "-auto-approve");
        sh("alpha", """
                set -e
                docker network create --subnet 10.229.78.0/24 -o com.docker.network.bridge.gateway_mode_ipv4=routed routed
                docker network create --subnet 10.229.79.0/24 translated
                serve='httpd -p 8080; exec httpd -f -p 8081'
                docker run -d --network routed --ip 10.229.78.2 -p 8080 -p 8081 web:1 sh -c "$serve"
                docker run -d --network translated --ip 10.229.79.2 -p 9090:8080 web:1 sh -c "$serve"
                """);
        sh("outside", "ip route add 10.229.78.0/23 via " + ALPHA);

        assertThat(probe("outside", "10.229.78.2", 8080, 8081)).containsExactly("8080 open", "8081 dropped");
        assertThat(probe("outside", "10.229.79.2", 8080)).containsExactly("8080 dropped");
        assertThat(probe("outside", ALPHA, 9090)).containsExactly("9090 dropped");

        addIpv6("alpha", "fe80::10");
        addIpv6("outside", "fd77::30");
        sh("alpha", """
                nft 'add table inet probe; add chain inet probe input { type filter hook input priority -5; }
                  add rule inet probe input udp dport 546 counter'
                """);
        Await.that("a reply from a global address arrives").untilAsserted(() -> {
            sh("outside", """
                    perl -MSocket=:all -e 'socket(S, AF_INET6, SOCK_DGRAM, 0)
                      && bind(S, pack_sockaddr_in6(547, inet_pton(AF_INET6, "fd77::30")))
                      && send(S, "reply", 0, pack_sockaddr_in6(546, inet_pton(AF_INET6, "fe80::10"), shift)) or die $!' \\
                      "$(cat /sys/class/net/eth0/ifindex)"
                    """);
            assertThat(sh("alpha", "nft list table inet probe")).anyMatch(line -> line.matches(".*packets [1-9].*"));
        });

        List<String> engine = sh("alpha", "echo '# earlier' >> /etc/skep/firewall/control; pidof dockerd");
        assertThat(skep.succeed("apply", "-auto-approve")).contains("outdated");
        skep.succeed("plan", "-detailed-exitcode");
        assertThat(sh("alpha", "pidof dockerd")).isEqualTo(engine);
        assertThat(probe("outside", "10.229.78.2", 8080)).containsExactly("8080 open");
    }

    private void assertClosedToOutside() throws InterruptedException {
        assertThat(probe("outside", ALPHA, 22, 80, 2376, 2377, 7946, 8081, 8082, 8111))
                .hasSize(8)
                .allMatch(line -> line.endsWith("dropped"));
        assertThat(probe("outside", ALPHA, 8080)).containsExactly("8080 open");
        assertThat(probe("outside", ALPHA, 8105)).containsAnyOf("8105 open", "8105 refused");
    }

    private void assertContainersAreReachedOnlyThroughPublishedPorts() throws InterruptedException {
        String container = sh(
                        "alpha", "iptables-save -t nat | sed -n 's/.*--dport 8082 .*destination \\(.*\\):82/\\1/p'")
                .getFirst();
        sh("outside", "ip route add " + container + " via " + ALPHA);
        assertThat(probe("outside", container, 82)).containsExactly("82 dropped");
    }

    private void assertContainersReachTheOverlayAndTheOutside() throws Exception {
        lab.awaitReplicas("alpha", "web", "2/2");
        String remote = sh(
                        "beta",
                        "docker inspect -f '{{.NetworkSettings.Networks.inside.IPAddress}}' $(docker ps -qf name=web)")
                .getFirst();
        String inTask = "docker exec $(docker ps -qf name=web) busybox ";
        // A node learns a remote task's address by gossip, some time after the task runs.
        Await.that("a task answers across the overlay")
                .untilAsserted(() -> assertThat(sh("alpha", inTask + "ping -c 1 -w 2 " + remote + " || true"))
                        .anyMatch(line -> line.contains("bytes from")));
        assertThat(sh("alpha", inTask + "sh -c 'sleep 2 | timeout 5 nc 10.229.77.30 22 || true'"))
                .anyMatch(line -> line.startsWith("SSH-2.0"));
    }

    private void awaitService() throws Exception {
        Await.that("the service answers")
                .until(() -> probe("outside", ALPHA, 8080), ports -> ports.contains("8080 open"));
        // Without IPVS the engine sets up no routing mesh, so add the address translation that it would.
        sh("alpha", """
                set -e
                sandbox=$(docker network inspect docker_gwbridge -f '{{(index .Containers "ingress-sbox").IPv4Address}}')
                for port in 8105 8111; do
                  iptables -t nat -I PREROUTING -m addrtype --dst-type LOCAL -p tcp --dport $port -j DNAT --to "${sandbox%/*}:$port"
                  iptables -I FORWARD -p tcp --dport $port -j ACCEPT
                  iptables -I FORWARD -p tcp --sport $port -j ACCEPT
                done
                """);
    }

    private void addIpv6(String host, String address) throws InterruptedException {
        sh(host, "sysctl -q net.ipv6.conf.eth0.disable_ipv6=0 && ip addr add " + address + "/64 dev eth0 nodad");
    }

    /** Returns a line such as {@code 80 open}, {@code 80 refused} or {@code 80 dropped} for each TCP port. */
    private List<String> probe(String from, String address, int... ports) throws InterruptedException {
        StringBuilder script = new StringBuilder("{ ");
        for (int port : ports) {
            script.append("""
                    (said=$(timeout 4 bash -c ': <> /dev/tcp/%1$s/%2$d' 2>&1)
                    case $?$said in 0) echo %2$d open ;; 124) echo %2$d dropped ;; *refused*) echo %2$d refused ;; *) exit 1 ;; esac) &
                    """.formatted(address, port));
        }
        List<String> results = sh(from, script + "wait; } | sort -n");
        assertThat(results).as("results of probing %s from %s", address, from).hasSize(ports.length);
        return results;
    }

    /** Sends datagrams to alpha, where a chain behind the firewall counts them. */
    private List<String> datagramsThatPass(String from) throws InterruptedException {
        sh("alpha", """
                nft -f - << END
                table inet probe
                delete table inet probe
                table inet probe {
                  chain input {
                    type filter hook input priority -5;
                    ip saddr != %s return
                    meta l4proto 50 counter comment "esp"
                    udp dport 7946 counter comment "gossip"
                    udp dport 7500 counter comment "range"
                    udp dport 4789 counter comment "vxlan"
                  }
                }
                END
                """.formatted(lab.address(from)));
        sh(from, """
                perl -MSocket -e 'socket(S, AF_INET, SOCK_RAW, 50) && send(S, "x" x 32, 0, sockaddr_in(0, inet_aton("%1$s"))) or die $!'
                for port in 4789 7946 7500; do bash -c "echo probe > /dev/udp/%1$s/$port"; done
                """.formatted(ALPHA));
        return sh("alpha", "nft list table inet probe | sed -n 's/.*packets [1-9].*comment \"\\(.*\\)\"/\\1/p'");
    }

    private List<String> sh(String host, String script) throws InterruptedException {
        return lab.exec(host, "sh", "-c", script);
    }
}
