package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command of the tutorial in order, in one shell, and answers "yes" when skep asks. */
@Tag("lab")
@Tag("slow")
@Tag("upgrades")
class TutorialTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(sh|hcl)\\n(.*?)^```$");

    @Test
    void the_tutorial_works_as_written(@TempDir Path directory) throws Exception {
        String tutorial = Files.readString(Path.of(System.getProperty("skep.home"), "docs", "tutorial.md"));
        String script = BLOCK.matcher(tutorial)
                .results()
                .map(block -> block.group(1).equals("sh")
                        ? block.group(2)
                        : "cat > main.hcl <<'END'\n" + block.group(2) + "END\n")
                .collect(Collectors.joining("", "skep() { echo yes | \"$LAUNCHER\" \"$@\"; }\n", ""));
        Lab lab = new Lab("tutorial");
        lab.removeAll();
        try {
            String output = new Shell(
                            directory, Map.of("no_proxy", "127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"))
                    .with("LAUNCHER", Skep.LAUNCHER)
                    .succeed(script);

            assertThat(output.lines()).containsSubsequence("Hello", "Howdy");
            String newerVersion = Files.readString(directory.resolve("tutorial/engine.auto.skepvars"))
                    .split("\"", -1)[1];
            assertThat(newerVersion).matches("\\d+\\.\\d+").isNotEqualTo("26.1");
            for (String node : List.of("alpha", "bravo", "charlie")) {
                assertThat(output).containsPattern(node + " +\\w+ +ready +active +" + Pattern.quote(newerVersion));
            }
            assertThat(lab.hosts()).isEmpty();
            assertThat(lab.networks()).isEmpty();
        } finally {
            lab.removeAll();
        }
    }
}
