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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how Google credentials are loaded. The driver runs in a separate process, because credentials are located
 * through environment variables.
 */
class CredentialsTest {

    @TempDir
    private Path folder;

    /** Looks up a host, then writes the result and any threads that would keep the JVM from exiting to a file. */
    static final class Look {
        public static void main(String[] words) throws Exception {
            Sites sites = new Sites(Path.of(words[0]), "shop", "lineage");
            Map<String, Value> settings =
                    new TreeMap<>(Map.of("project", Values.text("acme"), "zone", Values.text("europe-west1-b")));
            if (words.length > 1) {
                settings.put("endpoint", Values.text(words[1]));
            }
            Driver driver = new GoogleDriver();
            StringBuilder said = new StringBuilder();
            try {
                said.append(driver.find(sites.site(settings), sites.tag("alpha")));
            } catch (RemoteException failed) {
                said.append(failed.getMessage());
            }
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> !thread.isDaemon() && !thread.equals(Thread.currentThread()))
                    .forEach(thread -> said.append(" alive: ").append(thread.getName()));
            Files.writeString(Path.of(words[0], "said"), said);
        }
    }

    private String look(Path credentials, String... endpoint) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Look.class.getName(),
                folder.toString());
        command.command().addAll(List.of(endpoint));
        command.environment().put("GOOGLE_APPLICATION_CREDENTIALS", credentials.toString());
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).doesNotContain("hunter2");
        return Files.readString(folder.resolve("said"));
    }

    @Test
    void missing_or_invalid_credentials_explain_how_to_log_in_without_leaking_the_file() throws Exception {
        Path broken =
                Files.writeString(folder.resolve("key.json"), "{\"type\": \"hunter2\", \"private_key\": \"hunter2\"}");
        assertThat(look(folder.resolve("missing.json")))
                .startsWith("Google credentials are missing or cannot be read")
                .contains("Run `gcloud auth application-default login`")
                .doesNotContain("alive");
        assertThat(look(broken))
                .startsWith("Google credentials are missing or cannot be read")
                .doesNotContain("hunter2");
    }

    @Test
    void an_emulator_needs_no_credentials_and_no_thread_blocks_jvm_exit() throws Exception {
        try (FakeCompute compute = new FakeCompute()) {
            assertThat(look(folder.resolve("missing.json"), compute.endpoint())).isEqualTo("Optional.empty");
        }
    }
}
