package io.skep.cli.scenarios.hosts;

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
@Tag("lab")
class NoCredentialsTest {

    private static final Path EXAMPLES = Path.of(System.getProperty("skep.home"), "examples");

    /** Matches the environment variables that hold cloud credentials. */
    private static final Pattern CREDENTIALS =
            Pattern.compile("(AWS|AZURE|CLOUDSDK|CLOUDSTACK|DIGITALOCEAN|GCLOUD|GOOGLE|HCLOUD|LINODE|OS)_.*");

    @TempDir
    private Path directory;

    private record Result(int exit, String output) {}

    @ParameterizedTest
    @CsvSource({
        "digitalocean, export DIGITALOCEAN_TOKEN=...",
        "hetzner, export HCLOUD_TOKEN=...",
        "openstack, . openrc.sh",
        "plugin, Cannot find docker-machine-driver-linode on the PATH. Install the plugin",
        "aws, Run `aws configure`",
        "google, Run `gcloud auth application-default login`",
        "jclouds, Run `export CLOUDSTACK_KEY=...`"
    })
    void plan_succeeds_and_apply_reports_what_is_missing(String example, String expectedMessage) throws Exception {
        Files.copy(EXAMPLES.resolve(example).resolve("main.hcl"), directory.resolve("main.hcl"));

        Result plan = run("plan", "-full");
        Result apply = run("apply", "-auto-approve");

        assertThat(plan.exit()).as(plan.output()).isZero();
        assertThat(plan.output()).contains(expectedSummary(example));
        assertThat(apply.exit()).as(apply.output()).isEqualTo(ExitCode.PARTIAL.number());
        assertThat(apply.output()).contains(expectedMessage).doesNotContain("a bug in skep");
    }

    private static String expectedSummary(String example) throws IOException {
        try (Stream<String> lines = Files.lines(EXAMPLES.resolve(example).resolve("expected.plan"))) {
            return lines.filter(line -> line.startsWith("Plan: ")).findFirst().orElseThrow();
        }
    }

    private Result run(String... args) throws IOException, InterruptedException {
        ProcessBuilder skep =
                new ProcessBuilder(System.getProperty("skep.installation") + "/bin/skep", "-chdir=" + directory);
        skep.command().addAll(List.of(args));
        skep.environment().keySet().removeIf(name -> CREDENTIALS.matcher(name).matches());
        skep.environment().putAll(anonymousEnvironment());
        Process process = skep.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }

    /** Returns an environment with no stored credentials and no instance role. */
    private Map<String, String> anonymousEnvironment() {
        String missingFile = directory.resolve("none").toString();
        return Map.of(
                // Cloud CLIs store credentials under the home directory.
                "SKEP_JAVA_OPTS",
                "-Djdk.net.hosts.file=/etc/hosts -Duser.home=" + directory,
                "AWS_CONFIG_FILE",
                missingFile,
                "AWS_SHARED_CREDENTIALS_FILE",
                missingFile,
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "NO_GCE_CHECK",
                "true",
                "SKEP_VAR_ssh_from",
                "[\"198.51.100.7/32\"]");
    }
}
