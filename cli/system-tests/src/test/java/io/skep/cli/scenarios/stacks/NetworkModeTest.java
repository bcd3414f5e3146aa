package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.Fleet;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.warning.StackWarnings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that a service gets the {@code network_mode} of its Compose file, or is refused. */
class NetworkModeTest {
    private static final String PENDING = "It was deployed without its \"network_mode: none\"";

    @TempDir
    private Path directory;

    private Fleet deploy(String settings, String keys) throws IOException {
        writeService("box:1", keys);
        return new Fleet(directory, "stack \"shop\" {\ncompose = \"compose.yaml\"\n" + settings + "\n}");
    }

    private void writeService(String image, String keys) throws IOException {
        Files.writeString(
                directory.resolve("compose.yaml"),
                "services: { box: { image: '" + image + "', restart: always, " + keys + " } }");
    }

    private static JsonNode spec(Fleet fleet) {
        return fleet.swarm().objects("services").getFirst().path("Spec");
    }

    private static void assertCutOff(Fleet fleet) {
        List<String> internal = fleet.swarm().objects("networks").stream()
                .filter(network -> network.path("Internal").asBoolean(false))
                .map(network -> network.path("Id").asString(""))
                .toList();
        assertThat(spec(fleet).at("/TaskTemplate/Networks").findValuesAsString("Target"))
                .hasSize(1)
                .isEqualTo(internal);
        assertThat(spec(fleet).at("/EndpointSpec/Ports")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "adapt {}", "adapt { version = 2 }"})
    void none_gets_an_internal_network_and_host_gets_the_hosts(String settings) throws IOException {
        Fleet fleet = deploy(settings, "network_mode: none, ports: ['8080:80']");

        assertCutOff(fleet);
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("Warning");

        writeService("box:1", "network_mode: host, ports: ['8080:80']");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("-> \"host\"")
                .doesNotContain("Warning");
        assertThat(spec(fleet).at("/EndpointSpec/Ports")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"network_mode: bridge", "user: ann"})
    void an_edit_to_none_cuts_a_running_service_off(String keys) throws IOException {
        Fleet fleet = deploy("", keys);
        writeService("box:1", "network_mode: none");

        fleet.runSuccessfully("apply", "-auto-approve");

        assertCutOff(fleet);
    }

    @Test
    void another_mode_is_refused_for_a_running_service_too_until_it_has_that_mode() throws IOException {
        Fleet fleet = deploy("", "user: ann");
        writeService("box:1", "network_mode: 'container:vpn'");
        assertThat(fleet.runExpecting(8, "plan")).contains(StackWarnings.ISOLATION_IGNORED.label());

        fleet.runSuccessfully("apply", "-auto-approve", "-accept=compose-isolation-ignored");
        writeService("box:2", "network_mode: 'container:vpn'");
        fleet.runSuccessfully("apply", "-auto-approve");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_service_of_an_earlier_release_is_cut_off_when_its_tasks_are_replaced_anyway(boolean isRelease)
            throws IOException {
        Fleet fleet = deploy("", "network_mode: bridge, ports: ['8080:80']");
        // An earlier release deployed every mode as this one, and kept no note of it.
        StateCodec codec = new StateCodec(Components.real().types());
        State state = codec.snapshot(fleet.run("state", "pull").out().getBytes(StandardCharsets.UTF_8), "pulled");
        ResourceState box = state.resource(Address.parse("service.shop_box")).orElseThrow();
        Entries spec = box.spec().with(ResourceState.OUTSIDE_VALUES, Value.NOTHING);
        Files.write(
                directory.resolve("earlier.state"),
                codec.snapshot(
                        state.with(ResourceState.settled(box.address(), spec, box.outputs(), box.dependencies()))));
        fleet.runSuccessfully("state", "push", "-force", "earlier.state");
        writeService("box:1", "network_mode: none, ports: ['8080:80'], deploy: { replicas: 2 }");
        JsonNode before = spec(fleet).path("TaskTemplate").deepCopy();

        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(spec(fleet).path("TaskTemplate")).isEqualTo(before);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        assertThat(fleet.runSuccessfully("status")).containsIgnoringWhitespaces(PENDING, "-replace=service.shop_box");

        if (isRelease) {
            writeService("box:2", "network_mode: none, ports: ['8080:80']");
            fleet.runSuccessfully("apply", "-auto-approve");
        } else {
            fleet.runSuccessfully("apply", "-auto-approve", "-replace=service.shop_box");
        }

        assertCutOff(fleet);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        assertThat(fleet.runSuccessfully("status")).doesNotContain("compose-isolation-ignored");
    }
}
