package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A value that becomes sensitive leaves every version of the state. */
class EarlierGenerationsTest extends FleetFixture {
    private static final String FIRST = "-var=word=plum-first";
    private static final String SECOND = "-var=word=plum-second";

    @BeforeEach
    void applyTwoValuesInClear() throws IOException {
        writeTopology("""
                skep { name = "shop" }
                variable "word" { sensitive = false }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                service "web" {
                  image = "web:1"
                  env   = { WORD = var.word, MODE = "quick" }
                  args  = ["--word", var.word]
                }
                """);
        succeed("apply", "-auto-approve", FIRST);
        succeed("apply", "-auto-approve", SECOND);
        edit("sensitive = false", "sensitive = true");
    }

    @Test
    void the_apply_clears_snapshots_journals_and_copies_and_restarts_nothing() throws IOException {
        Path copies = Files.createDirectory(directory.resolve(".skep/state-migrated"));
        Files.copy(stateFile("state-1.json"), copies.resolve("state-1.json"));
        Files.copy(stateFile("journal-1.jsonl"), directory.resolve(".skep/format-1.journal.jsonl"));
        String services = swarm().objects("services").toString();

        assertThat(output(0, "apply", "-auto-approve", "-strict", SECOND)).doesNotContain("Warning");

        assertThat(filesWithTheValues()).isEmpty();
        assertThat(swarm().objects("services").toString()).isEqualTo(services);
        succeed("plan", "-detailed-exitcode", SECOND);
    }

    @Test
    void a_value_that_changes_in_the_same_saved_plan_is_cleared_too() throws IOException {
        succeed("plan", "-out=next.plan", "-var=word=plum-third");

        succeed("apply", "-var=word=plum-third", "next.plan");

        assertThat(filesWithTheValues()).isEmpty();
    }

    @Test
    void a_cleared_generation_keeps_its_public_values_and_can_be_recovered() throws IOException {
        succeed("apply", "-auto-approve", SECOND);
        String services = swarm().objects("services").toString();
        assertThat(Files.readString(stateFile("state-1.json"))).contains("quick", "--word");

        succeed("recover", "-generation=1", "-auto-approve", SECOND);
        succeed("apply", "-auto-approve", SECOND);

        assertThat(swarm().objects("services").toString()).isEqualTo(services);
    }

    @Test
    void the_next_apply_finishes_a_cleanup_that_was_cut_short() throws IOException {
        byte[] inClear = Files.readAllBytes(stateFile("state-1.json"));
        succeed("apply", "-auto-approve", SECOND);
        Files.write(stateFile("state-1.json"), inClear);
        Files.createFile(stateFile("cleanup"));

        succeed("apply", "-auto-approve", SECOND);

        assertThat(filesWithTheValues()).isEmpty();
        assertThat(stateFile("cleanup")).doesNotExist();
    }

    @Test
    void an_edit_beside_a_hidden_value_is_not_taken_for_an_exposure() throws IOException {
        succeed("apply", "-auto-approve", SECOND);
        edit("\"--word\"", "\"--other\"");

        assertThat(unwrappedOutput(0, "apply", "-auto-approve", SECOND)).doesNotContain("change any password");
    }

    /** A {@code service} block with a stack's label is stored as releases up to 0.7.0 stored a stack's services. */
    @Test
    void a_value_that_an_earlier_release_stored_for_a_removed_service_is_cleared() throws IOException {
        edit("sensitive = true", "sensitive = false");
        edit(
                "image = \"web:1\"",
                "image = \"web:1\"\ncontainer_labels = { \"com.docker.stack.namespace\" = \"shop\" }");
        edit("[\"--word\", var.word]", "[\"--word\", \"${var.word}-of-stack\"]");
        succeed("apply", "-auto-approve", SECOND);
        assertThat(Files.readString(stateFile("state-3.json"))).contains("-of-stack");

        succeed("destroy", "-auto-approve", "-target=service.web", SECOND);

        assertThat(Files.readString(stateFile("state-3.json"))).doesNotContain("plum-");
        assertThat(Files.readString(stateFile("journal-4.jsonl"))).doesNotContain("plum-");
    }

    private Path stateFile(String name) {
        return directory.resolve(".skep/state").resolve(name);
    }

    private List<Path> filesWithTheValues() throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory.resolve(".skep"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                if (name.matches(".skep/(state|format-1).*")
                        && Files.readString(file).contains("plum-")) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}
