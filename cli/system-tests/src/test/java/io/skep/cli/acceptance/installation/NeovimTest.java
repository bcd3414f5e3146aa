package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits a topology in a real Neovim, which is configured as the guide says and starts the installed skep. */
@Tag("lab")
class NeovimTest {
    private static final Path HOME = Path.of(System.getProperty("skep.home"));

    /** Before the misspelled field are characters whose lengths in bytes, UTF-16 units and columns all differ. */
    private static final String TOPOLOGY = """
            # Grüße aus 東京
            host "one" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }

            swarm {}

            service "web" {
              image =    "nginx:1.27"
              /* é東🐝 */ replcas = 2
            }
            """;

    @TempDir
    Path directory;

    @Test
    void the_guides_configuration_gives_diagnostics_a_quick_fix_hover_completion_and_formatting()
            throws IOException, InterruptedException {
        Path project = Files.createDirectory(directory.resolve("café shop"));
        Path file = Files.writeString(project.resolve("main.hcl"), TOPOLOGY.replace("\n", "\r\n"));

        String seen = neovimShell(project).succeed("nvim --headless -u \"$INIT\" -l \"$SESSION\" main.hcl");

        assertThat(seen.lines())
                .contains(
                        "changed by gq before the server has started: false",
                        "underlined in line 12: replcas",
                        "after the quick fix:   /* é東🐝 */ replicas = 2",
                        "after completion:   constraints")
                .anySatisfy(line -> assertThat(line).startsWith("hover: ").contains("replicas", "number"));
        Path expected = Files.writeString(directory.resolve("expected.hcl"), TOPOLOGY.replace("replcas", "replicas"));
        neovimShell(directory).succeed("skep fmt expected.hcl");
        assertThat(Files.readString(file)).isEqualTo(Files.readString(expected).replace("\n", "\r\n"));
    }

    private Shell neovimShell(Path project) throws IOException {
        String path = String.join(
                File.pathSeparator,
                HOME.resolve("target/neovim/bin").toString(),
                Path.of(System.getProperty("skep.installation"), "bin").toString(),
                System.getenv("PATH"));
        Shell shell = new Shell(project, Map.of("PATH", path))
                .with("INIT", Files.writeString(directory.resolve("init.lua"), configurationInGuide()))
                .with("SESSION", HOME.resolve("cli/system-tests/src/test/resources/neovim/session.lua"));
        // The developer's own plugins and logs stay out of it.
        for (String kind : new String[] {"CONFIG", "DATA", "STATE", "CACHE"}) {
            shell = shell.with("XDG_" + kind + "_HOME", directory.resolve(kind));
        }
        return shell;
    }

    private static String configurationInGuide() throws IOException {
        Matcher block = Pattern.compile("```lua\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(HOME.resolve("docs/guides/editors.md")));
        assertThat(block.find()).as("the guide has a block of Lua").isTrue();
        return block.group(1);
    }
}
