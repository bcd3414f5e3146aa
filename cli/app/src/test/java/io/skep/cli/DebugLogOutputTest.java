package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.failure.UserError;
import io.skep.plans.log.DebugLog;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Isolated, because the log belongs to the process. */
@Isolated
class DebugLogOutputTest {
    private final Redactor redactor = new Redactor();

    @TempDir
    private Path directory;

    private final StringWriter err = new StringWriter();

    @Test
    void writes_one_line_for_each_call_with_its_duration_and_outcome() {
        try (DebugLogOutput _ = start(Map.of("SKEP_LOG", "DEBUG")).orElseThrow()) {
            try (DebugLog.Call call = DebugLog.start("ssh", "alpha", "echo a\necho \033[2Jb")) {
                call.ended("exit 0");
            }
            DebugLog.start("http", "example.com", "GET /").close();
        }
        DebugLog.start("ssh", "alpha", "after the end").close();

        assertThat(err.toString()
                        .lines()
                        .map(line -> line.replaceFirst("^\\S+Z ", "").replaceFirst("\\d+ms", "Nms")))
                .containsExactly(
                        "[DEBUG] ssh alpha Nms exit 0: echo a\\necho  [2Jb",
                        "[DEBUG] http example.com Nms failed: GET /");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo it's-a-canary",
                "echo 'it'\\''s-a-canary'",
                "docker swarm join --token SWMTKN-1-canary-canary",
                "GET https://user:canary@example.com/state",
                "GET /state?X-Amz-Signature=canary&page=2"
            })
    void redacts_secrets(String request) {
        try (DebugLogOutput _ = start(Map.of("SKEP_LOG", "debug")).orElseThrow()) {
            redactor.register(Values.text("it's-a-canary"));
            DebugLog.start("ssh", "alpha", request).close();
        }

        assertThat(err.toString()).contains("(sensitive value)").doesNotContain("canary");
    }

    @Test
    void appends_to_a_private_file() throws IOException {
        Path file = directory.resolve("skep.log");
        for (String request : List.of("first", "second")) {
            try (DebugLogOutput _ =
                    start(Map.of("SKEP_LOG_PATH", file.toString())).orElseThrow()) {
                DebugLog.start("ssh", "alpha", request).close();
            }
        }

        assertThat(Files.readString(file)).containsSubsequence("first", "second");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void is_off_by_default_and_names_a_wrong_setting() {
        assertThat(start(Map.of())).isEmpty();
        assertThatThrownBy(() -> start(Map.of("SKEP_LOG", "loud")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("debug or off");
        assertThatThrownBy(() -> start(Map.of(
                        "SKEP_LOG_PATH", directory.resolve("none/skep.log").toString())))
                .hasMessageContaining("SKEP_LOG_PATH");
    }

    private Optional<DebugLogOutput> start(Map<String, String> environment) {
        return DebugLogOutput.start(environment, new PrintWriter(err), redactor);
    }
}
