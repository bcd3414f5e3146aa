package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.manual.ManualPage;
import io.skep.cli.manual.ManualPage.PageBlock;
import io.skep.cli.manual.ShownCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial on lab hosts, answers "yes" when skep asks, and compares the output that the page shows. */
@Tag("lab")
@Tag("slow")
@Tag("upgrades")
class TutorialTest {
    private static final String SKEP_ANSWERING_YES = "skep() { echo yes | \"$LAUNCHER\" \"$@\" 2>&1; }\n";
    private static final String LAB_NETWORKS = "127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16";

    @TempDir
    Path directory;

    /** A run takes minutes, so it reports every output that differs. */
    private final SoftAssertions outputs = new SoftAssertions();

    @Test
    void the_tutorial_works_as_written() throws Exception {
        ManualPage page = ManualPage.read("docs/tutorial.md");
        Lab lab = new Lab("tutorial");
        lab.removeAll();
        try {
            for (PageBlock block : page.blocks()) {
                outputs.check(() -> follow(block, page.placeOf(block)));
            }

            outputs.assertAll();
            assertThat(lab.hosts()).isEmpty();
            assertThat(lab.networks()).isEmpty();
        } finally {
            lab.removeAll();
        }
    }

    private void follow(PageBlock block, String place) throws IOException, InterruptedException {
        Path topology = directory.resolve("main.hcl");
        switch (block.language()) {
            case "hcl" -> Files.writeString(topology, block.body());
            case "diff" -> Files.writeString(topology, block.applyTo(Files.readString(topology)));
            case "sh" -> run(block.body());
            case "console" -> runAndCompare(block, place);
            default -> throw new AssertionError(place + ": this test cannot follow the block");
        }
    }

    private void runAndCompare(PageBlock session, String place) throws InterruptedException {
        for (ShownCommand shown : ShownCommand.parse(session.body())) {
            String output = run(shown.command());
            if (!shown.shows(output)) {
                outputs.fail(
                        "%s shows other output than this:%n%s",
                        place, shown.showing(output).toText());
            }
        }
    }

    private String run(String commands) throws InterruptedException {
        return new Shell(directory, Map.of("no_proxy", LAB_NETWORKS))
                .with("LAUNCHER", Skep.LAUNCHER)
                .succeed(SKEP_ANSWERING_YES + commands);
    }
}
