package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.contract.Sites;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how Google credentials are loaded. The driver runs in a separate process, because credentials are located
 * through environment variables.
 */
@Tag("long")
class CredentialsTest {

    @TempDir
    private Path directory;

    /** Looks up a host, then writes the result and any threads that would keep the JVM from exiting to a file. */
    static final class FindHostMain {
        public static void main(String[] args) throws Exception {
            Sites sites = new Sites(Path.of(args[0]), "shop", "lineage");
            Map<String, Value> settings =
                    new TreeMap<>(Map.of("project", Values.text("acme"), "zone", Values.text("europe-west1-b")));
            if (args.length > 1) {
                settings.put("endpoint", Values.text(args[1]));
            }
            Driver driver = new GoogleDriver();
            StringBuilder report = new StringBuilder();
            try {
                report.append(driver.find(sites.site(settings), sites.tag("alpha")));
            } catch (RemoteException e) {
                report.append(e.getMessage());
            }
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> !thread.isDaemon() && !thread.equals(Thread.currentThread()))
                    .forEach(thread -> report.append(" alive: ").append(thread.getName()));
            Files.writeString(Path.of(args[0], "said"), report);
        }
    }

    private String findHostInSubprocess(Path credentials, String... endpoint) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                FindHostMain.class.getName(),
                directory.toString());
        command.command().addAll(List.of(endpoint));
        command.environment().put("GOOGLE_APPLICATION_CREDENTIALS", credentials.toString());
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).doesNotContain("hunter2");
        return Files.readString(directory.resolve("said"));
    }

    @Test
    void missing_or_invalid_credentials_explain_how_to_log_in_without_leaking_the_file() throws Exception {
        Path invalidKeyFile = Files.writeString(
                directory.resolve("key.json"), "{\"type\": \"hunter2\", \"private_key\": \"hunter2\"}");
        assertThat(findHostInSubprocess(directory.resolve("missing.json")))
                .startsWith("Google credentials are missing or cannot be read")
                .contains("Run `gcloud auth application-default login`")
                .doesNotContain("alive");
        assertThat(findHostInSubprocess(invalidKeyFile))
                .startsWith("Google credentials are missing or cannot be read")
                .doesNotContain("hunter2");
    }

    @Test
    void an_emulator_needs_no_credentials_and_no_thread_blocks_jvm_exit() throws Exception {
        try (FakeCompute compute = new FakeCompute()) {
            assertThat(findHostInSubprocess(directory.resolve("missing.json"), compute.openEmulator()))
                    .isEqualTo("Optional.empty");
        }
    }
}
