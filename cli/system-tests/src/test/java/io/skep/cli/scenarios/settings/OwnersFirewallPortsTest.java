package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.firewall.owner.OwnersFirewall;
import io.skep.provision.warning.SettingWarnings;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no published port bypasses a firewall that skep does not manage. */
class OwnersFirewallPortsTest extends FleetFixture {

    private static final String ONLY_SSH_AND_HTTP = """
            *filter
            :INPUT DROP [0:0]
            -A INPUT -j ufw-before-input
            -A ufw-before-input -p tcp -m multiport --dports 22,80 -j ACCEPT
            """;

    private static final String HOSTS = """
            host "m1" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w1" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
              # firewall
            }
            """;

    private static final String LABEL = SettingWarnings.PORT_BYPASSES_FIREWALL.label();

    /** A host that gets the firewall as soon as skep has connected to it, as if its image had one. */
    private volatile String newHost = "";

    @Override
    public Fate fate() {
        return beforeEachCall((host, _) -> {
            if (host.equals(newHost) && world.has(host)) {
                enableFirewall(host);
            }
        });
    }

    @BeforeEach
    void start() throws IOException {
        writeTopology(HOSTS);
        succeed("apply", "-auto-approve");
    }

    private void enableFirewall(String host) {
        world.write(host, OwnersFirewall.SIMULATED, ONLY_SSH_AND_HTTP);
    }

    private static String service(String port, String more) {
        return "service \"app\" {\n image = \"app:1\"\n port {\n target = 80\n " + port + "\n }\n " + more + "\n}\n";
    }

    private String refused() {
        String output = unwrappedOutput(8, "apply", "-auto-approve");
        ExpectedWarnings.assertRaised(SettingWarnings.PORT_BYPASSES_FIREWALL, output);
        return output;
    }

    private void assertAppliesWithoutWarning() {
        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).doesNotContain(LABEL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "published = 8000",
                "published = 8000\n mode = \"host\"",
                "published = 80\n protocol = \"udp\"",
                "# Docker chooses the port"
            })
    void a_denied_port_is_refused(String port) throws IOException {
        enableFirewall("w1");
        writeTopology(HOSTS + service(port, ""));

        assertThat(refused()).contains("which ufw denies on w1");

        assertThat(swarm().objects("services")).isEmpty();
    }

    @Test
    void a_port_of_a_stack_is_refused() throws IOException {
        enableFirewall("w1");
        write("compose.yaml", "services:\n  app:\n    image: app:1\n    ports: [\"8000:80\"]\n");
        writeTopology(HOSTS + "stack \"shop\" { compose = \"compose.yaml\" }\n");

        assertThat(refused()).contains("`ufw prepend allow 8000/tcp`");
    }

    @Test
    void an_allowed_port_and_a_host_with_a_firewall_block_need_no_consent() throws IOException {
        enableFirewall("w1");
        writeTopology(HOSTS + service("published = 80", ""));
        assertAppliesWithoutWarning();

        writeTopology(HOSTS.replace("# firewall", "firewall {}") + service("published = 8000", ""));
        assertAppliesWithoutWarning();
        assertThat(succeed("status")).doesNotContain("ufw");
    }

    @Test
    void a_port_in_host_mode_concerns_only_the_nodes_that_suit_its_service() throws IOException {
        enableFirewall("w1");
        writeTopology(HOSTS + service("published = 8000\n mode = \"host\"", "constraints = [\"node.role==manager\"]"));
        assertAppliesWithoutWarning();
        assertThat(succeed("status")).doesNotContain("ufw");

        edit("==manager", "==worker");
        refused();
    }

    @Test
    void a_port_that_is_published_already_blocks_nothing_and_status_names_it() throws IOException {
        writeTopology(HOSTS + service("published = 8000", ""));
        succeed("apply", "-auto-approve");
        enableFirewall("w1");

        edit("app:1", "app:2");
        assertAppliesWithoutWarning();
        succeed("apply", "-auto-approve", "-replace=service.app", "-replace=node.w1");

        assertThat(unwrappedOutput(0, "status")).contains("publishes 8000/tcp, which ufw denies on w1");
    }

    @Test
    void a_server_that_would_join_the_routing_mesh_is_refused() throws IOException {
        String server = "host \"w2\" {\n driver \"simulated\" {}\n engine {}\n # role\n}\n";
        writeTopology(HOSTS + server + service("published = 8000", ""));
        succeed("apply", "-auto-approve");
        enableFirewall("w2");

        edit("# role", "swarm { role = \"worker\" }");

        assertThat(refused()).contains("denies on w2");
    }

    @Test
    void a_new_machine_whose_image_denies_the_port_joins_only_with_consent() throws IOException {
        newHost = "w2";
        String hosts = HOSTS + "host \"w2\" {\n driver \"simulated\" {}\n engine {}\n swarm { role = \"worker\" }\n}\n";
        writeTopology(HOSTS + service("published = 8000", ""));
        succeed("apply", "-auto-approve");
        writeTopology(hosts + service("published = 8000", ""));

        assertThat(unwrappedOutput(6, "apply", "-auto-approve")).contains(LABEL, "denies on w2");
        assertThat(swarm().objects("nodes")).hasSize(2);

        newHost = "w3";
        writeTopology(hosts.replace("w2", "w3")
                + service("published = 8000", "accept_warnings = { port-bypasses-firewall = \"public\" }"));
        succeed("apply", "-auto-approve");
        assertThat(swarm().objects("nodes")).hasSize(3);
    }

    @Test
    void with_a_command_that_may_allow_the_port_the_apply_decides() throws IOException {
        enableFirewall("w1");
        writeTopology(HOSTS + "command \"allow\" {\n check = [\"false\"]\n run = [\"true\"]\n}\n"
                + service("published = 8000", ""));

        assertThat(succeed("plan")).doesNotContain(LABEL);
        assertThat(unwrappedOutput(6, "apply", "-auto-approve")).contains(LABEL);

        assertThat(swarm().objects("services")).isEmpty();
    }
}
