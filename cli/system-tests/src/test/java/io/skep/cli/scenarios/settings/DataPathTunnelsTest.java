package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.provision.wireguard.SimulatedTunnels;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when a swarm gets the tunnels for its overlays. {@code PublicServersTest} captures their packets. */
@Tag("long")
class DataPathTunnelsTest extends FleetFixture {

    private static final String TUNNEL = "wireguard.skep-swarm";
    private static final String CLEAR = "the ingress network is not encrypted";
    private static final String OFF = "encrypt_data_path = false";

    private static final String TOPOLOGY = """
            host "node" {
              for_each = { a = 1, b = 2 }
              driver "simulated" {}
              engine { version = "29.0" }
              swarm {
                role           = each.key == "a" ? "manager" : "worker"
                data_path_addr = "203.0.113.${each.value}"
              }
            }
            swarm {
              # setting
            }
            network "back" {}
            service "web" {
              image         = "web:1"
              resolve_image = "never"
              networks      = [network.back]
            }
            """;

    @BeforeEach
    void declare() throws IOException {
        writeTopology(TOPOLOGY);
    }

    @Test
    void a_new_swarm_encrypts_its_traffic_before_a_node_joins() {
        assertThat(converge())
                .containsSubsequence(
                        "Wait for the tunnels of b: done",
                        "Encrypt the overlay traffic of b: done",
                        "Join b",
                        "Create service web");

        assertTunnels("a", "b");
        assertThat(file("a", "peers")).contains(",203.0.113.2,203.0.113.2:2377");
        assertThat(succeed("status")).doesNotContain(CLEAR);
        succeed("destroy", "-auto-approve");
    }

    @Test
    void private_addresses_get_tunnels_only_on_request() throws IOException {
        edit("data_path_addr = \"203.0.113.${each.value}\"", "");
        assertThat(converge()).doesNotContain(TUNNEL);
        assertThat(succeed("status")).doesNotContain(CLEAR);

        edit("# setting", "encrypt_data_path = true");
        converge();
        assertTunnels("a", "b");
    }

    @Test
    void a_single_node_gets_its_tunnel_with_the_second_and_keeps_running() throws IOException {
        edit(", b = 2", "");
        assertThat(converge()).doesNotContain(TUNNEL);
        assertThat(succeed("status")).doesNotContain(CLEAR);

        edit("a = 1", "a = 1, b = 2");
        assertThat(converge())
                .contains("0 to change, 0 to destroy")
                .containsSubsequence("Encrypt the overlay traffic of a: done", "Join b");
        assertTunnels("a", "b");
    }

    @Test
    void a_running_swarm_takes_releases_and_repairs_while_status_gives_the_edit() throws IOException {
        runInClear();
        edit("web:1", "web:2");
        assertThat(converge("-replace=host.node[\"b\"]")).doesNotContain(TUNNEL);
        assertThat(succeed("status")).containsIgnoringWhitespaces("network.back, " + CLEAR, "encrypt_data_path = true");

        edit("# setting", "encrypt_data_path = true");
        assertThat(converge()).contains("2 to add, 0 to change, 0 to destroy");
        assertTunnels("a", "b");
        assertThat(succeed("status")).doesNotContain(CLEAR);
    }

    @Test
    void a_new_overlay_of_a_running_swarm_waits_for_the_tunnels() throws IOException {
        runInClear();
        edit("network \"back\" {}", "network \"back\" {}\nnetwork \"new\" {}");

        assertThat(converge())
                .contains("3 to add, 0 to change, 0 to destroy")
                .containsSubsequence("Encrypt the overlay traffic of a: done", "Create network new")
                .containsSubsequence("Encrypt the overlay traffic of b: done", "Create network new");
    }

    @Test
    void a_targeted_release_with_a_new_overlay_brings_the_tunnels_too() throws IOException {
        runInClear();
        edit("network \"back\" {}", "network \"back\" {}\nnetwork \"new\" {}");
        edit("[network.back]", "[network.new]");

        converge("-target=service.web");

        assertTunnels("a", "b");
    }

    @Test
    void a_node_does_not_join_until_encrypted_traffic_passes() throws IOException {
        edit(", b = 2", "");
        converge();
        world.write("a", SimulatedTunnels.BLOCKED, "");
        edit("a = 1", "a = 1, b = 2");

        assertThat(output(6, "apply", "-auto-approve"))
                .containsIgnoringWhitespaces("Encrypted traffic does not pass", "Allow 2377/udp", OFF)
                .doesNotContain("Join b as worker: done");
        assertThat(file("a", "routed")).isEmpty();

        edit("# setting", OFF);
        assertThat(converge()).contains("Join b as worker: done");
    }

    @Test
    void an_address_that_turns_out_to_be_public_keeps_its_node_out_until_the_next_apply() throws IOException {
        edit("\"203.0.113.${each.value}\"", "host.seed.id == \"\" ? \"\" : \"203.0.113.${each.value}\"");
        edit("swarm {\n  # setting", "host \"seed\" {\n driver \"simulated\" {}\n}\nswarm {\n  # setting");

        assertThat(output(6, "apply", "-auto-approve"))
                .containsIgnoringWhitespaces("has got the public address")
                .doesNotContain("Join b as worker: done");

        converge();
        assertTunnels("a", "b");
    }

