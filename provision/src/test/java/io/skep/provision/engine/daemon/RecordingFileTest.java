package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingFileTest {

    private static final String TRANSCRIPT = "$ pidof dockerd\n> 412\n= 0\n\n";

    @TempDir
    Path directory;

    @Test
    void reads_what_was_recorded() throws IOException {
        Path file = directory.resolve("rocky.txt");

        RecordingFile.write(file, TRANSCRIPT);

        assertThat(RecordingFile.read(file)).isEqualTo(TRANSCRIPT);
    }

    @Test
    void rejects_an_edited_recording() throws IOException {
        Path file = directory.resolve("rocky.txt");
        RecordingFile.write(file, TRANSCRIPT);

        Files.writeString(file, Files.readString(file).replace("> 412", "> 413"));

        assertThatThrownBy(() -> RecordingFile.read(file)).hasMessageContaining("rocky.txt was edited");
    }

    @Test
    void rejects_a_transcript_without_a_checksum() throws IOException {
        Path file = Files.writeString(directory.resolve("rocky.txt"), TRANSCRIPT);

        assertThatThrownBy(() -> RecordingFile.read(file)).hasMessageContaining("./dev transcripts");
    }
}
