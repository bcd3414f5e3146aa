package io.skep.plans.hcl.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that the formatter matches {@code terraform fmt}: its recorded output, and that of the pinned Terraform. */
class TerraformFmtTest {
    private static final Path TERRAFORM = Path.of(System.getProperty("skep.home"), "target/terraform/bin/terraform");

    @TempDir
    private Path directory;

    static List<Corpus.Case> recorded() {
        return Corpus.recordedCases();
    }

    @Test
    void the_corpus_has_more_than_a_hundred_cases() {
        assertThat(recorded()).hasSizeGreaterThan(100);
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void matches_the_recorded_terraform_output(Corpus.Case testCase) {
        assertThat(format(testCase.input())).isEqualTo(testCase.formatted());
    }

    @Tag("slow")
    @Tag("providers")
    @Test
    void the_recorded_output_is_what_terraform_prints() throws IOException, InterruptedException {
        List<Corpus.Case> cases = recorded();

        assertThat(formatWithTerraform(cases))
                .isEqualTo(cases.stream().map(Corpus.Case::formatted).toList());
    }

    @Test
    void preserves_unquoted_labels_and_interpolation_only_strings() {
        assertThat(format("a  b{x=\"${ y }\"}\nvariable z { type=\"string\" }\n"))
                .isEqualTo("a b { x = \"${y}\" }\nvariable z { type = \"string\" }\n");
    }

    @Test
    void separates_items_on_one_line_with_two_spaces() {
        assertThat(format("a {x=1 yy = 2    b {z=3 u=[4 ,5]}}\n"))
                .isEqualTo("a { x = 1  yy = 2  b { z = 3  u = [4, 5] } }\n");
    }

    @Test
    void removes_trailing_whitespace_at_the_end_of_the_file() {
        assertThat(format("a=1  ")).isEqualTo("a = 1");
        assertThat(format("  ")).isEmpty();
    }

    /** Formats all cases with a single run of Terraform. */
    private List<String> formatWithTerraform(List<Corpus.Case> cases) throws IOException, InterruptedException {
        for (int index = 0; index < cases.size(); index++) {
            Files.writeString(directory.resolve(index + ".tf"), cases.get(index).input());
        }
        ProcessBuilder builder = new ProcessBuilder(TERRAFORM.toString(), "fmt", "-list=false", directory.toString());
        builder.environment().put("CHECKPOINT_DISABLE", "1");
        builder.environment().put("TF_CLI_CONFIG_FILE", "/dev/null");
        Process terraform = builder.redirectErrorStream(true).start();
        String output = new String(terraform.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        assertThat(terraform.waitFor()).as(output).isZero();
        List<String> outputs = new ArrayList<>();
        for (int index = 0; index < cases.size(); index++) {
            outputs.add(Files.readString(directory.resolve(index + ".tf")));
        }
        return outputs;
    }

    private static String format(String text) {
        Diagnostics diagnostics = new Diagnostics();
        Optional<String> formatted = HclFormatter.format(new SourceFile("test.hcl", text), diagnostics);
        assertThat(diagnostics.list()).isEmpty();
        return formatted.orElseThrow();
    }
}
