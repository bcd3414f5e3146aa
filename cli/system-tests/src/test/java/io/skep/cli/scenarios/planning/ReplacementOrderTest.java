package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the order of a replacement's steps in the saved plan, which is the order that apply follows. */
class ReplacementOrderTest {

    @TempDir
    private Path directory;

    private Fleet fleet;

    /** The steps that must have completed before each step. IDs have no number: {@code node.m/JoinNode}. */
    private final Map<String, Set<String>> earlier = new HashMap<>();

    @BeforeEach
    void create_three_managers() throws IOException {
        fleet = new Fleet(directory, "service \"web\" { image = \"web:1\" }\n");
        fleet.edit("\"worker\"", "\"manager\"");
        fleet.runSuccessfully("apply", "-auto-approve");
    }

    @Test
    void managers_with_changed_addresses_are_replaced_one_at_a_time() throws IOException {
        fleet.edit("role = \"manager\"", "role = \"manager\"  listen_addr = \"0.0.0.0:4444\"");
        plan();

        assertThat(earlier.get("node.w[0]/DemoteNode")).contains("node.m/ApplyNodeSettings");
        assertThat(earlier.get("node.w[1]/DemoteNode")).contains("node.w[0]/ApplyNodeSettings");
    }

    @Test
    void managers_on_replaced_hosts_are_replaced_one_at_a_time() {
        plan("-replace=host.w[0]", "-replace=host.w[1]");

        assertThat(earlier.get("host.w[0]/DestroyHost")).contains("node.w[0]/RemoveNode");
        assertThat(earlier.get("host.w[0]/CreateHost")).contains("host.w[0]/DestroyHost");
        assertThat(earlier.get("node.w[1]/DemoteNode")).contains("node.w[0]/ApplyNodeSettings");
    }

    @Test
    void a_replaced_service_is_removed_before_a_replaced_node_and_created_after_it() {
        plan("-replace=service.web", "-replace=node.w[0]");

        assertThat(earlier.get("node.w[0]/DemoteNode")).contains("service.web/RemoveService");
        assertThat(earlier.get("service.web/CreateService")).contains("node.w[0]/ApplyNodeSettings");
    }

    private void plan(String... options) {
        fleet.runSuccessfully(Stream.concat(Stream.of("plan", "-out=next.plan"), Stream.of(options))
                .toArray(String[]::new));
        for (JsonNode step :
                JsonMapper.shared().readTree(directory.resolve("next.plan")).at("/plan/steps")) {
            Set<String> all = new HashSet<>();
            for (JsonNode predecessor : step.path("after")) {
                all.add(name(predecessor));
                all.addAll(earlier.get(name(predecessor)));
            }
            earlier.put(name(step.path("id")), all);
        }
    }

    private static String name(JsonNode id) {
        return id.asString().replaceFirst("/\\d+-", "/");
    }
}
