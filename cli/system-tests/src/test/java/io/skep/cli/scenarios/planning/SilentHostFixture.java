package io.skep.cli.scenarios.planning;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The managers a, b and c with the service "web", of which c stops answering. */
abstract class SilentHostFixture extends FleetFixture {

    private static final String TOPOLOGY = manager("a") + manager("b") + manager("c") + """
            service "web" {
              image         = "web:1"
              resolve_image = "never"
              # web
            }
            """;

    static String manager(String name) {
        return """
                host "%s" {
                  driver "simulated" {}
                  engine {} # engine %s
                  swarm { role = "manager" } # node %s
                  # more
                }
                """.formatted(name, name, name);
    }

    /** Writes the topology with further blocks. */
    void declare(String blocks) throws IOException {
        writeTopology(TOPOLOGY + blocks);
    }

    /** Applies the topology, and then takes c down. */
    void applyAndSilence() {
        apply(0);
        world.takeDown("c");
    }

    void editEngineOfC() throws IOException {
        edit("engine {} # engine c", "engine { log_driver = \"local\" }");
    }

    String apply(int exitCode, String... options) {
        return output(
                exitCode,
                Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Returns the document of a plan, which is saved as {@code next.plan}. */
    JsonNode plan(String... options) {
        succeed(Stream.concat(Stream.of("plan", "-out=next.plan"), Stream.of(options))
                .toArray(String[]::new));
        return JsonMapper.shared().readTree(succeed("show", "-json", "next.plan"));
    }

    List<String> deferred() {
        return plan().path("deferred_changes").findValuesAsString("address");
    }

    void assertCatchesUp() {
        world.bringBack("c");
        apply(0);
        assertNoChanges();
    }
}
