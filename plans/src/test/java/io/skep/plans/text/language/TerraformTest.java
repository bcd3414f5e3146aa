package io.skep.plans.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Terraform, and compares its results with the corpus that {@link ConsoleTest} uses. */
@Tag("slow")
@Tag("providers")
class TerraformTest {

    private static final Path TERRAFORM = Path.of(System.getProperty("skep.home"), "target/terraform/bin/terraform");
    private static final int BATCH_SIZE = 100;
    private static final Set<String> NON_SYNTAX_ERRORS = Set.of("Unsupported argument", "Unsupported block type");

    @TempDir
    Path directory;

    @Test
    void recorded_expression_results_match_terraform() throws Exception {
        List<Corpus.Entry> all = new ArrayList<>(Corpus.loadMatching("console.txt"));
        all.addAll(Corpus.loadDifferences("differences.txt"));
        assertThat(all).isNotEmpty();
        copyFiles();
        List<Corpus.Entry> batchable = all.stream()
                .filter(entry -> !entry.terraform().equals(Corpus.STATIC) && !needsSeparateRun(entry.terraform()))
                .toList();
        List<String> mismatches = new ArrayList<>();
        for (int from = 0; from < batchable.size(); from += BATCH_SIZE) {
            List<Corpus.Entry> batch = batchable.subList(from, Math.min(batchable.size(), from + BATCH_SIZE));
            List<String> results = evaluateBatch(batch);
            for (int index = 0; index < batch.size(); index++) {
                mismatch(batch.get(index), results.get(index)).ifPresent(mismatches::add);
            }
        }
        for (Corpus.Entry entry :
                all.stream().filter(item -> needsSeparateRun(item.terraform())).toList()) {
            mismatch(entry, runConsole("jsonencode(" + entry.expression() + ")"))
                    .ifPresent(mismatches::add);
        }
        assertThat(mismatches).isEmpty();
    }

    private static Optional<String> mismatch(Corpus.Entry entry, String result) {
        return result.equals(entry.terraform())
                ? Optional.empty()
                : Optional.of(entry.expression() + " gives " + result + " instead of " + entry.terraform());
    }

    @Test
    void recorded_file_results_match_terraform() throws Exception {
        List<Corpus.Entry> all = new ArrayList<>(Corpus.loadMatching("files.txt"));
        all.addAll(Corpus.loadDifferences("files-differences.txt"));
        assertThat(all).isNotEmpty();
        for (int number = 0; number < all.size(); number++) {
            String text = all.get(number).expression().replace('¶', '\n');
            Files.writeString(directory.resolve("f%04d.tf".formatted(number)), text);
        }
        Value report = Json.parse(runTerraform("", "validate", "-json", "-no-color"));
        TreeMap<String, Long> firstErrorLines = new TreeMap<>();
        for (Value item : Values.itemsOf((Entries) report, "diagnostics")) {
            Entries diagnostic = (Entries) item;
            Entries range = Values.entriesOf(diagnostic, "range");
            if (!NON_SYNTAX_ERRORS.contains(Values.textOf(diagnostic, "summary").orElse(""))) {
                long line =
                        Values.longOf(Values.entriesOf(range, "start"), "line").orElseThrow();
                firstErrorLines.merge(Values.textOf(range, "filename").orElseThrow(), line, Math::min);
            }
        }
        for (int number = 0; number < all.size(); number++) {
            Long line = firstErrorLines.get("f%04d.tf".formatted(number));
            assertThat(line == null ? "ok" : line.toString())
                    .as(all.get(number).expression())
                    .isEqualTo(all.get(number).terraform());
        }
    }

    private static boolean needsSeparateRun(String result) {
        return result.startsWith("(") && !result.equals(Corpus.ERROR) && !result.equals(Corpus.STATIC);
    }

    /** Evaluates a batch as one expression in one process, because a piped console prints only its last result. */
    private List<String> evaluateBatch(List<Corpus.Entry> batch) throws Exception {
        String expressions = String.join(
                ", ",
                batch.stream()
                        .map(entry -> "try(jsonencode(" + entry.expression() + "), \"" + Corpus.ERROR + "\")")
                        .toList());
        String base64 =
                runConsole("base64encode(jsonencode([" + expressions + "]))").replace("\"", "");
        Value json = Json.parse(new String(java.util.Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
        return ((Items) json).items().stream().map(item -> ((Text) item).text()).toList();
    }

    private String runConsole(String expression) throws Exception {
        return runTerraform(expression + "\n", "console").strip();
    }

    private String runTerraform(String input, String... args) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of(TERRAFORM.toString()), Stream.of(args))
                        .toList())
                .directory(directory.toFile())
                .redirectError(directory.resolve("errors").toFile());
        builder.environment().put("CHECKPOINT_DISABLE", "1");
        builder.environment().put("TF_CLI_CONFIG_FILE", "/dev/null");
        Process process = builder.start();
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(2, TimeUnit.MINUTES))
                .as("Terraform exits after it printed:%n%s", output)
                .isTrue();
        return output;
    }

    private void copyFiles() throws IOException {
        try (Stream<Path> files = Files.walk(Corpus.dataDirectory())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(
                        Corpus.dataDirectory().relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
