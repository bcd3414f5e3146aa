package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.Pace;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the effect of Ctrl-C and SIGTERM on an apply that runs in a separate process. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("tools")
public class SignalsTest {
    @TempDir
    private Path directory;

    private Process skep;

    private BufferedReader output;

    @AfterEach
    void killProcess() {
        skep.destroyForcibly();
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM"})
    void a_signal_lets_running_steps_finish_and_starts_no_new_ones(String signal)
            throws IOException, InterruptedException {
        startApply("nap \"a\" { millis = 1500 }\nnap \"b\" {\n  millis     = 1\n  depends_on = [nap.a]\n}\n");
        waitFor("nap.a: Take nap.a ...");

        sendSignal(signal);

        assertThat(readRemainingOutput())
                .contains("Stopping. Waiting for 1 running step to finish.")
                .contains("nap.a: Take nap.a: done")
                .doesNotContain("nap.b: Take")
                .contains("Stopped after");
        assertThat(skep.waitFor()).isEqualTo(ExitCode.INTERRUPTED.number());

        start("apply", "-auto-approve");
        assertThat(readRemainingOutput()).doesNotContain("nap.a: Take").contains("nap.b: Take nap.b: done");
        assertThat(skep.waitFor()).isZero();
    }

    @Test
    void a_second_signal_aborts_running_steps() throws IOException, InterruptedException {
        startApply("nap \"a\" { millis = 3600000 }\n");
        waitFor("nap.a: Take nap.a ...");

        sendSignal("INT");
        waitFor("Stopping.");
        sendSignal("INT");

        assertThat(readRemainingOutput()).contains("The steps that completed are in the state.");
        assertThat(skep.waitFor()).isEqualTo(ExitCode.INTERRUPTED.number());
        start("state", "list");
        assertThat(readRemainingOutput()).isEqualTo("nap.a");
        assertThat(history()).containsPattern("apply +interrupted +1 started");
    }

    @Test
    void the_history_tells_a_running_apply_from_a_killed_one() throws IOException, InterruptedException {
        startApply("nap \"a\" { millis = 3600000 }\n");
        waitFor("nap.a: Take nap.a ...");
        assertThat(history()).containsPattern("apply +running +1 started");

        skep.destroyForcibly().waitFor();

        assertThat(history()).containsPattern("apply +killed +1 started");
    }

    /** Runs in this process, which saves starting a JVM. */
    private String history() {
        return new SimulatedSkep(directory, Pace.real()).run("history").out();
    }

    private void startApply(String topology) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), topology);
        start("apply", "-auto-approve");
    }

    private void start(String... args) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                // A shell ignores SIGINT for tests that run in the background, and child processes inherit that.
                "env",
                "--default-signal=INT,TERM",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SlowApply.class.getName(),
                "-chdir=" + directory));
        command.addAll(List.of(args));
        skep = new ProcessBuilder(command).redirectErrorStream(true).start();
        output = skep.inputReader();
    }

    private void sendSignal(String signal) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + signal, Long.toString(skep.pid()))
                .start()
                .waitFor();
    }

    private void waitFor(String prefix) throws IOException {
        String line = "";
        while (line != null && !line.startsWith(prefix)) {
            line = output.readLine();
        }
        assertThat(line).as("a line that starts with " + prefix).isNotNull();
    }

    private String readRemainingOutput() {
        return output.lines().collect(Collectors.joining("\n"));
    }
}
