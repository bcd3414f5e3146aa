package io.skep.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EditorDiagnosticsTest {
    @Test
    void a_half_typed_file_has_an_error(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("main.hcl");
        try (EditorClient editor = EditorClient.inProcess()) {
            assertThat(editor.open(file, "network \"a\" {").diagnostics(file)).hasSize(1);
        }
    }
}
