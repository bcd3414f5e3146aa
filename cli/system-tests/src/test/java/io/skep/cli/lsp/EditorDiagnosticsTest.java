package io.skep.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.lsp.document.TextDocument;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.provider.CachedProviders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CodeActionContext;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.FileChangeType;
import org.eclipse.lsp4j.FileEvent;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditorDiagnosticsTest {
    static final String CLUSTER = """
            host "a" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;

    /** Field 5 of a provider's attribute, set to true. */
    private static final String OPTIONAL = Character.toString(5 << 3) + Character.toString(1);

    private final EditorClient editor = EditorClient.inProcess();
    private Path directory = Path.of("");
    private Path main = Path.of("");

    @BeforeEach
    void createDirectory(@TempDir Path temporary) throws IOException {
        directory = Files.createDirectory(temporary.resolve("my shop [1]"));
        main = directory.resolve("main.hcl");
    }

    @AfterEach
    void stopServer() throws IOException {
        assertThat(editor.messages()).isEmpty();
        editor.close();
    }

    static List<String> messages(List<Diagnostic> diagnostics) {
        return diagnostics.stream().map(each -> each.getMessage().getLeft()).toList();
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    @Test
    void an_error_comes_and_goes_as_the_user_types_in_a_file_that_is_not_saved() {
        assertThat(editor.open(main, CLUSTER + "network \"a\" {").diagnostics(main))
                .hasSize(1);

        Position end = new Position(5, 13);
        assertThat(editor.change(main, new Range(end, end), "}").diagnostics(main))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void a_range_counts_utf16_units_with_crlf_and_a_byte_order_mark(String start) {
        String line = "locals { a = [\"é😀😀\", var.nope] }";
        String text = start + "# 😀\r\n" + line + "\r\n" + CLUSTER.replace("\n", "\r\n");

        assertThat(editor.open(main, text).diagnostics(main)).singleElement().satisfies(error -> {
            assertThat(error.getRange().getStart().getLine()).isEqualTo(1);
            assertThat(error.getRange().getEnd()).isEqualTo(new Position(1, line.indexOf("]")));
        });
        Range reference = new Range(new Position(1, line.indexOf("var")), new Position(1, line.indexOf("]")));
        assertThat(editor.change(main, reference, "1").diagnostics(main)).isEmpty();
    }

    @Test
    void an_edit_raises_and_clears_errors_in_other_files() throws IOException {
        write("main.hcl", CLUSTER);
        Path other = write("other.hcl", "output \"size\" { value = var.size }\n");

        editor.open(main).diagnostics(main);
        assertThat(editor.shown()).containsOnlyKeys(other);

        editor.change(main, CLUSTER + "variable \"size\" { default = 1 }\n").diagnostics(main);
        assertThat(editor.shown()).isEmpty();
    }

    @Test
    void a_change_on_disk_is_checked_and_closing_the_last_file_clears_all() throws IOException {
        editor.open(main, CLUSTER).diagnostics(main);
        Path other = write("other.hcl", "nonsense\n");

        editor.server()
                .getWorkspaceService()
                .didChangeWatchedFiles(new DidChangeWatchedFilesParams(
                        List.of(new FileEvent(EditorClient.id(other).getUri(), FileChangeType.Created))));
        assertThat(editor.diagnostics(other, found -> !found.isEmpty())).hasSize(1);

        editor.close(main);
        assertThat(editor.diagnostics(other, List::isEmpty)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new.auto.skepvars      | sise = 2                           | Did you mean "size"?
            tests/new.skeptest.hcl | run {}                             | Missing run name
            compose.yaml           | services: {web: {imagee: nginx}}   | imagee
            """)
    void unsaved_text_of_other_kinds_of_file_is_checked(String name, String text, String message) throws IOException {
        write(
                "main.hcl",
                CLUSTER + "variable \"size\" { default = 1 }\nstack \"s\" { compose = [\"compose.yaml\"] }\n");
        write("compose.yaml", "services: {web: {image: \"nginx:1.27\"}}\n");
        Path file = directory.resolve(name);

        assertThat(messages(editor.open(file, text).diagnostics(file))).anyMatch(found -> found.contains(message));
    }

    @Test
    void a_module_is_checked_through_its_caller() throws IOException {
        write("main.hcl", CLUSTER + "module \"web\" {\n  source = \"./modules/web\"\n  size = 2\n}\n");
        Path module = write("modules/web/main.hcl", "variable \"size\" {}\n");
        assertThat(editor.open(module).diagnostics(module)).isEmpty();

        editor.change(module, "variable \"count_of\" { default = 1 }\n").diagnostics(module);

        assertThat(messages(editor.shown().getOrDefault(main, List.of())))
                .singleElement()
                .asString()
                .contains("no variable \"size\"");
    }

    @Test
    void a_module_without_a_caller_is_checked_with_unknown_inputs() {
        String module = """
                variable "names" { type = set(string) }
                variable "size" { type = number }
                variable "password" { sensitive = true }
                secret "password" { value = var.password }
                network "each" { for_each = var.names }
                variable "hosts" {}
                package "curl" {
                  names = ["curl"]
                  hosts = var.hosts
                }
                service "web" {
                  image    = "nginx:1.27"
                  replicas = var.size
                }
                """;
        assertThat(editor.open(main, module).diagnostics(main)).isEmpty();
        assertThat(editor.change(
                                main, module.replace("for_each = var.names", "").replace("hosts = var.hosts", ""))
                        .diagnostics(main))
                .isEmpty();
        assertThat(editor.change(main, module.replace("replicas", "replica")).diagnostics(main))
                .hasSize(1);
    }

    @Test
    void a_provider_is_checked_against_its_cached_schema() throws IOException {
        write(".terraform.lock.hcl", """
                provider "registry.opentofu.org/hashicorp/toy" {
                  version = "1.0.0"
                  hashes  = ["h1:abc"]
                }
                """);
        String text = CLUSTER + "resource \"toy_car\" \"a\" { colour = \"red\" }\n";
        Map<String, String> environment =
                Map.of("XDG_CACHE_HOME", directory.resolve(".cache").toString());
        try (EditorClient withCache = EditorClient.inProcess(environment, Components.real())) {
            assertThat(withCache.open(main, text).diagnostics(main)).isEmpty();

            String attribute = field(1, "color") + field(2, "\"string\"") + field(3, "The paint.") + OPTIONAL;
            String resourceType = field(1, "toy_car") + field(2, field(2, field(2, attribute)));
            write(CachedProviders.schemaFile(environment, "h1:abc").toString(), field(2, field(2, resourceType)));

            assertThat(messages(withCache.change(main, text).diagnostics(main)))
                    .singleElement()
                    .asString()
                    .contains("Did you mean \"color\"?");
            assertThat(withCache.change(main, text.replace("colour", "color")).diagnostics(main))
                    .isEmpty();
        }
    }

    /** Encodes a short text or message as a field of a protocol buffer. */
    private static String field(int number, String content) {
        return Character.toString((number << 3) | 2) + Character.toString(content.length()) + content;
    }

    @Test
    void a_warning_has_its_id_as_the_code() {
        assertThat(editor.open(main, CLUSTER + "variable \"size\" {}\n").diagnostics(main))
                .singleElement()
                .satisfies(warning -> {
                    assertThat(warning.getSeverity()).isEqualTo(DiagnosticSeverity.Warning);
                    assertThat(warning.getCode().getLeft()).isEqualTo("variable-not-set");
                });
    }

    @Test
    void the_selected_workspace_has_the_variables_of_its_own_file_only() throws IOException {
        new Workspace("staging", main.resolveSibling(".skep")).select();
        Files.writeString(main.resolveSibling("staging.skepvars"), "size = 1");
        Files.writeString(main.resolveSibling("production.skepvars"), "zone = 1");

        assertThat(editor.open(main, CLUSTER + "variable \"size\" {}\nvariable \"zone\" {}\n")
                        .diagnostics(main))
                .singleElement()
                .asString()
                .contains("variable-not-set", "zone");
    }

    @Test
    void an_error_of_the_planner_is_shown_at_its_block() {
        String text = CLUSTER + CLUSTER.replace("\"a\" {", "\"b\" {\n  name = \"a\"");

        assertThat(editor.open(main, "locals {}\n" + text).diagnostics(main))
                .isNotEmpty()
                .allMatch(diagnostic -> diagnostic.getRange().getStart().getLine() > 0, "is at a host");
    }

    @Test
    void an_error_about_no_block_is_shown_in_the_first_line() {
        assertThat(editor.open(main, "locals {}\n" + CLUSTER.replace("manager", "worker"))
                        .diagnostics(main))
                .singleElement()
                .extracting(Diagnostic::getRange)
                .isEqualTo(new Range(new Position(0, 0), new Position(0, 9)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            netwrok "a" {}                               | network "a" {}
            network "a" { internel = true }              | network "a" { internal = true }
            network "a" { internal = yes }               | network "a" { internal = true }
            output "a" { value = uper("😀") }            | output "a" { value = upper("😀") }
            output "a" { value = "x${var.sise}" }        | output "a" { value = "x${var.size}" }
            output "a" { value = size }                  | output "a" { value = var.size }
            output "a" { value = host.a.adress }         | output "a" { value = host.a.address }
            """)
    void a_suggestion_is_a_quick_fix(String wrong, String right) {
        String before = CLUSTER + "variable \"size\" { default = 1 }\n";
        TextDocument document = new TextDocument(main, before + wrong);
        List<Diagnostic> found = editor.open(main, document.text()).diagnostics(main);

        var fixes = EditorClient.await(editor.requests()
                .codeAction(new CodeActionParams(
                        EditorClient.id(main), found.getFirst().getRange(), new CodeActionContext(found))));

        assertThat(fixes).as("%s", found).hasSize(1);
        TextEdit edit = fixes.getFirst()
                .getRight()
                .getEdit()
                .getChanges()
                .getOrDefault(EditorClient.id(main).getUri(), List.of())
                .getFirst();
        assertThat(document.text()
                                .substring(
                                        before.length(),
                                        document.offsetOf(edit.getRange().getStart()))
                        + edit.getNewText()
                        + document.text()
                                .substring(document.offsetOf(edit.getRange().getEnd())))
                .isEqualTo(right);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image.pkr.hcl       | source "docker" "a" { image = 1 }
            variables.pkr.hcl   | variable "a" { default = env("A") }
            web.nomad.hcl       | job "web" {}
            docker-bake.hcl     | group "default" { targets = [] }
            terragrunt.hcl      | inputs = {
            .terraform.lock.hcl | provider "a/b/c" { version = 1 }
            env.hcl             | locals { stage = get_env("STAGE") }
            admin.hcl           | path "secret/*" { capabilities = [] }
            """)
    void a_file_of_another_tool_has_no_diagnostics(String name, String text) {
        Path file = directory.resolve(name);
        assertThat(editor.open(file, text).diagnostics(file)).isEmpty();
    }

    @Test
    void a_file_of_another_tool_has_no_diagnostics_beside_a_topology() throws IOException {
        write("main.hcl", CLUSTER);
        Path file = directory.resolve("web.nomad.hcl");

        editor.open(file, "job \"web\" {").diagnostics(file);

        assertThat(editor.shown()).isEmpty();
    }

    @Test
    void blocks_that_other_tools_have_too_are_checked_unless_such_a_tool_is_beside_them() throws IOException {
        String text = "variable \"a\" { default = env(\"A\") }\n";
        write("bake/docker-bake.hcl", "target \"a\" {}\n");
        Path foreign = write("bake/variables.hcl", text);
        Path own = write("module/variables.hcl", text);

        assertThat(editor.open(foreign).diagnostics(foreign)).isEmpty();
        assertThat(editor.open(own).diagnostics(own)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            encryption { passphrase = var.secret }                 |
            encryption { passphrase = "a${var.secret}" }           |
            encryption { passphrase = environment("UNSET") }       |
            encryption { passphrase = trimspace(program("pass")) } |
            encryption { fallback { passphrase = var.secret } }    |
            encryption { passphrase_file = var.plain }             |
            encryption { program = ["key", var.plain] }            |
            s3 { bucket = var.plain }                              |
            encryption { passphrase = "written" }                  | Secret in the topology
            encryption { program = ["key", var.secret] }           | Invalid program
            s3 { bucket = var.secret }                             | Unexpected sensitive value
            """)
    void a_setting_of_the_state_is_no_error_for_being_unknown(String setting, @Nullable String error) {
        String text = CLUSTER + "variable \"secret\" { sensitive = true }\nvariable \"plain\" {}\n"
                + "skep {\n  state {\n    " + setting + "\n  }\n}\n";

        assertThat(editor.open(main, text).diagnostics(main))
                .filteredOn(found -> found.getSeverity() == DiagnosticSeverity.Error)
                .map(found -> found.getMessage().getLeft().lines().findFirst().orElseThrow())
                .containsExactlyElementsOf(Stream.ofNullable(error).toList());
    }

    @Test
    void a_node_whose_role_is_unknown_may_be_the_manager() {
        String text = CLUSTER.replace("\"manager\"", "var.role") + "variable \"role\" {}\n";

        assertThat(editor.open(main, text).diagnostics(main))
                .isNotEmpty()
                .noneMatch(found -> found.getSeverity() == DiagnosticSeverity.Error);
    }
}
