package io.skep.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.manual.ManualPage.PageBlock;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The examples of the manual and of {@code examples/} are valid for Terraform's parser too, so that tools for HCL can read what users
 * copy. skep's parser accepts more: a block that shares a line with one of its braces may hold anything. For Terraform, such a block
 * must fit on one line, and hold a single attribute.
 */
class TerraformSyntaxTest {
    @Test
    void the_pages_show_only_blocks_that_terraform_accepts() throws IOException {
        List<String> names = new ArrayList<>(ManualPage.names());
        examples(".md")
                .forEach(page -> names.add(ManualPage.home().relativize(page).toString()));

        List<String> problems = new ArrayList<>();
        for (String name : names) {
            ManualPage page = ManualPage.read(name);
            for (PageBlock block : page.blocks()) {
                problemsOf(block).forEach(problem -> problems.add(page.placeOf(block) + ": " + problem));
            }
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void the_example_projects_have_only_blocks_that_terraform_accepts() throws IOException {
        assertThat(examples(".hcl"))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(problemsOfFile(Files.readString(file)))
                        .as(file.toString())
                        .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a { b = 1  c = 2 }",
                "a { b {} }",
                "a {\n  b { c = 1  d = 2 }\n}",
                "a { b = 1\n}",
                "a {\n  b = 1 }",
                "a {"
            })
    void finds_what_terraform_rejects(String text) {
        assertThat(problemsOfFile(text + "\n")).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a {}", "a { b = { c = 1, d = 2 } }", "a { b = [\n1,\n] }", "a { # why\n  b {}\n}"})
    void accepts_what_terraform_accepts(String text) {
        assertThat(problemsOfFile(text + "\n")).isEmpty();
    }

    @Test
    void finds_a_rejected_block_in_a_diff() {
        var diff = new PageBlock("diff", List.of(), "   }\n+  port { target = 80  published = 80 }\n", 0);

        assertThat(problemsOf(diff)).containsExactly("write each attribute and block of port on its own line");
    }

    private static List<String> problemsOf(PageBlock block) {
        return switch (block.language()) {
            case "hcl" -> problemsOfFile(block.body());
            case "diff" ->
                block.body()
                        .lines()
                        .filter(line -> !line.isEmpty())
                        .flatMap(line -> problemsOfLine(line.substring(1)).stream())
                        .toList();
            default -> List.of();
        };
    }

    private static List<String> problemsOfFile(String text) {
        Diagnostics diagnostics = new Diagnostics();
        Body body = parse(text, diagnostics);
        return diagnostics.hasErrors() ? List.of("not HCL: " + diagnostics.list()) : crowdedBlocks(body);
    }

    /** A diff is a fragment, and may be YAML, so only a line that is HCL by itself can be judged. */
    private static List<String> problemsOfLine(String line) {
        Diagnostics diagnostics = new Diagnostics();
        Body body = parse(line + "\n", diagnostics);
        return diagnostics.hasErrors() ? List.of() : crowdedBlocks(body);
    }

    private static Body parse(String text, Diagnostics diagnostics) {
        return HclSyntax.parseHcl(new SourceFile("example.hcl", text), diagnostics)
                .body();
    }

    private static List<String> crowdedBlocks(Body body) {
        List<String> problems = new ArrayList<>();
        for (Block block : body.blocks()) {
            if (isCrowded(block.body())) {
                problems.add("write each attribute and block of " + block.title() + " on its own line");
            }
            problems.addAll(crowdedBlocks(block.body()));
        }
        return problems;
    }

    private static boolean isCrowded(Body body) {
        List<SourceRange> items = Stream.concat(
                        body.attributes().stream().map(AttributeSyntax::range),
                        body.blocks().stream().map(Block::range))
                .toList();
        boolean followsBrace = items.stream()
                .anyMatch(item -> item.start().line() == body.range().start().line());
        boolean precedesBrace = items.stream()
                .anyMatch(item -> item.end().line() == body.range().end().line());
        boolean isOneLiner = followsBrace
                && precedesBrace
                && items.size() == 1
                && body.blocks().isEmpty();
        return (followsBrace || precedesBrace) && !isOneLiner;
    }

    private static List<Path> examples(String extension) throws IOException {
        try (Stream<Path> files = Files.walk(ManualPage.home().resolve("examples"))) {
            // A run of an example leaves downloaded modules in .skep and .terraform.
            return files.filter(file -> file.toString().endsWith(extension))
                    .filter(file ->
                            !ManualPage.home().relativize(file).toString().contains("/."))
                    .toList();
        }
    }
}
