package io.skep.plans.hcl.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that the formatter matches {@code terraform fmt}: its recorded output and, if Terraform is installed, its
 * current output.
 */
class TerraformFmtTest {
    /** Supplies the expected formatting of a case. */
    private interface Oracle {
        String format(Corpus.Case testCase) throws IOException;
    }

    private static final Path TERRAFORM = findOnPath("terraform").orElse(Path.of(""));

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

    @Test
    void matches_the_output_of_an_installed_terraform() throws IOException, InterruptedException {
        Oracle oracle = TERRAFORM.toString().isEmpty() ? Corpus.Case::formatted : installedTerraform();
        for (Corpus.Case testCase : recorded()) {
            assertThat(format(testCase.input())).as(testCase.name()).isEqualTo(oracle.format(testCase));
        }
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

    /** Formats all cases with a single run of the installed Terraform. */
    private Oracle installedTerraform() throws IOException, InterruptedException {
        List<Corpus.Case> cases = recorded();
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
        return testCase -> outputs.get(cases.indexOf(testCase));
    }

    private static Optional<Path> findOnPath(String program) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(pathEntry -> Path.of(pathEntry, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static String format(String text) {
        Diagnostics diagnostics = new Diagnostics();
        Optional<String> formatted = HclFormatter.format(new SourceFile("test.hcl", text), diagnostics);
        assertThat(diagnostics.list()).isEmpty();
        return formatted.orElseThrow();
    }
}
