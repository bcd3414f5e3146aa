package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real host keeps its routes when it gets an engine and a swarm, and doctor reads its containers' name servers. */
@Tag("slow")
@Tag("hosts")
class HostNetworksTest {
    private static final String TOPOLOGY = """
            skep { name = "routed" }
            host "a" {
              driver "lab" { system = "debian:bookworm" }
              # engine
              # swarm
            }
            """;

    private static final String ROUTER = """
            ip link add tocorp type veth peer name corp
            ip address add 10.213.9.1/30 dev tocorp
            ip link set tocorp up
            ip link set corp up
            """;

    /** The containers send no query, because they only sleep. */
    private static final String CONTAINERS = """
            tar -chf - /bin/sleep $(ldd /bin/sleep | grep -o '/[^ ]*') | docker import - nap
            echo nameserver 192.0.2.1 > /etc/resolv.conf
            docker network create own
            docker run -d --name forwarded --network own nap /bin/sleep 600
            docker run -d --name plain nap /bin/sleep 600
            docker run -d --name chosen --dns 192.0.2.9 nap /bin/sleep 600
            echo nameserver 192.0.2.2 > /etc/resolv.conf
            docker run -d --name recent --network own nap /bin/sleep 600
            """;

    private Example example;

    @BeforeEach
    void writeTopology(@TempDir Path root) throws Exception {
        example = Example.fromText(TOPOLOGY, "routed", root);
    }

    @AfterEach
    void removeLab() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    void no_bridge_takes_a_routed_range_and_doctor_names_outdated_name_servers() throws Exception {
        apply();
        shell(ROUTER + "ip route add 172.17.5.0/24 via 10.213.9.2");
        example.edit("# engine", "engine {}");
        assertThat(apply()).contains("default-address-pools is set to");
        assertThat(shell("ip route")).doesNotContain("172.17.0.0/16");

        String leftOver = shell("""
                docker swarm init --advertise-addr eth0 > /dev/null
                timeout 60 sh -c 'until ip route | grep -q docker_gwbridge; do sleep 1; done'
                docker swarm leave --force > /dev/null
                ip route | grep docker_gwbridge | cut -d ' ' -f 1
                """);
        shell("ip route add " + leftOver + " via 10.213.9.2 metric 100");
        example.edit("# swarm", "swarm { role = \"manager\" }");
        assertThat(apply()).contains("It replaces the unused one");
        assertThat(shell("ip route show " + leftOver)).contains("tocorp").doesNotContain("docker_gwbridge");
        example.skep().succeed("plan", "-detailed-exitcode");

        shell("ip route del " + leftOver + "\n" + CONTAINERS);
        assertThat(doctor())
                .contains("are 192.0.2.2, but these containers still ask 192.0.2.1: forwarded, plain.")
                .doesNotContain("8.8.8.8", "overlaps");
        shell("docker restart -t 0 forwarded plain");
        assertThat(doctor()).doesNotContain("still ask");
        shell("echo nameserver 127.0.0.1 > /etc/resolv.conf");
        assertThat(doctor()).contains("8.8.8.8");
    }

    private String apply() throws InterruptedException {
        return example.skep().succeed("apply", "-auto-approve").replaceAll("\\s+", " ");
    }

    private String doctor() throws InterruptedException {
        return example.skep().run("doctor").text().replaceAll("\\s+", " ");
    }

    private String shell(String script) throws InterruptedException {
        return String.join("\n", example.lab().exec("a", "sh", "-ec", script)).strip();
    }
}
