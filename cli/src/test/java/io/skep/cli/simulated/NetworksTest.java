package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests changes to networks that services are attached to. */
class NetworksTest {

    private static final String SHOP = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            network "front" {
              SETTINGS
            }
            service "db" {
              image    = "postgres:17"
              networks = [network.front]
            }
            service "web" {
              image      = "nginx:1"
              replicas   = 3
              networks   = [network.front]
              depends_on = [service.db]
            }
            """;

    @TempDir
    private Path directory;

    private SimulatedSkep here = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void directory() {
        here = new SimulatedSkep(directory, new FakePace());
    }

    private void network(String settings) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), SHOP.replace("SETTINGS", settings));
    }

    private Left applied(String settings) throws IOException {
        network(settings);
        Left left = here.type("apply", "-auto-approve");
        assertThat(left.err()).isEmpty();
        assertThat(left.exit()).isZero();
        assertThat(here.type("plan").out()).contains("No changes.");
        return left;
    }

    @Test
    void replaces_a_network_that_is_missing_from_the_state() throws IOException {
        applied("");
        assertThat(here.type("state", "rm", "network.front").exit()).isZero();

        assertThat(applied("mtu = 1400").out()).contains("Remove network front (deposed)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "attachable = true",
                "internal = true",
                "encrypted = true",
                "mtu = 1400",
                "subnet = \"10.9.0.0/24\"",
                "labels = { team = \"blue\" }",
                "options = { x = \"y\" }",
                "ipam_options = { x = \"y\" }",
                "pool {\n subnet = \"10.9.0.0/24\"\n }\n pool {\n subnet = \"10.9.1.0/24\"\n ip_range = \"10.9.1.128/25\"\n }",
                "ipv6 = true\n pool {\n subnet = \"fd00:9::/64\"\n }"
            })
    void sets_and_removes_a_setting_without_removing_services(String setting) throws IOException {
        applied("");

        network(setting);
        assertThat(here.type("plan").out())
                .contains("network.front must be replaced")
                .contains("service.db will be updated in place", "service.web will be updated in place")
                .contains("Plan: 1 to add, 2 to change, 1 to destroy.");
        assertThat(applied(setting).out()).doesNotContain("Remove service");
        assertThat(applied("").out()).doesNotContain("Remove service");
        assertThat(here.type("destroy", "-auto-approve").err()).isEmpty();
    }

    @Test
    void recreates_services_and_warns_when_both_networks_would_use_the_same_subnet() throws IOException {
        applied("subnet = \"10.9.0.0/24\"");

        network("subnet = \"10.9.0.0/24\"\n  attachable = true");
        assertThat(here.type("plan").out())
                .contains("service.web must be replaced")
                .containsIgnoringWhitespaces("both networks would use the")
                .containsIgnoringWhitespaces("These services stop in the meantime: service.db, service.web.");
        assertThat(applied("subnet = \"10.9.0.0/24\"\n  attachable = true").out())
                .contains("Remove service web");
    }

    @Test
    void refuses_a_subnet_that_is_too_small_and_reports_its_location() throws IOException {
        network("subnet = \"10.9.0.0/29\"");

        Left left = here.type("plan");

        assertThat(left.exit()).isEqualTo(8);
        assertThat(left.err())
                .contains("Subnet too small", "network.front (main.hcl:7:1) needs 8 addresses")
                .contains("Use a subnet of /28 or larger");
    }

    @Test
    void maintains_a_config_network_on_each_node_for_the_networks_that_use_it() throws Exception {
        FakePace pace = new FakePace();
        SimulatedWorld context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, Fate.KIND);
        here = new SimulatedSkep(directory, context, pace);
        String lan = """
                skep { name = "shop" }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                host "w" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "worker" }
                }
                config_network "lan" {
                  subnet  = "192.168.7.0/24"
                  options = { parent = "eth1" }
                }
                network "front" {
                  driver      = "macvlan"
                  config_from = config_network.lan.name
                }
                service "web" {
                  image         = "nginx:1"
                  endpoint_mode = "dnsrr"
                  networks      = [network.front]
                }
                """;
        settle(lan);

        new EngineApi("w", context.engine("w")).delete(ApiPath.to("/networks", "local-lan"));
        assertThat(here.type("plan").out()).contains("config_network.lan", "hosts");
        settle(lan);
        assertThat(networkOf(context, "w")).isPresent();

        Left moved = settle(lan.replace("192.168.7.0/24", "192.168.8.0/24"));
        assertThat(moved.out()).contains("config_network.lan", "network.front");
        assertThat(networkOf(context, "m").orElseThrow().toString()).contains("192.168.8.0/24");

        settle(lan.replace("subnet  =", "hosts   = [host.m]\nsubnet  =").replace("192.168.7.0/24", "192.168.8.0/24"));
        assertThat(networkOf(context, "w")).isEmpty();
        assertThat(here.type("destroy", "-auto-approve").exit()).isZero();
    }

    private Left settle(String topology) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), topology);
        Left left = here.type("apply", "-auto-approve");
        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        Left plan = here.type("plan", "-detailed-exitcode");
        assertThat(plan.exit()).as(plan.out() + plan.err()).isZero();
        return left;
    }

    private static Optional<ObjectNode> networkOf(SimulatedWorld context, String host) throws Exception {
        return new EngineApi(host, context.engine(host))
                .find(ApiPath.to("/networks", "lan").with("scope", "local"));
    }
}
