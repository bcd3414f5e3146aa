package io.skep.plans.hcl.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFunctionTest {

    @TempDir
    private Path root;

    private Path directory;
    private ExpressionTester evaluator;

    @BeforeEach
    void createFiles() throws IOException {
        directory = Files.createDirectory(root.resolve("topology"));
        Files.writeString(directory.resolve("motd"), "hello\n");
        Files.writeString(root.resolve("outside"), "far\n");
        Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff, 0});
        evaluator = ExpressionTester.inDirectory(directory);
    }

    @Test
    void reads_files_in_the_topology_directory() {
        assertThat(evaluator.print("file(\"motd\")")).isEqualTo("\"hello\\n\"");
        assertThat(evaluator.print("file(\"./motd\")")).isEqualTo("\"hello\\n\"");
        assertThat(evaluator.print("fileexists(\"motd\")")).isEqualTo("true");
        assertThat(evaluator.print("fileexists(\"nothing\")")).isEqualTo("false");
        assertThat(evaluator.print("filebase64(\"binary\")")).isEqualTo("\"/wA=\"");
        assertThat(evaluator.print("filesha256(\"motd\") == sha256(file(\"motd\"))"))
                .isEqualTo("true");
    }

    @Test
    void reads_a_file_outside_the_directory_as_a_module_beside_it_does() {
        assertThat(evaluator.print("file(\"../outside\")")).isEqualTo("\"far\\n\"");
        assertThat(evaluator.print("file(\"" + root.resolve("outside") + "\")")).isEqualTo("\"far\\n\"");
    }

    @Test
    void reports_a_missing_file_and_a_binary_file() {
        assertThat(evaluator.errors("file(\"nothing\")")).contains("File \"nothing\" does not exist");
        assertThat(evaluator.errors("file(\"binary\")")).contains("not UTF-8 text");
    }
}
