package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A saved plan survives another tool's change of an ignored field, unless applying it would undo that change. */
class UnwatchedFieldsTest {
    private static final String SERVICES = """
            service "web" {
              image    = "web:1"
              replicas = 2
              lifecycle { ignore_changes = [replicas, labels["scaled"]] }
            }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"-refresh=true", "-refresh=false"})
    void a_release_keeps_the_replicas_that_were_set_after_its_plan(String refresh) throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);
        fleet.edit("web:1", "web:2");
        fleet.runSuccessfully("plan", refresh, "-out=next.plan");
        scale(fleet);

        fleet.runSuccessfully("apply", "next.plan");

        assertThat(service(fleet).at("/Spec/Mode/Replicated/Replicas").asInt()).isEqualTo(4);
        assertThat(service(fleet).toString()).contains("web:2");
    }

    @Test
    void only_the_ignored_key_of_a_map_may_change() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);
        fleet.edit("swarm {}", "swarm {}\nnetwork \"front\" {}");
        fleet.runSuccessfully("plan", "-out=next.plan");
        fleet.swarm()
                .byHand(
                        "services",
                        service(fleet).path("ID").asString(),
                        found -> found.withObject("/Spec/Labels").put("scaled", "yes"));
        fleet.runSuccessfully("apply", "next.plan");

        fleet.edit("front", "back");
        fleet.runSuccessfully("plan", "-out=next.plan");
        fleet.swarm()
                .byHand(
                        "services",
                        service(fleet).path("ID").asString(),
                        found -> found.withObject("/Spec/TaskTemplate/ContainerSpec")
                                .put("Image", "web:9"));
        assertThat(fleet.run("apply", "next.plan").err()).contains("stale");
    }

    @Test
    void a_replacement_is_stale_because_it_would_restore_the_old_value() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);
        fleet.runSuccessfully("plan", "-replace=service.web", "-out=next.plan");
        scale(fleet);

        assertThat(fleet.run("apply", "next.plan").err()).contains("stale");
    }

    private static void scale(Fleet fleet) {
        fleet.swarm()
                .byHand(
                        "services",
                        service(fleet).path("ID").asString(),
                        found -> found.withObject("/Spec/Mode/Replicated").put("Replicas", 4));
    }

    private static JsonNode service(Fleet fleet) {
        return fleet.swarm().objects("services").getFirst();
    }
}
