package io.skep.cli.scenarios.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives each test an empty directory in which to run skep's commands. Simulated hosts are stored in that directory, as
 * they are with the real command line. A test that inspects or disturbs them extends {@link FleetFixture}.
 */
public abstract class CommandFixture {

    @TempDir
    public Path directory;

    public final FakePace clock = new FakePace();
    public SimulatedSkep skep;

    @BeforeEach
    final void createRunner() {
        skep = new SimulatedSkep(directory, clock);
    }

    public final void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    public final void writeTopology(String text) throws IOException {
        write("main.hcl", text);
    }

    /** Replaces text that the topology must contain. */
    public final void edit(String from, String to) throws IOException {
        String text = Files.readString(directory.resolve("main.hcl"));
        assertThat(text).contains(from);
        writeTopology(text.replace(from, to));
    }

    /** Runs a command that must end with the exit code. */
    public final RunResult expect(int exitCode, String... args) {
        RunResult result = skep.run(args);
        assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(exitCode);
        return result;
    }

    /** Runs a command that must succeed, and returns its standard output. */
    public final String succeed(String... args) {
        return expect(0, args).out();
    }

    /** Runs a command that must end with the exit code, and returns its standard output and standard error. */
    public final String output(int exitCode, String... args) {
        RunResult result = expect(exitCode, args);
        return result.out() + result.err();
    }

    /** Like {@link #output}, but on one line, because messages are wrapped. */
    public final String unwrappedOutput(int exitCode, String... args) {
        return unwrap(output(exitCode, args));
    }

    public final void assertNoChanges() {
        succeed("plan", "-detailed-exitcode");
    }

    public static String unwrap(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
