package io.skep.cli.idle;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.plan.PlanFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@link IdleSkep} writes the same journal and plan as skep. Otherwise the benchmark would not measure the
 * bookkeeping of a real fleet.
 */
class IdleSkepTest {
    private static final String FLEET = """
        host "manager" {
          count = 3
          driver "simulated" {}
          engine {}
          swarm { role = "manager" }
        }

        host "worker" {
          count = 2
          driver "simulated" {}
          engine {}
          swarm { role = "worker" }
        }

        swarm {}
        """;

    @Test
    void idle_steps_write_the_same_journal_entries_in_the_same_order_and_no_fewer_bytes(
            @TempDir Path real, @TempDir Path idle) throws IOException {
        String fromReal = applyAndReadJournal(real, Components.real());
        String fromIdle = applyAndReadJournal(idle, IdleSkep.components());

        assertThat(outline(fromIdle)).hasSizeGreaterThan(60).isEqualTo(outline(fromReal));
        assertThat(fromIdle.length()).isGreaterThanOrEqualTo(fromReal.length());
    }

    @Test
    void idle_steps_have_the_same_predecessors_as_real_steps(@TempDir Path real, @TempDir Path idle)
            throws IOException {
        List<String> fromReal = stepOrder(real, Components.real());

        assertThat(fromReal)
                .as("an ordering rule makes managers join one at a time")
                .anyMatch(step -> step.startsWith("node.manager[2]/1") && step.contains("node.manager[1]/2"));
        assertThat(stepOrder(idle, IdleSkep.components())).isEqualTo(fromReal);
    }

    private static String applyAndReadJournal(Path directory, Components components) throws IOException {
        run(directory, components, "apply", "-auto-approve", "-parallelism=1");
        return Files.readString(directory.resolve(".skep/state/journal-1.jsonl"));
    }

    /** Returns each planned step with its predecessors, identified by resource address and step number. */
    private static List<String> stepOrder(Path directory, Components components) throws IOException {
        run(directory, components, "plan", "-out=saved");
        return PlanFile.read(directory.resolve("saved"), components.types(), StateEncryption.NONE).steps().stream()
                .map(step -> (step.id() + " after " + step.predecessors()).replaceAll("-[A-Za-z]+", ""))
                .toList();
    }

    private static void run(Path directory, Components components, String... args) throws IOException {
        Files.writeString(directory.resolve("topology.hcl"), FLEET);
        new CommandRunner(directory, Map.of(), Pace.real(), () -> components).output(0, args);
    }

    /** Returns each journal entry without its checksum. String values other than resource addresses are masked. */
    private static List<String> outline(String journal) {
        return journal.lines()
                .map(line -> line.substring(line.indexOf('{')))
                .map(entry -> entry.replaceAll(":\"(?![a-z]+\\.[a-z]+(\\[\\d+])?\")[^\"]*\"", ":_"))
                .toList();
    }
}
