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

    private Path folder;
    private Language language;

    @BeforeEach
    void write() throws IOException {
        folder = Files.createDirectory(root.resolve("topology"));
        Files.writeString(folder.resolve("motd"), "hello\n");
        Files.writeString(root.resolve("outside"), "far\n");
        Files.write(folder.resolve("binary"), new byte[] {(byte) 0xff, 0});
        language = Language.in(folder);
    }

    @Test
    void reads_files_in_the_topology_directory() {
        assertThat(language.print("file(\"motd\")")).isEqualTo("\"hello\\n\"");
        assertThat(language.print("file(\"./motd\")")).isEqualTo("\"hello\\n\"");
        assertThat(language.print("fileexists(\"motd\")")).isEqualTo("true");
        assertThat(language.print("fileexists(\"nothing\")")).isEqualTo("false");
        assertThat(language.print("filebase64(\"binary\")")).isEqualTo("\"/wA=\"");
        assertThat(language.print("filesha256(\"motd\") == sha256(file(\"motd\"))"))
                .isEqualTo("true");
    }

    @Test
    void requires_an_absolute_path_for_a_file_outside_the_directory() {
        assertThat(language.problems("file(\"../outside\")")).contains("is outside the topology directory");
        assertThat(language.print("file(\"" + root.resolve("outside") + "\")")).isEqualTo("\"far\\n\"");
    }

    @Test
    void reports_a_missing_file_and_a_binary_file() {
        assertThat(language.problems("file(\"nothing\")")).contains("File \"nothing\" does not exist");
        assertThat(language.problems("file(\"binary\")")).contains("not UTF-8 text");
    }
}
