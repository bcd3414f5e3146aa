package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FmtCommandTest {
    private static final String UGLY = "a=1\nbbb =   2\n";
    private static final String NEAT = "a   = 1\nbbb = 2\n";

    @TempDir
    private Path directory;

    private Playground playground;

    @BeforeEach
    void here() {
        playground = new Playground(directory);
    }

    @Test
    void formats_the_files_in_the_directory_and_lists_those_that_changed() throws IOException {
        write("main.hcl", UGLY);
        write("neat.hcl", NEAT);
        write("skep.skepvars", UGLY);
        write("topology.yaml", "a:    1\n");
        write("sub/main.hcl", UGLY);

        Playground.Left left = playground.type("fmt");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).isEqualTo("HERE/main.hcl\nHERE/skep.skepvars\n");
        assertThat(text("main.hcl")).isEqualTo(NEAT);
        assertThat(text("skep.skepvars")).isEqualTo(NEAT);
        assertThat(text("topology.yaml")).isEqualTo("a:    1\n");
        assertThat(text("sub/main.hcl")).isEqualTo(UGLY);
        assertThat(playground.type("fmt").out()).isEmpty();
    }

    @Test
    void recursive_formats_subdirectories_except_hidden_ones() throws IOException {
        write("sub/deep/main.hcl", UGLY);
        write(".skep/main.hcl", UGLY);

        assertThat(playground.type("fmt", "-recursive").out()).isEqualTo("HERE/sub/deep/main.hcl\n");
        assertThat(text(".skep/main.hcl")).isEqualTo(UGLY);
    }

    @Test
    void check_writes_nothing_and_exits_with_3() throws IOException {
        write("main.hcl", UGLY);

        Playground.Left left = playground.type("fmt", "-check");

        assertThat(left.exit()).isEqualTo(ExitCode.UNFORMATTED.number());
        assertThat(left.out()).isEqualTo("HERE/main.hcl\n");
        assertThat(text("main.hcl")).isEqualTo(UGLY);
        assertThat(playground.type("fmt", "main.hcl").exit()).isZero();
        assertThat(playground.type("fmt", "-check").exit()).isZero();
    }

    @Test
    void diff_shows_the_change_and_list_false_omits_file_names() throws IOException {
        write("main.hcl", UGLY);

        Playground.Left left = playground.type("fmt", "-diff", "-list=false", "-write=false");

        assertThat(left.out()).isEqualTo("""
                        --- old/HERE/main.hcl
                        +++ new/HERE/main.hcl
                        @@ -1,2 +1,2 @@
                        -a=1
                        -bbb =   2
                        +a   = 1
                        +bbb = 2
                        """);
        assertThat(text("main.hcl")).isEqualTo(UGLY);
    }

    @Test
    void formats_standard_input_to_standard_output() {
        assertThat(playground.answering(UGLY, "fmt", "-")).isEqualTo(new Playground.Left(0, NEAT, ""));
        assertThat(playground.answering(UGLY, "fmt", "-check", "-")).isEqualTo(new Playground.Left(3, "", ""));
        assertThat(playground.answering(NEAT, "fmt", "-check", "-")).isEqualTo(new Playground.Left(0, "", ""));
        assertThat(playground.answering(UGLY, "fmt", "-diff", "-").out()).contains("--- old/<stdin>", "+bbb = 2");
    }

    @Test
    void skips_a_file_with_a_syntax_error_and_formats_the_others() throws IOException {
        write("a.hcl", "a  = \n");
        write("b.hcl", UGLY);

        Playground.Left left = playground.type("fmt", "-check");
        assertThat(left.exit()).isEqualTo(ExitCode.FAILED.number());
        left = playground.type("fmt");

        assertThat(left.exit()).isEqualTo(ExitCode.FAILED.number());
        assertThat(left.err()).contains("Error: Missing expression", "HERE/a.hcl line 1", "a  = ");
        assertThat(text("a.hcl")).isEqualTo("a  = \n");
        assertThat(text("b.hcl")).isEqualTo(NEAT);
    }

    @Test
    void does_not_show_the_lines_of_a_variable_file() throws IOException {
        write("skep.skepvars", "password = \"hunter2\n");

        Playground.Left left = playground.type("fmt");

        assertThat(left.exit()).isEqualTo(ExitCode.FAILED.number());
        assertThat(left.err()).contains("skep.skepvars line 1").doesNotContain("hunter2");
    }

    @Test
    void accepts_a_json_variable_file_as_it_is() throws IOException {
        write("skep.skepvars", "{\"a\":1}");
        assertThat(playground.type("fmt", "-check").exit()).isZero();
    }

    @Test
    void preserves_permissions_and_symbolic_links_and_leaves_no_temporary_file() throws IOException {
        write("real/main.hcl", UGLY);
        Files.setPosixFilePermissions(directory.resolve("real/main.hcl"), PosixFilePermissions.fromString("rw-r-----"));
        Files.createSymbolicLink(directory.resolve("link.hcl"), Path.of("real/main.hcl"));

        assertThat(playground.type("fmt", "link.hcl").exit()).isZero();

        assertThat(directory.resolve("link.hcl")).isSymbolicLink();
        assertThat(text("real/main.hcl")).isEqualTo(NEAT);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("real/main.hcl"))))
                .isEqualTo("rw-r-----");
        assertThat(directory.resolve("real")).isDirectoryNotContaining("glob:**new");
    }

    @Test
    void reports_targets_that_cannot_be_formatted() throws IOException {
        write("topology.json", "{}");
        Files.write(directory.resolve("latin.hcl"), new byte[] {'a', '=', '"', (byte) 0xE9, '"'});

        assertThat(playground.type("fmt", "missing.hcl").err()).contains("No file or directory exists at HERE/missing.hcl");
        assertThat(playground.type("fmt", "topology.json").err()).contains("only *.hcl and *.skepvars");
        assertThat(playground.type("fmt", "latin.hcl").err()).contains("latin.hcl is not valid UTF-8 text");
        assertThat(playground.type("fmt", "-", "main.hcl").err()).contains("cannot be combined with other files");
    }

    @Test
    void utf_16_is_saved_as_utf_8_and_metadata_files_are_ignored() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), UGLY, StandardCharsets.UTF_16);
        Files.write(directory.resolve("._main.hcl"), new byte[] {0, 5, -1});

        assertThat(playground.type("fmt").exit()).isZero();
        assertThat(text("main.hcl")).isEqualTo(NEAT);
    }

    @Test
    void an_error_in_a_variable_file_quotes_no_value() throws IOException {
        write("skep.skepvars", "password = two canary\n");

        assertThat(playground.type("fmt").err()).contains("line 1").doesNotContain("canary");
    }

    @Test
    void removes_a_byte_order_mark() throws IOException {
        write("main.hcl", "\uFEFFa = 1\n");
        assertThat(playground.type("fmt", "-check").exit()).isEqualTo(3);
        assertThat(playground.type("fmt", "-diff").out()).contains("-\uFEFFa = 1\n+a = 1\n");
        assertThat(text("main.hcl")).isEqualTo("a = 1\n");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private String text(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }
}
