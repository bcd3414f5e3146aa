package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests network settings on a real engine, including changes while services are attached. */
@Tag("slow")
@Tag("services")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworkChangesTest {

    private static final String INITIAL_SETTINGS = "mtu = 1400\n  internal = true";
    private static final String CHANGED_SETTINGS = """
            attachable   = true
              ipam_options = { team = "blue" }
              labels       = { team = "blue" }
              pool {
                subnet   = "10.71.0.0/24"
                gateway  = "10.71.0.9"
                ip_range = "10.71.0.128/25"
              }
              pool { subnet = "10.72.0.0/24" }""";

    private static final String TOPOLOGY = """
            skep {
              name = "networks"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "one" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            network "front" {
              %s
            }

            service "db" {
              image             = "web:1"
              args              = ["sleep", "100000"]
              networks          = [network.front]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              update { order = "start-first" }
            }

            service "web" {
              image             = "web:1"
              args              = ["sleep", "100000"]
              replicas          = 2
              networks          = [network.front]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              update { order = "start-first" }
            }
            """.formatted(INITIAL_SETTINGS);

    private static final String INGRESS = """
            network "mesh" {
              ingress = true
              subnet  = "10.73.0.0/22"
              mtu     = 1300
            }
            """;

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "networks", root);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void creates_a_network_with_the_configured_settings() throws Exception {
        example.skep().succeed("apply", "-auto-approve");

        assertThat(inspectNetwork("front", "{{.Internal}} {{index .Options \"com.docker.network.driver.mtu\"}}"))
                .containsExactly("true 1400");
        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();
    }

    @Test
    @Order(2)
    void replaces_a_network_without_failing_tasks_of_attached_services() throws Exception {
        example.edit(INITIAL_SETTINGS, CHANGED_SETTINGS);
        Result plan = example.skep().run("plan");
        assertThat(plan.text())
                .contains("network.front must be replaced")
                .contains("2 services will be updated in place: service.db, service.web");

        example.skep().succeed("apply", "-auto-approve");

        List<String> names =
                example.lab().exec("one", "docker", "network", "ls", "--filter", "name=front", "--format", "{{.Name}}");
        assertThat(names).singleElement().asString().matches("front-[0-9a-f]{8}");
        assertThat(inspectNetwork(
                        names.getFirst(), "{{.Attachable}} {{range .IPAM.Config}}{{.Subnet}} {{.Gateway}} {{end}}"))
                .containsExactly("true 10.71.0.0/24 10.71.0.9 10.72.0.0/24 10.72.0.1 ");
        for (String service : List.of("db", "web")) {
            assertThat(example.lab()
                            .exec(
                                    "one",
                                    "docker",
                                    "service",
                                    "ps",
                                    "--no-trunc",
                                    "--format",
                                    "{{.CurrentState}} {{.Node}} {{.Error}}",
                                    service))
                    .noneMatch(state -> state.startsWith("Failed") || state.startsWith("Rejected"));
        }
        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();
    }

    @Test
    @Order(3)
    void replaces_the_ingress_network_and_restores_the_default() throws Exception {
        example.edit("service \"db\" {", INGRESS + "\nservice \"db\" {");
        example.skep().succeed("apply", "-auto-approve");

        assertThat(inspectNetwork("mesh", "{{.Ingress}} {{(index .IPAM.Config 0).Subnet}}"))
                .containsExactly("true 10.73.0.0/22");
        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();

        example.edit(INGRESS + "\n", "");
        example.skep().succeed("apply", "-auto-approve");
        assertThat(inspectNetwork("ingress", "{{.Ingress}}")).containsExactly("true");
        assertThat(example.skep().run("plan", "-detailed-exitcode").exitCode()).isZero();
    }

    @Test
    @Order(4)
    void destroy_leaves_nothing() throws Exception {
        example.skep().succeed("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.lab().networks()).isEmpty();
    }

    private List<String> inspectNetwork(String network, String format) throws InterruptedException {
        return example.lab().exec("one", "docker", "network", "inspect", "--format", format, network);
    }
}
