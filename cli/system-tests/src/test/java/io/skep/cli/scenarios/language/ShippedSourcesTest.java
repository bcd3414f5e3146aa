package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** How {@code skep/NAME} is found. What each module does has tests of its own. */
class ShippedSourcesTest extends FakeFleetFixture {

    @Test
    void a_wrong_name_lists_the_modules() {
        cli.write("main.hcl", "module \"m\" { source = \"skep/cady\" }");

        assertThat(cli.run("validate").err().replace('\n', ' ')).contains("\"skep/cady\"", "ships with skep/caddy");
    }

    @Test
    void an_error_quotes_the_line_of_the_shipped_file() {
        // This fleet has no services.
        cli.write("main.hcl", "module \"m\" { source = \"skep/caddy\" }");

        assertThat(cli.run("validate").err())
                .containsPattern("on skep://caddy/\\w+\\.hcl line \\d+.*\n *\\d+: service ");
        assertThat(cli.file("").toFile().list()).containsExactly("main.hcl");
    }

    @Test
    void file_functions_read_the_shipped_files_and_nothing_beside_them() {
        Result result = cli.runWithInput("""
                contains(fileset("skep://caddy", "*"), "main.hcl") && file("skep://caddy/main.hcl") != ""
                fileexists("skep://../modules/caddy/../../local/LocalProcess.class")
                """, "console");

        assertThat(result.out()).as(result.err()).isEqualTo("true\nfalse\n");
    }

    @Test
    void a_local_directory_may_have_the_name_of_a_shipped_module() throws IOException {
        Files.createDirectories(cli.file("skep/caddy"));
        cli.write("skep/caddy/main.hcl", "thing \"a\" { color = file(\"${path.module}/color\") }")
                .write("skep/caddy/color", "red")
                .write("main.hcl", "module \"m\" { source = \"./skep/caddy\" }");

        assertThat(cli.run("plan").out()).contains("module.m.thing.a", "\"red\"");
    }
}
