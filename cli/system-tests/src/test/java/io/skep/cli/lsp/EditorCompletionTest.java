package io.skep.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CompletionCapabilities;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionItemCapabilities;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentClientCapabilities;
import org.eclipse.lsp4j.TextEdit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditorCompletionTest {
    @TempDir
    private Path directory;

    private MarkedEditor editor;

    @BeforeEach
    void start() throws IOException {
        editor = new MarkedEditor(directory);
        editor.save("variables.hcl", """
                variable "größe" {
                  type        = number
                  default     = 3
                  description = "How many 🐝."
                }
                variable "password" {
                  default   = "hunter2"
                  sensitive = true
                }
                locals { token = "hunter2" }
                """);
        editor.save("modules/app/main.hcl", """
                variable "port" { description = "Where it listens." }
                output "url" { value = "x" }
                """);
    }

    @AfterEach
    void stop() throws IOException {
        editor.close();
    }

    @Test
    void a_file_offers_the_top_level_blocks() {
        assertThat(editor.offered("swarm {}\nnetwork \"a\" {}\nse‸"))
                .contains("service", "host", "network", "variable", "module", "resource")
                .doesNotContain("swarm", "lifecycle", "dynamic");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service \"web\" {\n  image = \"🐝\"\n  port {}\n  ‸\n}\n",
                "service \"web\" {\r\n  image = \"🐝\"\r\n  rep‸\r\n",
                "\uFEFFservice \"web\" {\n  rep‸\n  image = \"a\"\nnetwork \"a\" {\n}\n",
                "network \"a\" {\n  labels = {\nservice \"web\" {\n  image = lower(\n  env = 1\n}\nservice \"b\" {\n  image = 1\n  ‸\n}",
                "network \"a\" {\n  driver = \"${var.\n}\n@ ]\nservice \"web\" {\n  image = \"a\n  update {\n  }\n  ‸\n}\n"
            })
    void a_block_offers_the_fields_that_it_lacks_even_if_the_file_does_not_parse(String text) {
        assertThat(editor.offered(text))
                .contains("replicas", "port", "count", "for_each", "depends_on", "lifecycle", "dynamic")
                .doesNotContain("image", "service");
    }

    @Test
    void a_host_offers_the_drivers_and_the_settings_of_its_own() {
        assertThat(editor.offered("host \"a\" {\n  driver \"‸")).contains("generic", "aws");
        assertThat(editor.offered("host \"a\" {\n  driver ‸\n}")).contains("\"generic\"");
        assertThat(editor.offered("host \"a\" {\n  driver \"generic\" {\n    ‸"))
                .contains("address")
                .doesNotContain("region");
    }

    @Test
    void a_field_offers_its_allowed_values() {
        assertThat(editor.offered("host \"a\" {\n  swarm { role = \"ma‸\" }\n}"))
                .containsExactlyInAnyOrder("manager", "worker");
        assertThat(editor.offered("host \"a\" {\n  swarm {\n    role = ‸\n")).contains("\"manager\"", "var");
        assertThat(editor.offered("network \"a\" { attachable = ‸ }")).contains("true", "false");
        assertThat(editor.offered("skep {\n  state {\n    ‸")).contains("s3", "postgres", "encryption");
        assertThat(editor.offered("module \"a\" {\n  source = \"‸\"\n}"))
                .contains("skep/caddy", "skep/nfs")
                .doesNotContain("");
    }

    @Test
    void a_module_offers_its_inputs_and_outputs() {
        String call = "module \"app\" {\n  source = \"./modules/app\"\n";
        assertThat(editor.offered(call + "  ‸")).contains("port", "for_each").doesNotContain("source");
        assertThat(editor.offered(call + "}\nlocals { a = module.app.‸ }")).containsExactly("url");
        assertThat(editor.offered("module \"a\" {\n  source = \"skep/caddy\"\n  ‸\n}"))
                .contains("sites");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "var.‸",
                "var.gr‸\n}",
                "\"🐝 ${var.‸}\"\n}",
                "\"${var.‸\n}\n",
                "\"${var.‸\"\r\n}",
                "<<EOT\n  ${var.‸}\nEOT\n}",
                "lower([var.‸\n  replicas = 1\n}",
                "{ a = 1 > 2 ? var.‸ }\n}",
                "\"%{ if var.‸ }\"\n}"
            })
    void a_reference_offers_the_variables_of_other_files(String value) {
        assertThat(editor.offered("service \"a\" {\n  image = " + value)).containsExactly("größe", "password");
    }

    @Test
    void unsaved_text_of_other_files_counts() {
        editor.open("variables.hcl", "locals {\n  edited = \n");
        editor.open("new.hcl", "locals { unsaved = 1 }");

        assertThat(editor.offered("output \"a\" { value = local.‸ }")).containsExactlyInAnyOrder("edited", "unsaved");
    }

    @Test
    void a_reference_offers_resources_and_their_attributes() {
        String start =
                "host \"one\" {}\nhost \"many\" { count = 2 }\nstack \"s\" {}\nresource \"dns_a\" \"www\" {}\nlocals {\n  a = ";
        assertThat(editor.offered(start + "‸"))
                .contains("host", "var", "path", "dns_a", "lower")
                .doesNotContain("each", "service");
        assertThat(editor.offered(start + "host.‸")).containsExactly("one", "many");
        assertThat(editor.offered(start + "host.one.‸")).contains("address", "name");
        assertThat(editor.offered(start + "host.many[local.i[0]].‸")).contains("address");
        assertThat(editor.offered(start + "host.many.*.‸")).contains("address");
        assertThat(editor.offered(start + "host.many.‸")).isEmpty();
        assertThat(editor.offered(start + "stack.s.‸")).contains("services");
        assertThat(editor.offered(start + "dns_a.‸")).containsExactly("www");
        assertThat(editor.offered(start + "path.‸")).contains("module");
        assertThat(editor.offered(start + "[for key, bee in var.a : ‸")).contains("key", "bee");
    }

    @Test
    void a_repeated_block_offers_its_element() {
        assertThat(editor.offered("service \"a\" {\n  for_each = []\n  image = each.‸"))
                .containsExactly("key", "value");
        assertThat(editor.offered("service \"a\" {\n  image = count.‸\n  count = 2\n}"))
                .containsExactly("index");
        String content = "service \"a\" {\n  dynamic \"port\" {\n    content {\n      ";
        assertThat(editor.offered(content + "‸")).contains("target", "published");
        assertThat(editor.offered(content + "target = port.‸")).containsExactly("key", "value");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# var.‸\n}",
                "/* ‸ */\n}",
                "/* ‸",
                "image = \"a\" // ‸",
                "image = \"var.‸\"\n}",
                "image = \"${1} var.‸",
                "image = <<EOT\nvar.‸\nEOT\n}",
                "image = \"$${var.‸}\"\n}",
                "env = { ‸ }\n}",
                "replicas = 1 ‸\n}",
                "port { target = 1‸ }\n}",
                "replicas = 1‸\n}"
            })
    void comments_and_plain_text_offer_nothing(String rest) {
        assertThat(editor.offered("service \"a\" {\n  " + rest)).isEmpty();
    }

    @Test
    void variable_files_and_tests_offer_the_variables() {
        assertThat(editor.offered("prod.skepvars", "password = \"a\"\n‸")).containsExactly("größe");
        assertThat(editor.offered("tests/a.skeptest.hcl", "run \"a\" {\n  ‸")).contains("command", "assert");
        assertThat(editor.offered("tests/a.skeptest.hcl", "run \"a\" {\n  variables {\n    ‸"))
                .containsExactly("größe", "password");
    }

    @Test
    void a_completion_replaces_the_word_under_the_cursor_and_is_documented() {
        CompletionItem item = named("größe", editor.completions("main.hcl", "locals {\r\n  a = \"🐝${var.g‸r}\"\r\n}"));

        assertThat(item.getTextEdit().getLeft())
                .isEqualTo(new TextEdit(new Range(new Position(1, 15), new Position(1, 17)), "größe"));
        assertThat(item.getDetail()).isEqualTo("number");
        assertThat(item.getDocumentation().getLeft()).contains("How many 🐝.");
        assertThat(named("lower", editor.completions("main.hcl", "locals { a = ‸ }"))
                        .getDetail())
                .startsWith("lower(");
    }

    @Test
    void only_an_editor_that_supports_snippets_gets_labels_and_required_fields() throws IOException {
        TextDocumentClientCapabilities text = new TextDocumentClientCapabilities();
        text.setCompletion(new CompletionCapabilities(new CompletionItemCapabilities(true)));
        ClientCapabilities supported = new ClientCapabilities();
        supported.setTextDocument(text);

        try (MarkedEditor capable = new MarkedEditor(directory, supported)) {
            assertThat(inserted("output", capable, "‸")).isEqualTo("output \"${1:name}\" {\n\tvalue = $2\n}");
            assertThat(inserted("host", capable, "‸")).startsWith("host \"${1:name}\" {\n\tdriver \"${2|");
            assertThat(inserted("image", capable, "service \"a\" { im‸ }")).isEqualTo("image = ");
            assertThat(inserted("image", capable, "service \"a\" { im‸ = 1 }")).isEqualTo("image");
        }
        assertThat(inserted("output", editor, "‸")).isEqualTo("output");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"compose.yaml\"",
                "[\"${path.module}/compose.yaml\", \"missing.yaml\"]",
                "local.files",
                "var.file"
            })
    void a_stack_offers_its_parts_and_their_attributes(String compose) throws IOException {
        editor.save("files.hcl", """
                variable "file" { default = "compose.yaml" }
                locals { files = concat(local.files, true ? [var.file] : []) }
                """);
        editor.save("db.yaml", "services: {db: {image: \"db:${TAG:?}\"}}\nvolumes: {data: }\n");
        editor.open("compose.yaml", "include: [db.yaml]\nservices: {web: {}, a.b: {}}\nnetworks: {back: }\n");
        String start = "stack \"s\" { compose = " + compose + " }\nlocals {\n  a = stack.s.";

        assertThat(editor.offered(start + "services.‸")).containsExactlyInAnyOrder("web", "db");
        assertThat(editor.offered(start + "networks.‸")).containsExactly("back", "default");
        assertThat(editor.offered(start + "volumes.‸")).containsExactly("data");
        assertThat(editor.offered(start + "services.web.‸")).contains("name", "image");
        assertThat(editor.offered(start + "services[\"a.b\"].‸")).contains("name", "image");
        assertThat(editor.offered(start + "volumes.data.‸")).containsExactly("name");
        assertThat(editor.offered(start + "services.web.name.‸")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ \"a.org\" = { port = 1, ‸ } }\n}",
                "{\n    (var.a) = {\n      se‸\n      \"port\" : 1\n    }\n  }\n}",
                "{\n    a = { proxy = 1 }\n    b = {\n      port = 1\n      ‸",
                "merge(local.a, { a = { ser‸vice = 1, port = 1 } })\n}",
                "{ for name in var.a : name => { port = 1, ‸ } }\n}"
            })
    void a_site_offers_the_keys_that_it_lacks(String sites) {
        assertThat(editor.offered("module \"a\" {\n  source = \"skep/caddy\"\n  sites = " + sites))
                .containsExactly("service", "directives", "proxy");
    }

    @Test
    void the_type_of_a_variable_gives_the_keys_of_its_objects() {
        String variable = "variable \"db\" {\n  type = object({ disks = optional(list(object({ size = number }))) })\n";

        assertThat(editor.offered(variable + "  default = { ‸ }\n}")).containsExactly("disks");
        assertThat(editor.offered(variable + "}\nlocals { a = var.db.‸ }")).containsExactly("disks");
        assertThat(editor.offered(variable + "}\nlocals { a = var.db.disks[0].‸ }"))
                .containsExactly("size");
        assertThat(editor.offered("a.skepvars", "db = { disks = [{ size = 1 }, { ‸ }] }"))
                .containsExactly("size");
        assertThat(editor.offered("a.skepvars", "db = { other = [{ ‸ }] }")).isEmpty();
        assertThat(editor.offered("a.skepvars", "db = keys({ ‸ })")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "published = 80 ‸}",
                "published = var.a  ta‸ }",
                "published = \"80\"  ‸target = 1 }",
                "ta‸  published = 80 }",
                "published = max(1)  ‸"
            })
    void a_block_of_one_line_offers_its_other_fields(String rest) {
        assertThat(editor.offered("service \"a\" {\n  port { " + rest + "\n}\n"))
                .contains("target")
                .doesNotContain("published", "var");
    }

    @Test
    void each_field_in_a_block_of_one_line_has_its_own_value() {
        assertThat(editor.offered("service \"a\" { image = \"a\"  mode = \"‸\" }"))
                .contains("global");
        assertThat(editor.offered("service \"a\" { image = var.‸  replicas = 1 }"))
                .contains("größe");
        assertThat(editor.offered("module \"a\" { source = \"./modules/app\"  po‸ }"))
                .contains("port");
    }

    private static String inserted(String label, MarkedEditor asked, String marked) {
        return named(label, asked.completions("main.hcl", marked))
                .getTextEdit()
                .getLeft()
                .getNewText();
    }

    private static CompletionItem named(String label, List<CompletionItem> items) {
        return items.stream()
                .filter(item -> item.getLabel().equals(label))
                .findFirst()
                .orElseThrow();
    }
}
