package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan knows of expressions over values that are known only after apply. */
class PartlyKnownValuesTest {
    private static final String UNKNOWN = """
            resource "terraform_data" "text" { input = "b" }
            resource "terraform_data" "flag" { input = true }
            resource "terraform_data" "thing" { input = { name = "n", tags = ["x", "y"] } }
            locals {
              text  = terraform_data.text.output
              flag  = terraform_data.flag.output
              thing = terraform_data.thing.output
              words = split(",", local.text)
            }
            """;

    private ProviderProject project;

    @BeforeEach
    void createProject(@TempDir Path directory) {
        project = new ProviderProject(directory, Components.real());
    }

    /** Returns a resource for each condition, which the plan must know in order to count it. */
    private static String counted(List<String> conditions) {
        StringBuilder text = new StringBuilder(UNKNOWN);
        for (int index = 0; index < conditions.size(); index++) {
            text.append("resource \"terraform_data\" \"c%d\" { count = (%s) ? 1 : 0 }\n"
                    .formatted(index, conditions.get(index)));
        }
        return text.toString();
    }

    private void assertKnownToHold(String table) throws IOException {
        List<String> conditions = table.lines().toList();
        project.write(counted(conditions)).apply();
        assertThat(project.run(0, "state", "list").split(" "))
                .filteredOn(address -> address.endsWith("[0]"))
                .hasSameSizeAs(conditions);
        project.assertNoChanges();
    }

    @Test
    void the_output_of_terraform_data_has_the_type_and_shape_of_its_input() throws IOException {
        assertKnownToHold("""
                flatten(["a", [local.text, local.thing]])[0] == "a"
                length(local.thing.tags) == 2
                keys(local.thing) == ["name", "tags"]
                length(merge(local.thing, { size = 1 })) == 3
                try(local.thing.missing, "none") == "none"
                !can(local.thing.tags[2])
                !can(local.text[0])
                length([for tag in (true ? reverse(local.thing.tags) : local.words) : tag]) == 2
                """);
    }

    @Test
    void known_elements_decide_a_function() throws IOException {
        assertKnownToHold("""
                lookup({ a = "x" }, "a", local.text) == "x"
                index(["z", "a", local.text], "a") == 1
                !contains(["id-${local.text}"], "a")
                !alltrue([false, local.flag])
                anytrue([local.flag, true])
                length(sort(["a", local.text])) == 2
                ["a", local.text] != ["z", local.text]
                startswith("id-${local.text}", "id")
                format("id-%s", local.text) != ""
                jsonencode([local.text]) != ""
                """);
    }

    @Test
    void an_unknown_element_keeps_its_type() throws IOException {
        assertKnownToHold("""
                length(flatten([element(distinct(local.words), 0)])) == 1
                length(flatten([lookup(zipmap(local.words, ["v"]), "b", "none")])) == 1
                length(flatten([[{ a = local.text }, { a = "z" }][length(local.words)].a])) == 1
                length(upper(local.text)[*]) == 1
                (false ? try(local.text, "none") : 3) == "3"
                tomap({ a = try(local.text, local.thing.name, "none"), n = 1 }).n == "1"
                """);
    }

    @Test
    void an_unknown_condition_keeps_what_both_results_share() throws IOException {
        assertKnownToHold("""
                (local.flag ? 1 : 1) == 1
                length(local.flag ? [] : []) == 0
                length(local.flag ? ["a"] : ["b"]) == 1
                keys(local.flag ? { a = 1 } : { a = 2 }) == ["a"]
                """);
    }

    @Test
    void a_list_whose_element_type_is_not_known_yet_is_still_converted() throws IOException {
        project.write("""
                resource "terraform_data" "numbers" { input = [1, 2] }
                output "first" { value = jsonencode(true ? reverse(terraform_data.numbers.output) : ["a"]) }
                output "second" { value = jsonencode(true ? [1] : concat(terraform_data.words.output, [])) }
                resource "terraform_data" "words" { input = ["a"] }
                """).apply();

        assertThat(project.run(0, "output", "-raw", "first").strip()).isEqualTo("[\"2\",\"1\"]");
        assertThat(project.run(0, "output", "-raw", "second").strip()).isEqualTo("[\"1\"]");
    }

    @Test
    void a_fallback_that_is_not_needed_runs_no_program(@TempDir Path directory) throws IOException {
        Path trace = directory.resolve("ran");
        project.write(UNKNOWN
                        + "output \"o\" { value = try(local.text, nonsensitive(program(\"/bin/touch\", \"%s\"))) }"
                                .formatted(trace))
                .apply();

        assertThat(trace).doesNotExist();
    }

    @Test
    void what_an_unknown_part_decides_stays_unknown() throws IOException {
        for (String condition : List.of(
                "index([local.text, \"a\"], \"a\") == 1",
                "contains([local.text], \"a\")",
                "alltrue([true, local.flag])",
                "sort([\"a\", local.text])[0] == \"a\"",
                "startswith(\"id-${local.text}\", \"id-b\")",
                "length(local.flag ? [\"a\"] : []) == 1",
                "length(try(local.thing.tags, [])) == 2",
                "length(local.words) == 1")) {
            assertThat(project.write(counted(List.of(condition))).run(1, "plan"))
                    .as(condition)
                    .contains("count known only after apply");
        }
    }
}
