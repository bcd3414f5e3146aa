package io.skep.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditorNavigationTest {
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
    void a_hover_describes_a_field_and_what_changing_it_does() {
        assertThat(editor.hover("network \"🐝\" { dri‸ver = "))
                .startsWith("driver: ")
                .contains("Default: \"overlay\"", "Changing it replaces the resource.");
        assertThat(editor.hover("service \"a\" {\r\n  ‸image = 1\r\n")).contains("string", "Required.", "in place");
        assertThat(editor.hover("service \"a\" { cou‸nt = 1 }"))
                .contains("number of instances")
                .doesNotContain("Changing");
    }

    @Test
    void a_hover_describes_blocks_functions_references_and_inputs() {
        assertThat(editor.hover("vari‸able \"a\" {}")).contains("An input", "sensitive");
        assertThat(editor.hover("locals { a = low‸er(\"A\") }")).startsWith("lower(");
        assertThat(editor.hover("locals { a = \"🐝${var.grö‸ße}\" }"))
                .isEqualTo("größe: number\n\nHow many 🐝.\n\nDefault: 3");
        assertThat(editor.hover("module \"a\" {\n  source = \"./modules/app\"\n  po‸rt = 1"))
                .contains("Where it listens.", "Required.");
        assertThat(editor.hover("# ser‸vice")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "default = \"hunter2\"\n  sensitive = true\n}",
                "default = \"hunter2\"\n  ephemeral = true\n}",
                "default = \"hunter2\"\n  sensitive\n}",
                "default = \"hunter2\" }\n  sensitive = true\n}",
                "default = \"hunter2\"\n  sensitive = false || true\n}",
                "type = string, default = \"hunter2\", sensitive = true }",
                "type = object({ a = optional(string, \"hunter2\") })\n  sensitive = true\n}"
            })
    void no_answer_shows_a_secret(String body) {
        String declaration = "variable \"key\" {\n  " + body + "\n";

        assertThat(editor.hover(declaration + "locals { a = var.k‸ey }"))
                .startsWith("key: ")
                .doesNotContain("hunter2");
        assertThat(editor.hover("locals { a = local.to‸ken }")).isEqualTo("token: local value");
        assertThat(editor.completions("main.hcl", declaration + "locals { a = var.‸ }")
                        .toString())
                .doesNotContain("hunter2");
        assertThat(editor.outline("main.hcl", declaration).toString()).doesNotContain("hunter2");
    }

    @Test
    void a_reference_leads_to_its_declaration() {
        assertThat(editor.definitions("locals { a = \"🐝${var.pass‸word")).containsExactly("variables.hcl:5:10");
        assertThat(editor.definitions("locals { a = local.‸token }")).containsExactly("variables.hcl:9:9");
        assertThat(editor.definitions("\r\n/* 🐝 */ host \"a\" {}\r\nlocals { b = host.a‸.address }"))
                .containsExactly("main.hcl:1:15");
        assertThat(editor.definitions("a.skepvars", "pass‸word = 1")).containsExactly("variables.hcl:5:10");
        assertThat(editor.definitions("locals { a = var.mis‸sing }")).isEmpty();
    }

    @Test
    void a_call_of_a_module_leads_to_its_files() {
        String call = "module \"app\" {\n  source = \"./modules/app\"\n";
        assertThat(editor.definitions(call.replace("/app", "/a‸pp"))).containsExactly("modules/app/main.hcl:0:0");
        assertThat(editor.definitions(call + "  po‸rt = 1\n}")).containsExactly("modules/app/main.hcl:0:10");
        assertThat(editor.definitions(call + "}\nlocals { a = module.app.u‸rl }"))
                .containsExactly("modules/app/main.hcl:1:8");
        assertThat(editor.definitions(call + "}\nlocals { a = module.a‸pp.url }"))
                .containsExactly("main.hcl:0:8");
        assertThat(editor.definitions("module \"a\" {\n  source = \"skep/caddy\"\n  si‸tes = 1\n}"))
                .isEmpty();
    }

    @Test
    void a_half_typed_file_has_an_outline() {
        List<DocumentSymbol> outline = editor.outline(
                "main.hcl", "service \"🐝\" {\r\n  env = {\r\n  port {\r\n    target = \r\nswarm {}\r\n");

        assertThat(outline).extracting(DocumentSymbol::getName).containsExactly("service \"🐝\"", "swarm");
        List<DocumentSymbol> inService = outline.getFirst().getChildren();
        assertThat(inService).extracting(DocumentSymbol::getName).containsExactly("env", "port");
        assertThat(inService.getLast().getChildren())
                .extracting(DocumentSymbol::getName)
                .containsExactly("target");
        assertThat(outline.getFirst().getRange()).isEqualTo(new Range(new Position(0, 0), new Position(3, 13)));
    }

    @Test
    void formatting_keeps_line_endings_and_drops_a_byte_order_mark_as_fmt_does() {
        assertThat(editor.formatting("main.hcl", "\uFEFFlocals {\r\na=\"🐝\"\r\n}\r\n"))
                .containsExactly(new TextEdit(
                        new Range(new Position(0, 0), new Position(3, 0)), "locals {\r\n  a = \"🐝\"\r\n}\r\n"));
        assertThat(editor.formatting("a.skepvars", "a=1\n"))
                .extracting(TextEdit::getNewText)
                .containsExactly("a = 1\n");
        assertThat(editor.formatting("main.hcl", "locals {}\n")).isEmpty();
        assertThat(editor.formatting("main.hcl", "locals {\na=1\n")).isEmpty();
    }

    @Test
    void the_files_of_other_tools_are_left_alone() throws IOException {
        String text = "vari‸able \"a\" {\ndefault=1\n}\ntarget \"b\" {}\n";
        editor.save("docker-bake.hcl", text.replace(MarkedEditor.CURSOR, ""));

        for (String name : List.of("docker-bake.hcl", "unsaved.pkr.hcl", "main.tf", "topology.yaml")) {
            assertThat(editor.offered(name, text)).as(name).isEmpty();
            assertThat(editor.hover(name, text)).as(name).isEmpty();
            assertThat(editor.formatting(name, text)).as(name).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"locals {\nstage=get_env(\"STAGE\")\n}\n", "path \"secret/*\" {\ncapabilities=[]\n}\n"})
    void a_directory_of_another_tool_is_left_alone_until_it_gets_one_of_skeps_blocks(String text) throws IOException {
        editor.save("live/env.hcl", text);

        assertThat(editor.offered("live/env.hcl", text + "‸")).isEmpty();
        assertThat(editor.formatting("live/env.hcl", text)).isEmpty();
        assertThat(editor.offered("live/env.hcl", text + "service \"a\" { ‸ }")).contains("image");
    }

    @Test
    void an_empty_file_may_start_a_topology() throws IOException {
        editor.save("new/web.hcl", "# The shop\n");

        assertThat(editor.offered("new/web.hcl", "ser‸")).contains("service");
    }

    @Test
    void formatting_a_range_changes_only_its_lines() {
        String text = "locals {\r\na=\"🐝\"\r\nlong=2\r\n}\r\n";
        Position start = new Position(1, 0);
        TextEdit first = new TextEdit(new Range(start, new Position(1, 6)), "  a    = \"🐝\"");

        assertThat(editor.formatting("main.hcl", text, start, start)).containsExactly(first);
        assertThat(editor.formatting("main.hcl", text, start, new Position(2, 0)))
                .containsExactly(first);
        assertThat(editor.formatting("main.hcl", text, new Position(2, 3), new Position(99, 0)))
                .extracting(TextEdit::getNewText)
                .containsExactly("  long = 2");
        assertThat(editor.formatting("main.hcl", text + "{", start, start)).isEmpty();
    }

    @Test
    void a_part_of_a_stack_leads_to_its_compose_file() throws IOException {
        editor.save("app/compose.yaml", "include: [db.yaml]\n# 🐝\nservices:\n  web: {image: a}\n");
        editor.save("app/db.yaml", "volumes:\n  data:\n");
        String start = "stack \"s\" { compose = \"app/compose.yaml\" }\nlocals { a = stack.s.";

        assertThat(editor.definitions(start + "services.w‸eb.name }")).containsExactly("app/compose.yaml:3:2");
        assertThat(editor.definitions(start + "volumes.da‸ta }")).containsExactly("app/db.yaml:1:2");
    }

    @Test
    void a_key_of_an_object_has_a_definition_and_a_hover_without_secrets() throws IOException {
        String variable = "variable \"db\" {\n  type = object({ user = optional(string, \"app\") })\n";
        editor.save("db.hcl", variable + "}\n");
        String value = "db = { us‸er = 1 }";

        assertThat(editor.definitions("a.skepvars", value)).containsExactly("db.hcl:1:18");
        assertThat(editor.hover("a.skepvars", value)).isEqualTo("user: string\n\nDefault: \"app\"");
        editor.save("db.hcl", variable + "  sensitive = true\n}\n");
        assertThat(editor.hover("a.skepvars", value)).isEqualTo("user: string\n\nOptional.");
    }
}
