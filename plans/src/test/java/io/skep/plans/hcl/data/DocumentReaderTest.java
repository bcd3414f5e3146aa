package io.skep.plans.hcl.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.SyntaxPrinter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentReaderTest {
    private final Diagnostics diagnostics = new Diagnostics();
    private final DocumentReader reader = new DocumentReader(BlockShapes.NONE, diagnostics);

    @Test
    void selects_the_syntax_by_file_extension(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yml"), "\uFEFFa: é\n");
        Document document = reader.read(file, "x.yml").orElseThrow();
        assertThat(SyntaxPrinter.print(document.body())).isEqualTo("a = 'é'");
        assertThat(document.source().name()).isEqualTo("x.yml");
        assertThat(diagnostics.list()).isEmpty();
    }

    @Test
    void reports_a_missing_file(@TempDir Path directory) {
        assertThat(reader.read(directory.resolve("x.hcl"), "x.hcl")).isEmpty();
        assertThat(diagnostics.list().getFirst().summary()).isEqualTo("Cannot read file");
    }

    @Test
    void reports_invalid_utf_8_at_its_position() {
        assertThat(reader.read(new byte[] {'a', '\n', '=', (byte) 0xE9, 'x'}, "x.hcl"))
                .isEmpty();
        assertThat(diagnostics.list().getFirst().toString()).startsWith("x.hcl:2:2: Not UTF-8");
    }

    @Test
    void rejects_overlong_utf_8() {
        assertThat(reader.read(new byte[] {'a', '=', (byte) 0xC0, (byte) 0x80}, "x.hcl"))
                .isEmpty();
        assertThat(diagnostics.list().getFirst().toString()).startsWith("x.hcl:1:3: Not UTF-8");
    }

    @Test
    void reads_utf_16() {
        assertThat(reader.read("\uFEFFa = 1".getBytes(StandardCharsets.UTF_16LE), "x.hcl"))
                .hasValueSatisfying(
                        document -> assertThat(document.body().attribute("a")).isPresent());
        assertThat(diagnostics.list()).isEmpty();
    }

    @Test
    void rejects_an_unknown_extension() {
        assertThat(reader.read(new byte[0], "x.toml")).isEmpty();
        assertThat(diagnostics.list().getFirst().detail()).contains(".hcl");
    }
}
