package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stores a recorded {@link Transcript} below a line with its checksum, so that an edit fails the replay. */
public final class RecordingFile {

    private RecordingFile() {}

    public static void write(Path file, String transcript) throws IOException {
        Files.writeString(file, header(transcript) + transcript);
    }

    /** Returns the transcript in a file. Fails the test if the file has changed since it was written. */
    public static String read(Path file) throws IOException {
        String content = Files.readString(file);
        int start = content.indexOf('\n') + 1;
        String transcript = content.substring(start);
        assertThat(content.substring(0, start))
                .withFailMessage("%s was edited after it was recorded. Record it again with ./dev transcripts.", file)
                .isEqualTo(header(transcript));
        return transcript;
    }

    private static String header(String transcript) {
        return "# Recorded by ./dev transcripts. Do not edit. SHA-256 of the lines below: "
                + Digests.hex("SHA-256", transcript.getBytes(StandardCharsets.UTF_8)) + "\n";
    }
}
