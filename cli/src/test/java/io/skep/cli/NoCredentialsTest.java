package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that a cloud example produces its full plan without credentials, and that apply then says how to provide them.
 * skep runs in a separate process because drivers read the environment.
 */
class NoCredentialsTest {

    private static final Path EXAMPLES = Path.of(System.getProperty("skep.home"), "examples");

    /** Matches the environment variables that hold cloud credentials. */
    private static final Pattern CREDENTIALS =
            Pattern.compile("(AWS|AZURE|CLOUDSDK|CLOUDSTACK|DIGITALOCEAN|GCLOUD|GOOGLE|LINODE|OS)_.*");

    @TempDir
    private Path directory;

    private record Left(int exit, String text) {}

    @ParameterizedTest
    @CsvSource({
        "digitalocean, export DIGITALOCEAN_TOKEN=...",
        "openstack, . openrc.sh",
        "plugin, Cannot find docker-machine-driver-linode on the PATH. Install the plugin"
    })
    void plan_succeeds_and_apply_reports_what_is_missing(String example, String told) throws Exception {
        Files.copy(EXAMPLES.resolve(example).resolve("main.hcl"), directory.resolve("main.hcl"));

        Left plan = type("plan");
        Left apply = type("apply", "-auto-approve");

        assertThat(plan.exit()).as(plan.text()).isZero();
        assertThat(plan.text()).contains(countsOf(example));
        assertThat(apply.exit()).as(apply.text()).isEqualTo(ExitCode.PARTIAL.number());
        assertThat(apply.text()).contains(told).doesNotContain("a bug in skep");
    }

    @Tag("lab")
    @ParameterizedTest
    @CsvSource({
        "aws, Run `aws configure`",
        "google, Run `gcloud auth application-default login`",
        "jclouds, Run `export CLOUDSTACK_KEY=...`"
    })
    void plan_succeeds_and_apply_reports_what_is_missing_with_an_installed_driver(String example, String told) throws Exception {
        plan_succeeds_and_apply_reports_what_is_missing(example, told);
    }

    private static String countsOf(String example) throws IOException {
        try (Stream<String> lines = Files.lines(EXAMPLES.resolve(example).resolve("expected.plan"))) {
            return lines.filter(line -> line.startsWith("Plan: ")).findFirst().orElseThrow();
        }
    }

    private Left type(String... words) throws IOException, InterruptedException {
        ProcessBuilder skep = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dskep.installation=" + System.getProperty("skep.installation"),
                // Cloud CLIs store credentials under the home directory.
                "-Duser.home=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "-chdir=" + directory);
        skep.command().addAll(List.of(words));
        skep.environment().keySet().removeIf(name -> CREDENTIALS.matcher(name).matches());
        skep.environment().putAll(nobody());
        Process process = skep.redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Left(process.waitFor(), text);
    }

    /** Returns an environment with no stored credentials and no instance role. */
    private Map<String, String> nobody() {
        String none = directory.resolve("none").toString();
        return Map.of(
                "AWS_CONFIG_FILE", none,
                "AWS_SHARED_CREDENTIALS_FILE", none,
                "AWS_EC2_METADATA_DISABLED", "true",
                "NO_GCE_CHECK", "true",
                "SKEP_VAR_ssh_from", "[\"198.51.100.7/32\"]");
    }
}
