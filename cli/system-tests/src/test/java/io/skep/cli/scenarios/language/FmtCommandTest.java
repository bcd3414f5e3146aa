package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;

class FmtCommandTest extends FakeFleetFixture {
    private static final String UNFORMATTED = "a=1\nbbb =   2\n";
    private static final String FORMATTED = "a   = 1\nbbb = 2\n";

    @Test
    void formats_the_files_in_the_directory_and_lists_those_that_changed() throws IOException {
        write("main.hcl", UNFORMATTED);
        write("neat.hcl", FORMATTED);
        write("skep.skepvars", UNFORMATTED);
        write("topology.yaml", "a:    1\n");
        write("sub/main.hcl", UNFORMATTED);

        FakeFleetCli.Result result = cli.run("fmt");

        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("HERE/main.hcl\nHERE/skep.skepvars\n");
        assertThat(read("main.hcl")).isEqualTo(FORMATTED);
        assertThat(read("skep.skepvars")).isEqualTo(FORMATTED);
        assertThat(read("topology.yaml")).isEqualTo("a:    1\n");
        assertThat(read("sub/main.hcl")).isEqualTo(UNFORMATTED);
        assertThat(cli.run("fmt").out()).isEmpty();
    }

    @Test
    void recursive_formats_subdirectories_except_hidden_ones() throws IOException {
        write("sub/deep/main.hcl", UNFORMATTED);
        write(".skep/main.hcl", UNFORMATTED);

        assertThat(cli.run("fmt", "-recursive").out()).isEqualTo("HERE/sub/deep/main.hcl\n");
        assertThat(read(".skep/main.hcl")).isEqualTo(UNFORMATTED);
    }

    @Test
    void check_writes_nothing_and_exits_with_3() throws IOException {
        write("main.hcl", UNFORMATTED);

        FakeFleetCli.Result result = cli.run("fmt", "-check");

        assertThat(result.exit()).isEqualTo(ExitCode.UNFORMATTED.number());
        assertThat(result.out()).isEqualTo("HERE/main.hcl\n");
        assertThat(read("main.hcl")).isEqualTo(UNFORMATTED);
        assertThat(cli.run("fmt", "main.hcl").exit()).isZero();
        assertThat(cli.run("fmt", "-check").exit()).isZero();
    }

    @Test
    void diff_shows_the_change_and_list_false_omits_file_names() throws IOException {
        write("main.hcl", UNFORMATTED);

        FakeFleetCli.Result result = cli.run("fmt", "-diff", "-list=false", "-write=false");

        assertThat(result.out()).isEqualTo("""
                        --- old/HERE/main.hcl
                        +++ new/HERE/main.hcl
                        @@ -1,2 +1,2 @@
                        -a=1
                        -bbb =   2
                        +a   = 1
                        +bbb = 2
                        """);
        assertThat(read("main.hcl")).isEqualTo(UNFORMATTED);
    }

    @Test
    void formats_standard_input_to_standard_output() {
        assertThat(cli.runWithInput(UNFORMATTED, "fmt", "-")).isEqualTo(new FakeFleetCli.Result(0, FORMATTED, ""));
        assertThat(cli.runWithInput(UNFORMATTED, "fmt", "-check", "-")).isEqualTo(new FakeFleetCli.Result(3, "", ""));
        assertThat(cli.runWithInput(FORMATTED, "fmt", "-check", "-")).isEqualTo(new FakeFleetCli.Result(0, "", ""));
        assertThat(cli.runWithInput(UNFORMATTED, "fmt", "-diff", "-").out()).contains("--- old/<stdin>", "+bbb = 2");
    }

    @Test
    void skips_a_file_with_a_syntax_error_and_formats_the_others() throws IOException {
        write("a.hcl", "a  = \n");
        write("b.hcl", UNFORMATTED);

        FakeFleetCli.Result result = cli.run("fmt", "-check");
        assertThat(result.exit()).isEqualTo(ExitCode.FAILED.number());
        result = cli.run("fmt");

        assertThat(result.exit()).isEqualTo(ExitCode.FAILED.number());
        assertThat(result.err()).contains("Error: Missing expression", "HERE/a.hcl line 1", "a  = ");
        assertThat(read("a.hcl")).isEqualTo("a  = \n");
        assertThat(read("b.hcl")).isEqualTo(FORMATTED);
    }

    @Test
    void does_not_show_the_lines_of_a_variable_file() throws IOException {
        write("skep.skepvars", "password = \"hunter2\n");

        FakeFleetCli.Result result = cli.run("fmt");

        assertThat(result.exit()).isEqualTo(ExitCode.FAILED.number());
        assertThat(result.err()).contains("skep.skepvars line 1").doesNotContain("hunter2");
    }

    @Test
    void accepts_a_json_variable_file_as_it_is() throws IOException {
        write("skep.skepvars", "{\"a\":1}");
        assertThat(cli.run("fmt", "-check").exit()).isZero();
    }

    @Test
    void preserves_permissions_and_symbolic_links_and_leaves_no_temporary_file() throws IOException {
        write("real/main.hcl", UNFORMATTED);
        Files.setPosixFilePermissions(directory.resolve("real/main.hcl"), PosixFilePermissions.fromString("rw-r-----"));
        Files.createSymbolicLink(directory.resolve("link.hcl"), Path.of("real/main.hcl"));

        assertThat(cli.run("fmt", "link.hcl").exit()).isZero();

        assertThat(directory.resolve("link.hcl")).isSymbolicLink();
        assertThat(read("real/main.hcl")).isEqualTo(FORMATTED);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("real/main.hcl"))))
                .isEqualTo("rw-r-----");
        assertThat(directory.resolve("real")).isDirectoryNotContaining("glob:**new");
    }

    @Test
    void reports_targets_that_cannot_be_formatted() throws IOException {
        write("topology.json", "{}");
        Files.write(directory.resolve("latin.hcl"), new byte[] {'a', '=', '"', (byte) 0xE9, '"'});

        assertThat(cli.run("fmt", "missing.hcl").err()).contains("No file or directory exists at HERE/missing.hcl");
        assertThat(cli.run("fmt", "topology.json").err()).contains("only *.hcl, *.tf and *.skepvars");
        assertThat(cli.run("fmt", "latin.hcl").err()).contains("latin.hcl is not valid UTF-8 text");
        assertThat(cli.run("fmt", "-", "main.hcl").err()).contains("cannot be combined with other files");
    }

    @Test
    void utf_16_is_saved_as_utf_8_and_metadata_files_are_ignored() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), UNFORMATTED, StandardCharsets.UTF_16);
        Files.write(directory.resolve("._main.hcl"), new byte[] {0, 5, -1});

        assertThat(cli.run("fmt").exit()).isZero();
        assertThat(read("main.hcl")).isEqualTo(FORMATTED);
    }

    @Test
    void an_error_in_a_variable_file_quotes_no_value() throws IOException {
        write("skep.skepvars", "password = two canary\n");

        assertThat(cli.run("fmt").err()).contains("line 1").doesNotContain("canary");
    }

    @Test
    void removes_a_byte_order_mark() throws IOException {
        write("main.hcl", "\uFEFFa = 1\n");
        assertThat(cli.run("fmt", "-check").exit()).isEqualTo(3);
        assertThat(cli.run("fmt", "-diff").out()).contains("-\uFEFFa = 1\n+a = 1\n");
        assertThat(read("main.hcl")).isEqualTo("a = 1\n");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private String read(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }
}
