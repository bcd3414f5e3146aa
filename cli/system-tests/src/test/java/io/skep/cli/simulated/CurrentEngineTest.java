package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests services against what Docker Engine 29 does differently. */
class CurrentEngineTest {

    private static final String WEB = """
            config "page" { value = "hello" }
            service "web" {
              image  = "web:1"
              labels = { team = "blue" }
              dns { servers = ["2001:DB8:0::1", "10.0.0.2"] }
              resources {
                limits { memory = "64m" }
              }
              port {
                target    = 80
                published = 8080
              }
              config {
                source = config.page
                target = "/page"
              }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void an_update_keeps_the_fields_that_skep_does_not_know() throws IOException {
        Fleet fleet = new Fleet(directory, WEB);
        List<String> unknown = List.of(
                "/TaskTemplate/Resources/SwapBytes",
                "/TaskTemplate/Resources/MemorySwappiness",
                "/TaskTemplate/ContainerSpec/Configs/0/File/Future",
                "/EndpointSpec/Ports/0/Future");
        fleet.swarm().byHand("services", "web", service -> {
            for (String pointer : unknown) {
                int last = pointer.lastIndexOf('/');
                ((ObjectNode) service.at("/Spec" + pointer.substring(0, last))).put(pointer.substring(last + 1), 10);
            }
        });

        fleet.edit("blue", "green");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(spec(fleet).at("/Labels/team").asString()).isEqualTo("green");
        assertThat(unknown).allMatch(pointer -> spec(fleet).at(pointer).asInt(0) == 10);
    }

    @Test
    void name_servers_are_compared_as_addresses() throws IOException {
        Fleet fleet = new Fleet(directory, WEB);
        assertThat(spec(fleet)
                        .at("/TaskTemplate/ContainerSpec/DNSConfig/Nameservers/0")
                        .asString())
                .isEqualTo("2001:db8::1");
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        fleet.edit("DB8:0::1", "DB8:0::2");
        fleet.runExpecting(2, "plan", "-detailed-exitcode");
    }

    private static JsonNode spec(Fleet fleet) {
        return fleet.swarm().objects("services").getFirst().path("Spec");
    }
}
