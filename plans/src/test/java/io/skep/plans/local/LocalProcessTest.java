package io.skep.plans.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class LocalProcessTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    @Test
    void returns_the_output_and_exit_status_and_streams_lines() throws Exception {
        List<String> stdout = new ArrayList<>();
        List<String> stderr = new ArrayList<>();
        CommandResult output = new LocalProcess(
                        List.of("sh", "-c", "cat; echo one >&2; echo two >&2; exit 3"),
                        Optional.empty(),
                        Optional.of("fed".getBytes(StandardCharsets.US_ASCII)),
                        TIMEOUT,
                        stdout::add,
                        stderr::add)
                .run();
        assertThat(output).isEqualTo(new CommandResult(3, "fed\n", "one\ntwo\n"));
        assertThat(stdout).containsExactly("fed");
        assertThat(stderr).containsExactly("one", "two");
    }

    @Test
    void runs_in_the_given_directory() throws Exception {
        CommandResult output = new LocalProcess(
                        List.of("pwd", "-P"), Optional.of(directory), Optional.empty(), TIMEOUT, line -> {}, line -> {})
                .run();
        assertThat(output.stdout().strip()).isEqualTo(directory.toRealPath().toString());
    }

    @Test
    void terminates_a_program_that_times_out() throws Exception {
        CommandResult output = LocalProcess.quiet(List.of("sleep", "60"), Duration.ofMillis(50))
                .run();
        assertThat(output.exitCode()).isEqualTo(124);
        assertThat(output.stderr()).contains("sleep did not finish within", "SKEP_TIMEOUT_FACTOR");
    }

    @Test
    void does_not_wait_for_a_background_child_that_holds_the_pipe() throws Exception {
        Path file = directory.resolve("child");
        CommandResult output = LocalProcess.quiet(
                        List.of("sh", "-c", "echo begun; sleep 600 & echo $! > \"$0\"", file.toString()), TIMEOUT)
                .run();
        long child = Long.parseLong(Files.readString(file).strip());
        Optional<ProcessHandle> background = ProcessHandle.of(child).filter(ProcessHandle::isAlive);
        assertThat(background).isPresent();
        background.get().destroy();
        assertThat(output).isEqualTo(new CommandResult(0, "begun\n", ""));
    }

    @Test
    void fails_if_the_program_succeeds_without_reading_all_input() {
        byte[] large = new byte[1_000_000];
        assertThatThrownBy(() -> LocalProcess.quiet(List.of("true"), TIMEOUT)
                        .withInput(large)
                        .run())
                .isInstanceOf(IOException.class)
                .hasMessage("true did not read all of its input");
    }
}
