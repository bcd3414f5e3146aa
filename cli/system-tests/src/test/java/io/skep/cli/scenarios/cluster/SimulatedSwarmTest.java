package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.cli.simulation.SimulatorDifference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what users are told about the simulated swarm, and what it costs. */
class SimulatedSwarmTest {
    private static final List<String> DIFFERENCES = Stream.of(SimulatorDifference.values())
            .map(SimulatorDifference::description)
            .toList();

    @TempDir
    private Path directory;

    @Test
    void the_page_lists_exactly_the_known_differences() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("skep.home"), "docs/drivers/simulated.md"));
        String section = page.split("## Differences from a real swarm", 2)[1].split("\n## ", 2)[0];

        assertThat(section.lines().filter(line -> line.startsWith("- ")).map(line -> line.substring(2)))
                .containsExactlyElementsOf(DIFFERENCES);
    }

    @Test
    void a_rehearsal_reports_the_known_differences() throws IOException {
        Fleet fleet = new Fleet(directory, "service \"web\" { image = \"web:1\" }");
        fleet.edit("web:1", "web:2");

        assertThat(fleet.runSuccessfully("rehearse")).contains(DIFFERENCES);
        assertThat(fleet.runSuccessfully("rehearse", "-json")).contains(DIFFERENCES);
    }

    @Test
    void its_work_grows_no_faster_than_the_number_of_services() throws IOException {
        assertThat(workFor(40)).isLessThan(5 * workFor(10));
    }

    /** Creates, updates and removes services. Their reservations make each placement depend on all other tasks. */
    private long workFor(int services) throws IOException {
        Fleet fleet = new Fleet(Files.createDirectory(directory.resolve("of" + services)), """
                service "web" {
                  count    = %d
                  image    = "web:1"
                  replicas = 5
                  resources {
                    reservations { cpus = 0.01 }
                  }
                }
                """.formatted(services));
        fleet.edit("web:1", "web:2");
        fleet.runSuccessfully("apply", "-auto-approve");
        fleet.edit("count    = " + services, "count = 0");
        fleet.runSuccessfully("apply", "-auto-approve");
        return fleet.swarm().work();
    }
}
