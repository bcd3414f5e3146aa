package io.skep.plans.core.config.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserFilesTest {

    @Test
    void the_byte_order_mark_selects_the_encoding() throws IOException {
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(UserFiles.decode("\uFEFFKöln".getBytes(charset))).isEqualTo("Köln");
        }
        assertThatThrownBy(() -> UserFiles.decode("Köln".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(CharacterCodingException.class);
    }

    @Test
    void rejects_oversize_files(@TempDir Path directory) throws IOException {
        Path dump = directory.resolve("dump.sql");
        try (RandomAccessFile file = new RandomAccessFile(dump.toFile(), "rw")) {
            file.setLength(33 << 20);
        }
        assertThatThrownBy(() -> UserFiles.readBytes(dump)).hasMessageContaining("32 MiB");
    }

    @Test
    void json_variable_files_are_loaded_and_metadata_files_are_not() {
        List<Path> files = Stream.of("._a.auto.skepvars", "a.auto.skepvars.json", "b.skepvars", "skep.skepvars")
                .map(Path::of)
                .toList();
        assertThat(TopologyFiles.selectVariableFiles(files)).containsExactly(files.get(3), files.get(1));
    }

    @Test
    void variable_files_are_not_kept_for_diagnostics(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("values.json"), "{}");
        List<SourceFile> loadedFiles = new ArrayList<>();
        assertThat(new TopologyFiles(loadedFiles, new Diagnostics()).readVariableFile(file))
                .isPresent();
        assertThat(loadedFiles).isEmpty();
    }
}
