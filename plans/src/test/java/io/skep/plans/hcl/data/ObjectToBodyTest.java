package io.skep.plans.hcl.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.SyntaxPrinter;
import org.junit.jupiter.api.Test;

class ObjectToBodyTest {
    private static final String HCL = """
            host "bravo" {
              name = "b-${x}"
              driver "generic" { address = "10.0.0.1" }
              engine { version = 28.5 }
            }
            host "charlie" {
              driver "lab" {}
            }
            swarm {}
            """;

    @Test
    void hcl_yaml_and_json_produce_the_same_tree() {
        String yaml = """
                host:
                  bravo:
                    name: b-${x}
                    driver:
                      generic: {address: 10.0.0.1}
                    engine:
                      version: 28.5
                  charlie:
                    driver: {lab: {}}
                swarm: {}
                """;
        String json = """
                {"host": {"bravo": {"name": "b-${x}", "driver": {"generic": {"address": "10.0.0.1"}},
                  "engine": {"version": 28.5}}, "charlie": {"driver": {"lab": {}}}}, "swarm": {}}
                """;
        String expected = SyntaxPrinter.print(DataSnippets.read("t.hcl", HCL));
        assertThat(SyntaxPrinter.print(DataSnippets.read("t.yaml", yaml))).isEqualTo(expected);
        assertThat(SyntaxPrinter.print(DataSnippets.read("t.json", json))).isEqualTo(expected);
    }

    @Test
    void a_list_produces_several_blocks() {
        Body body = DataSnippets.read("t.yaml", "host:\n- a: {driver: [{lab: {}}, {lab: {x: 1}}]}\n- b: [{}, {}]\n");
        assertThat(SyntaxPrinter.print(body))
                .isEqualTo(
                        "host \"a\" { driver \"lab\" {  }; driver \"lab\" { x = 1 } }; host \"b\" {  }; host \"b\" {  }");
    }

    @Test
    void blocks_have_source_ranges() {
        Block host = DataSnippets.read("t.yaml", "host:\n  a:\n    engine: {x: 1}\n")
                .blocks()
                .getFirst();
        assertThat(host.typeRange()).hasToString("t.yaml:1:1");
        assertThat(host.header()).hasToString("t.yaml:2:3");
        assertThat(host.range().end().line()).isEqualTo(3);
        assertThat(host.body().blocks().getFirst().range()).hasToString("t.yaml:3:5");
    }

    @Test
    void names_that_are_not_block_types_remain_attributes() {
        assertThat(SyntaxPrinter.print(DataSnippets.read("t.yaml", "engine: {a: 1}\n")))
                .isEqualTo("engine = {'a' = 1}");
    }

    @Test
    void rejects_values_that_cannot_be_blocks() {
        assertThat(DataSnippets.diagnosticsOf("t.yaml", "host: 3\nswarm:\n"))
                .extracting(DataSnippets::summarize)
                .containsExactly("1:7-8 Invalid block", "2:7-7 Invalid block");
        assertThat(DataSnippets.diagnosticsOf("t.yaml", "host: {a: x, \"${b}\": {}}\n"))
                .extracting(DataSnippets::summarize)
                .containsExactly("1:14-20 Template not allowed in name", "1:11-12 Invalid block");
    }

    @Test
    void reads_comments_and_lists_of_bodies_according_to_the_hcl_json_specification() {
        Body body = DataSnippets.read("t.json", """
                [{"//": "the first", "a": 1, "host": {"x": {"//": ["any", {"value": "${"}], "b": 2}}},
                 {"//": null, "host": [{"y": [{"c": 3}, {}]}, {"x": {}}]}]
                """.replace(", {\"value\": \"${\"}", ""));
        assertThat(SyntaxPrinter.print(body))
                .isEqualTo("a = 1; host \"x\" { b = 2 }; host \"y\" { c = 3 }; host \"y\" {  }; host \"x\" {  }");
    }

    @Test
    void json_allows_repeated_block_type_and_comment_keys() {
        String json = """
                {"//": "one", "host": {"b": {}}, "swarm": {}, "//": "two", "host": {"a": {}}}
                """;

        assertThat(SyntaxPrinter.print(DataSnippets.read("t.json", json)))
                .isEqualTo(SyntaxPrinter.print(DataSnippets.read("t.hcl", "host \"b\" {}\nswarm {}\nhost \"a\" {}\n")));
    }

    @Test
    void rejects_an_attribute_set_in_two_bodies_of_a_list() {
        assertThat(DataSnippets.diagnosticsOf("t.json", "[{\"a\": 1},\n {\"a\": 2}]"))
                .extracting(DataSnippets::summarize)
                .containsExactly("2:3-6 Attribute redefined");
    }
}
