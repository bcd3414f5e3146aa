package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import io.skep.cli.acceptance.LocalCommand.Running;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs an installed skep in the directory of a topology. */
record Skep(Path directory, Map<String, String> environment) {

    /** The launcher of the installation that ./dev staged for the tests. */
    static final Path LAUNCHER = Path.of(System.getProperty("skep.installation"), "bin", "skep");

    Skep(Path directory) {
        this(directory, Map.of());
    }

    /** Runs skep to completion. */
    Finished run(String... words) throws InterruptedException {
        return command(words).run();
    }

    /** Runs skep to completion, expects success, and returns the output. */
    String must(String... words) throws InterruptedException {
        Finished finished = run(words);
        assertThat(finished.exit())
                .as("skep %s printed:%n%s", String.join(" ", words), finished.text())
                .isZero();
        return finished.text();
    }

    /** Starts skep in the background. The process is the JVM itself, so killing it kills skep. */
    Running start(String... words) {
        return command(words).started();
    }

    private LocalCommand command(String... words) {
        List<String> all = new ArrayList<>();
        all.add(LAUNCHER.toString());
        all.addAll(List.of(words));
        return new LocalCommand(directory, environment, all);
    }
}
