package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs an installed skep in the directory of a topology. */
public record Skep(Path directory, Map<String, String> environment) {

    /** The launcher of the installation that ./dev staged for the tests. */
    public static final Path LAUNCHER = Path.of(System.getProperty("skep.installation"), "bin", "skep");

    public Skep(Path directory) {
        this(directory, Map.of());
    }

    public Skep with(String variable, String value) {
        Map<String, String> extended = new HashMap<>(environment);
        extended.put(variable, value);
        return new Skep(directory, extended);
    }

    /** Runs skep to completion. */
    public Result run(String... args) throws InterruptedException {
        return command(args).run();
    }

    /** Runs skep to completion, expects success, and returns the output. */
    public String succeed(String... args) throws InterruptedException {
        Result result = run(args);
        assertThat(result.exitCode())
                .as("skep %s printed:%n%s", String.join(" ", args), result.text())
                .isZero();
        return result.text();
    }

    /** Starts skep in the background. The process is the JVM itself, so killing it kills skep. */
    public RunningProcess start(String... args) {
        return command(args).start();
    }

    private LocalCommand command(String... args) {
        List<String> commandLine = new ArrayList<>();
        commandLine.add(LAUNCHER.toString());
        commandLine.addAll(List.of(args));
        return new LocalCommand(directory, environment, commandLine);
    }
}
