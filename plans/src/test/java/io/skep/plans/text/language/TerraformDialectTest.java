package io.skep.plans.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.eval.ExpressionPrinter;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the expressions whose results in Terraform's files are not those in skep's own. */
class TerraformDialectTest {
    private final List<Corpus.Entry> entries = Corpus.loadMatching("terraform-files.txt");

    @TempDir
    Path directory;

    @BeforeEach
    void writeFile() throws IOException {
        Files.writeString(directory.resolve("marked.txt"), "\uFEFFcafe\u0301 ${base64gzip(\"\")}");
    }

    @Test
    void a_tf_file_gives_opentofus_result() {
        assertThat(entries)
                .hasSizeGreaterThan(15)
                .allSatisfy(entry -> assertThat(evaluate(parse("main.tf", entry.expression())))
                        .isEqualTo(entry.terraform()));
    }

    @Test
    void an_expression_keeps_its_result_when_a_plan_stores_it() {
        assertThat(entries).isNotEmpty().allSatisfy(entry -> {
            String stored = ExpressionPrinter.print(parse("main.tf", entry.expression()));
            assertThat(evaluate(parse("(saved expression)", stored))).isEqualTo(entry.terraform());
        });
    }

    @Test
    void an_hcl_file_does_not_get_these_results() {
        assertThat(entries)
                .isNotEmpty()
                .allSatisfy(entry -> assertThat(evaluate(parse("main.hcl", entry.expression())))
                        .isNotEqualTo(entry.terraform()));
    }

    private static Expression parse(String file, String text) {
        return HclSyntax.parseExpression(new SourceFile(file, text.replace('¶', '\n')), new Diagnostics())
                .orElseThrow();
    }

    private String evaluate(Expression expression) {
        return JsonEncoder.encode(new Evaluator(Functions.in(directory)).evaluateOrThrow(expression, Scope.EMPTY));
    }
}