    @Test
    void the_tunnels_carry_the_port_of_the_running_swarm() throws IOException {
        edit("# setting", OFF + "\n data_path_port = 7789");
        converge();
        edit(
                OFF + "\n data_path_port = 7789",
                "encrypt_data_path = true\n lifecycle { ignore_changes = [data_path_port] }");

        converge();

        assertThat(file("a", "settings")).endsWith(" 7789");
    }

    @Test
    void managers_behind_firewalls_are_replaced_in_turn_and_each_joins_after_its_tunnels() throws IOException {
        edit("data_path_addr = \"203.0.113.${each.value}\"", "");
        edit("each.key == \"a\" ? \"manager\" : \"worker\"", "\"manager\"");
        edit("b = 2 }", "b = 2, c = 3 }\n firewall {}");
        edit("# setting", "encrypt_data_path = true");
        converge();

        String output = converge("-replace=host.node");

        for (String host : List.of("a", "b", "c")) {
            assertThat(output).containsSubsequence("Encrypt the overlay traffic of " + host + ": done", "Join " + host);
        }
        assertTunnels("a", "b", "c");
    }

    @Test
    void status_names_a_node_that_has_no_tunnel_because_it_is_not_in_the_topology() throws IOException {
        write("other.hcl", "host \"x\" {\n driver \"simulated\" {}\n engine {}\n swarm { role = \"worker\" }\n}\n");
        converge();
        write("other.hcl", "removed {\n from = host.x\n lifecycle { destroy = false }\n}\n");
        converge();

        assertThat(succeed("status")).containsIgnoringWhitespaces("overlay traffic of x is not encrypted");
    }

    @Test
    void the_topology_can_take_the_tunnels_away() throws IOException {
        converge();
        edit("# setting", OFF);

        assertThat(converge()).contains("0 to add, 0 to change, 2 to destroy");
        assertThat(file("a", "key")).isEmpty();
        assertThat(succeed("status")).doesNotContain(CLEAR);
    }

    @Test
    void a_rolling_upgrade_crosses_the_versions_that_split_encrypted_networks() throws IOException {
        converge();
        edit("29.0", "28.5");

        assertThat(converge()).contains("Drain b").doesNotContain("encrypted-network-split", TUNNEL);
    }

    @Test
    void hosts_come_and_go_and_a_new_key_leaves_the_node_alone() throws IOException {
        converge();
        edit("b = 2", "b = 2, c = 3");
        converge();
        converge("-replace=host.node[\"b\"]");
        assertTunnels("a", "b", "c");

        assertThat(converge("-replace=" + TUNNEL + "[\"c\"]")).doesNotContain("Drain");
        edit("b = 2, ", "");
        assertThat(converge()).containsSubsequence("leave the swarm", "Remove b from the peers");
        assertTunnels("a", "c");
    }

    @Test
    void a_silent_host_blocks_neither_a_release_nor_a_new_host() throws IOException {
        converge();
        world.takeDown("b");
        edit("web:1", "web:2");
        succeed("apply", "-auto-approve");
        edit("b = 2", "b = 2, c = 3");
        assertThat(output(6, "apply", "-auto-approve")).contains("Join c as worker: done");

        world.bringBack("b");
        converge();
        assertTunnels("a", "b", "c");
    }

    @Test
    void a_host_that_gets_another_address_keeps_its_tunnels() throws IOException {
        edit("data_path_addr = \"203.0.113.${each.value}\"", "");
        edit("# setting", "encrypt_data_path = true");
        converge();

        String before = file("a", "peers");
        world.move("b");
        converge();

        assertThat(file("a", "peers"))
                .isNotEqualTo(before)
                .contains("," + file("b", "settings").split(" ", 2)[0] + ",");
    }

    /** Leaves a swarm as an earlier release did: with public addresses, and without tunnels or a word about them. */
    private void runInClear() throws IOException {
        edit("# setting", OFF);
        converge();
        edit(OFF, "# setting");
        assertThat(succeed("plan")).contains("No changes");
    }

    private String converge(String... options) {
        String output = succeed(Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(options))
                .toArray(String[]::new));
        assertNoChanges();
        return output;
    }

    private void assertTunnels(String... hosts) {
        for (String host : hosts) {
            assertThat(file(host, "routed")).isNotEmpty();
            assertThat(file(host, "peers").lines().map(peer -> peer.substring(0, peer.indexOf(','))))
                    .containsExactlyInAnyOrderElementsOf(Stream.of(hosts)
                            .filter(other -> !other.equals(host))
                            .map(other -> file(other, "key"))
                            .toList());
        }
    }

    private String file(String host, String name) {
        return world.file(host, "/etc/wireguard/skep-skep-swarm/" + name).orElse("");
    }
}
