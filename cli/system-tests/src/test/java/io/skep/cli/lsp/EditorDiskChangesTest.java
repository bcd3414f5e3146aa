package io.skep.cli.lsp;

import static io.skep.cli.lsp.EditorDiagnosticsTest.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The diagnostics follow the disk in an editor that reports no changed files. */
@Tag("long")
class EditorDiskChangesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            output "a" { value = local.a }                        | other.hcl         | locals { a = 1 }
            output "a" { value = file("app/in/a") }               | app/in/a          | text
            output "a" { value = sort(fileset("app", "**"))[0] }  | app/in/a          | text
            module "a" { source = "./app" }                       | app/main.hcl      | locals {}
            """)
    void an_error_goes_when_a_file_is_created_and_returns_when_it_is_deleted(String block, String name, String content)
            throws IOException {
        Files.createDirectories(directory.resolve("app/in"));
        Path main = directory.resolve("main.hcl");
        try (EditorClient editor = EditorClient.inProcess()) {
            assertThat(editor.open(main, CLUSTER + block).diagnostics(main)).matches(EditorDiskChangesTest::hasError);

            Path file = Files.writeString(directory.resolve(name), content);
            editor.diagnostics(main, found -> !hasError(found));

            Files.delete(file);
            editor.diagnostics(main, EditorDiskChangesTest::hasError);
        }
    }

    @Test
    void an_error_in_a_compose_file_goes_when_it_is_corrected() throws IOException {
        Path compose = Files.writeString(directory.resolve("compose.yaml"), "services: {web: {imagee: \"a:1\"}}");
        try (EditorClient editor = EditorClient.inProcess()) {
            editor.open(directory.resolve("main.hcl"), CLUSTER + "stack \"s\" { compose = \"compose.yaml\" }");
            editor.diagnostics(compose, EditorDiskChangesTest::hasError);

            Files.writeString(compose, "services: {web: {image: \"a:1\"}}");
            editor.diagnostics(compose, List::isEmpty);
        }
    }

    @Test
    void an_error_about_a_missing_dockerfile_goes_when_it_is_written() throws IOException {
        Path context = Files.createDirectory(directory.resolve("app"));
        Path compose = Files.writeString(directory.resolve("compose.yaml"), "services: {web: {build: app}}");
        try (EditorClient editor = EditorClient.inProcess()) {
            Path main = directory.resolve("main.hcl");
            editor.open(main, CLUSTER + "stack \"s\" { compose = \"compose.yaml\"  adapt {} }")
                    .diagnostics(main);
            assertThat(editor.shown().get(compose)).matches(EditorDiskChangesTest::hasError);

            Files.writeString(context.resolve("Dockerfile"), "FROM scratch");
            editor.diagnostics(compose, found -> !hasError(found));
        }
    }

    @Test
    void a_file_is_checked_once_its_directory_has_a_topology() throws IOException {
        Path locals = directory.resolve("locals.hcl");
        try (EditorClient editor = EditorClient.inProcess()) {
            assertThat(editor.open(locals, "locals { a = nope() }").diagnostics(locals))
                    .isEmpty();

            Files.writeString(directory.resolve("main.hcl"), CLUSTER);
            editor.diagnostics(locals, EditorDiskChangesTest::hasError);
        }
    }

    private static boolean hasError(List<? extends Diagnostic> diagnostics) {
        return diagnostics.stream().anyMatch(found -> found.getSeverity() == DiagnosticSeverity.Error);
    }
}
