package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.fake.FakePace;
import io.skep.plans.schema.Schema;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code skep orphans}: hosts whose state is lost are found by their marks, and taken down when that is asked for. */
class OrphansTest {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "web" {
              for_each = toset(["delta", "echo"])
              name     = each.key
              driver "simulated" {}
            }
            """;

    @TempDir
    private Path directory;

    private SimulatedWorld context = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.KIND);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), context, new FakePace());

    @BeforeEach
    void two_hosts() throws IOException {
        context.close();
        FakePace pace = new FakePace();
        context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, Fate.KIND);
        skep = new SimulatedSkep(directory, context, pace);
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        assertThat(skep.type("apply", "-auto-approve").err()).isEmpty();
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void what_is_recorded_is_no_orphan() {
        assertThat(skep.type("orphans").out()).contains("No host bears the name \"shop\" without being recorded here.");
        assertThat(skep.type("orphans", "-json").out()).contains("\"orphans\":[]");
    }

    @Test
    void hosts_of_a_lost_state_are_shown_and_taken_down_when_asked_for() throws IOException {
        String lineage = loseState();

        Left shown = skep.type("orphans");
        assertThat(shown.exit()).as(shown.err()).isZero();
        // They were made side by side, so any may be the first.
        assertThat(shown.out().lines())
                .anyMatch(line -> line.matches("host.web\\[\"delta\"\\] +delta +simulated +simulated-[12] +" + lineage))
                .anyMatch(line -> line.matches("host.web\\[\"echo\"\\] +echo +simulated +simulated-[12] +" + lineage))
                .anyMatch(line -> line.endsWith(" orphans -destroy=" + lineage));

        Left unapproved = skep.type("orphans", "-destroy=" + lineage);
        assertThat(unapproved.exit()).isEqualTo(1);
        assertThat(unapproved.out()).contains("2 to destroy");
        assertThat(unapproved.err()).contains("-destroy=" + lineage + " -auto-approve");
        assertThat(context.machines().all()).hasSize(2);

        Left destroyed = skep.type("orphans", "-destroy=" + lineage, "-auto-approve");
        assertThat(destroyed.exit()).as(destroyed.err()).isZero();
        assertThat(destroyed.out()).contains("Destroyed: 2 hosts.");
        assertThat(context.machines().all()).isEmpty();
        assertThat(skep.type("orphans", "-destroy=" + lineage).out()).contains("There is nothing to do.");
        assertThat(skep.type("apply", "-auto-approve").err()).isEmpty();
    }

    @Test
    void hosts_of_another_state_of_the_name_are_left_alone_by_all_else() throws IOException {
        String lineage = loseState();
        Files.writeString(directory.resolve("main.hcl"), "skep { name = \"shop\" }\n");
        assertThat(skep.type("apply", "-auto-approve").err()).isEmpty();

        assertThat(skep.type("orphans", "-json").out()).contains("\"lineage\":\"" + lineage + "\"");
        assertThat(context.machines().all()).hasSize(2);
    }

    @Test
    void the_state_that_is_kept_here_is_not_taken_down_this_way() throws IOException {
        Left refused = skep.type("orphans", "-destroy=" + lineage(), "-auto-approve");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("the state that is kept here", " destroy\n");
        assertThat(context.machines().all()).hasSize(2);
    }

    @Test
    void hosts_of_another_workspace_are_no_orphans_and_neither_taken_down_nor_taken_up() throws IOException {
        assertThat(skep.type("destroy", "-auto-approve").err()).isEmpty();
        // What "shop" is called in the workspace "staging".
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.replace("\"shop\"", "\"shop-staging\""));
        assertThat(skep.type("apply", "-auto-approve").err()).isEmpty();
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        String lineage = lineage();
        assertThat(skep.type("workspace", "new", "staging").err()).isEmpty();

        assertThat(skep.type("orphans").out())
                .contains("No host bears the name \"shop-staging\" without being recorded here.")
                .doesNotContain("-destroy");
        assertThat(skep.type("orphans", "-json").out()).contains("\"orphans\":[]");
        Left refused = skep.type("orphans", "-destroy=" + lineage, "-auto-approve");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err())
                .contains(
                        "The workspace \"default\" keeps the state of the lineage " + lineage,
                        "SKEP_WORKSPACE=default");
        assertThat(skep.type("recover", "-auto-approve").err()).contains("The workspace \"default\" keeps the state");
        assertThat(skep.type("state", "list").out()).isEmpty();
        assertThat(context.machines().all()).hasSize(2);
    }

    @Test
    void nothing_is_taken_down_while_the_state_that_is_kept_here_cannot_be_read() throws IOException {
        String lineage = lineage();
        try (Stream<Path> files = Files.walk(directory.resolve(".skep/state"))) {
            for (Path file : files.filter(file -> file.getFileName().toString().matches("(state|journal)-.*"))
                    .toList()) {
                Files.writeString(file, "sealed, and nobody has the key");
            }
        }

        Left refused = skep.type("orphans", "-destroy=" + lineage, "-auto-approve");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("these hosts may be its own");
        assertThat(context.machines().all()).hasSize(2);
    }

    @Test
    void nothing_is_taken_down_while_the_state_of_another_workspace_cannot_be_read() throws IOException {
        String lineage = loseState();
        Path kept = Files.createDirectories(directory.resolve(".skep/workspaces/staging/state"));
        Files.writeString(kept.resolve("state-1.json"), "no state");

        assertThat(skep.type("orphans").out())
                .contains("The state of the workspace \"staging\" cannot be read", lineage);
        Left refused = skep.type("orphans", "-destroy=" + lineage, "-auto-approve");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("SKEP_WORKSPACE=staging");
        assertThat(context.machines().all()).hasSize(2);
    }

    /** A cloud that has no hosts, and one of whose regions does not answer for the topology "half". */
    private record HalfSilent() implements Driver {

        @Override
        public String name() {
            return "half-silent";
        }

        @Override
        public Schema settings() {
            return Schema.EMPTY;
        }

        @Override
        public List<Tagged> ours(Site site) {
            if (site.owner().topology().equals("half")) {
                site.say("the region north does not answer");
            }
            return List.of();
        }

        @Override
        public Optional<Found> find(Site site, HostTag tag) {
            return Optional.empty();
        }

        @Override
        public Found create(Site site, HostTag tag) {
            throw new IllegalStateException("nobody asks for a host of this cloud");
        }

        @Override
        public void destroy(Site site, HostTag tag) {}
    }

    @Test
    void a_region_that_does_not_answer_hides_no_other_host_and_is_told_before_any_is_taken_down() throws IOException {
        Drivers.register(new HalfSilent());
        loseState();
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.replace("\"shop\"", "\"half\""));
        assertThat(skep.type("apply", "-auto-approve").err()).isEmpty();
        String lineage = loseState();

        assertThat(skep.type("recover", "-dry-run").out())
                .contains("Found and adopted: host.web[\"delta\"]", "the region north does not answer");
        Left destroyed = skep.type("orphans", "-destroy=" + lineage, "-auto-approve");
        assertThat(destroyed.exit()).as(destroyed.err()).isZero();
        assertThat(destroyed.out())
                .contains("more of the driver half-silent: the region north does not answer.", "Destroyed: 2 hosts.");
    }

    /** Gives the lineage that is lost. */
    private String loseState() throws IOException {
        String lineage = lineage();
        try (Stream<Path> files = Files.walk(directory.resolve(".skep"))) {
            List<Path> deepest = files.sorted(Comparator.reverseOrder()).toList();
            for (Path file : deepest) {
                Files.delete(file);
            }
        }
        return lineage;
    }

    private String lineage() {
        return context.machines().all().iterator().next().tag().owner().lineage();
    }
}
