package io.skep.swarm.stack.compose.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.MergeTag;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import io.skep.swarm.stack.compose.yaml.YamlNode.ScalarKind;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeYamlReaderTest {

    private final Diagnostics diagnostics = new Diagnostics();

    private Mapping read(String text) {
        return ComposeYamlReader.read(new SourceFile("a.yaml", text), diagnostics)
                .orElseThrow();
    }

    @Test
    void records_the_location_of_every_key_and_value() {
        Mapping file = read("services:\n  web:\n    image: \"nginx\"\n    ports: [80]\n");

        Mapping web = file.mapping("services").mapping("web");
        assertThat(web.keyRange("image")).hasToString("a.yaml:3:5");
        assertThat(web.get("image").orElseThrow().range()).hasToString("a.yaml:3:12");
        assertThat(YamlNode.items(web.get("ports").orElseThrow()).getFirst().range())
                .hasToString("a.yaml:4:13");
    }

    @Test
    void counts_columns_in_code_points() {
        assertThat(read("\"ü😀\": x\n").get("ü😀").orElseThrow().range()).hasToString("a.yaml:1:7");
    }

    @ParameterizedTest
    @CsvSource({
        "yes, TEXT",
        "true, BOOLEAN",
        "1, NUMBER",
        "0440, NUMBER",
        "22:22, TEXT",
        "~, NULL",
        "1.5, NUMBER",
        "'\"1\"', TEXT"
    })
    void resolves_scalars_as_yaml_1_2(String yaml, ScalarKind kind) {
        assertThat(entry(read("a: " + yaml), "a").value())
                .isInstanceOfSatisfying(
                        Scalar.class, scalar -> assertThat(scalar.kind()).isEqualTo(kind));
    }

    @Test
    void explicit_keys_override_merge_keys_and_the_first_merged_mapping_wins() {
        Mapping file = read("""
                one: &one { a: 1, b: 1 }
                two: &two { b: 2, c: 2 }
                both:
                  c: own
                  <<: [*one, *two]
                """);

        Mapping both = file.mapping("both");
        assertThat(both.text("a")).contains("1");
        assertThat(both.text("b")).contains("1");
        assertThat(both.text("c")).contains("own");
        assertThat(both.keyRange("a")).hasToString("a.yaml:1:13");
    }

    @Test
    void keeps_compose_tags_and_rejects_other_tags() {
        Mapping file = read("a: !reset null\nb: !override [1]\nc: !mine x\n");

        assertThat(entry(file, "a").value().mergeTag()).isEqualTo(MergeTag.RESET);
        assertThat(entry(file, "b").value().mergeTag()).isEqualTo(MergeTag.OVERRIDE);
        assertThat(diagnostics.list())
                .singleElement()
                .hasToString("a.yaml:3:4: Unknown tag; Compose supports only the tags !reset and !override.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a: [1 | Invalid YAML",
                "a: 1\\na: 2 | Duplicate key",
                "- a | Invalid Compose file",
                "a: *b | Unknown alias",
                "a: 1\\n---\\nb: 2 | Multiple YAML documents"
            })
    void reports_invalid_documents(String text, String summary) {
        ComposeYamlReader.read(new SourceFile("a.yaml", text.replace("\\n", "\n")), diagnostics);

        assertThat(diagnostics.list())
                .singleElement()
                .extracting(diagnostic -> diagnostic.summary())
                .isEqualTo(summary);
    }

    @Test
    void limits_alias_expansion() {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int level = 1; level < 9; level++) {
            bomb.append("a%d: &a%d [*a%d, *a%d, *a%d, *a%d, *a%d]%n"
                    .formatted(level, level, level - 1, level - 1, level - 1, level - 1, level - 1));
        }
        ComposeYamlReader.read(new SourceFile("a.yaml", bomb.toString()), diagnostics);

        assertThat(diagnostics.list())
                .singleElement()
                .extracting(diagnostic -> diagnostic.summary())
                .isEqualTo("Too many aliases");
    }

    private static YamlNode.Entry entry(Mapping mapping, String key) {
        return Objects.requireNonNull(mapping.entries().get(key), key);
    }
}
