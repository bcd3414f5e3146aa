package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a swarm would refuse of services in the middle of an apply is told before it, or avoided by the order. */
class ServiceSlipsTest {

    private static final String FLEET = """
            host "alpha" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            network "front" {}
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image = "Web:1"                                     | 1 | is no name of an image
            image = "web: 1"                                    | 1 | is no name of an image
            image = "web:"                                      | 1 | is no name of an image
            image = "web"  constraints = ["node.role = worker"] | 1 | has neither == nor !=
            image = "web"  networks = ["frnt"]                  | 0 | Did you mean "front"?
            """)
    void a_slip_is_told_with_its_place(String body, int exit, String told) throws IOException {
        assertThat(typed(exit, "service \"a\" { " + body + " }", "plan"))
                .contains(told)
                .containsPattern("main.hcl(:| line )7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"web", "a/b__c/d--e.f:V1_x", "Registry.Shop:5000/web", "[fd00::1]:5000/web:1", "web:1@sha256:0a"
            })
    void names_of_images_have_many_forms(String image) throws IOException {
        typed(0, "service \"a\" { image = \"" + image + "\" }", "validate");
    }

    @Test
    void a_port_of_the_mesh_is_one_services() throws IOException {
        assertThat(typed(1, publishing("a", "80") + publishing("b", "80  mode = \"host\""), "validate"))
                .contains("service.a (main.hcl:7:1) and service.b", "both publish 80/tcp");
        typed(0, publishing("a", "80") + publishing("b", "80  protocol = \"udp\""), "validate");
        typed(0, publishing("a", "80  mode = \"host\"") + publishing("b", "80  mode = \"host\""), "validate");
    }

    @Test
    void a_port_is_given_up_before_it_is_taken_and_two_cannot_be_swapped() throws IOException {
        typed(0, publishing("y", "80") + publishing("z", "81"), "apply", "-auto-approve");

        assertThat(typed(8, publishing("y", "81") + publishing("z", "80"), "plan"))
                .contains("A port is not free in time");
        assertThat(typed(0, publishing("a", "80") + publishing("y", "81"), "apply", "-auto-approve"))
                .containsSubsequence("Remove service z: done", "Update service y: done", "Create service a: done");
    }

    @Test
    void a_service_that_is_left_out_of_a_plan_keeps_its_port() throws IOException {
        typed(0, publishing("a", "80"), "apply", "-auto-approve");
        String moved = publishing("a", "81") + publishing("b", "80");

        assertThat(typed(8, moved, "plan", "-target=service.b")).contains("both publish 80/tcp");
        typed(0, moved, "plan", "-target=service.a");
    }

    @Test
    void the_routing_mesh_has_its_addresses_counted_too() throws IOException {
        String many = publishing("a", "80").replace("image", "replicas = 400\n  image");
        String mesh = "network \"mesh\" { ingress = true  subnet = \"10.200.0.0/%d\" }\n";

        assertThat(typed(0, many, "plan")).contains("The routing mesh takes 403 addresses");
        assertThat(typed(8, many + mesh.formatted(24), "plan")).contains("network.mesh", "takes 403 addresses");
        assertThat(typed(0, many + mesh.formatted(22), "plan")).doesNotContain("addresses, and");
    }

    @Test
    void a_plan_that_drains_tells_whose_volume_stays_behind() throws IOException {
        String all = """
                host "bravo" {
                  driver "simulated" {}
                  engine { options = { mtu = 1400 } }
                  swarm { role = "worker" }
                }
                service "db" {
                  image = "db:1"
                  mount { source = "data"  target = "/data" }
                }
                service "tied" {
                  image       = "db:1"
                  constraints = ["node.hostname==alpha"]
                  mount { source = "data"  target = "/data" }
                }
                """;
        assertThat(typed(0, all, "apply", "-auto-approve")).doesNotContain("stays behind");

        assertThat(typed(0, all.replace("1400", "1300"), "plan"))
                .containsOnlyOnce("A volume stays behind")
                .contains("service.db (main.hcl:12:1) uses the local volume \"data\"");
    }

    private static String publishing(String service, String port) {
        return "service \"%s\" {\n  image = \"web:1\"\n  port { target = 80  published = %s }\n}\n"
                .formatted(service, port);
    }

    private String typed(int exit, String services, String... words) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), FLEET + services);
        Left left = new SimulatedSkep(directory, new FakePace()).type(words);
        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(exit);
        return (left.out() + left.err()).replaceAll("\\s+", " ");
    }
}
