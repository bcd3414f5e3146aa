package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs command lines as a user enters them. */
record Shell(Path directory, Map<String, String> environment) {

    Shell with(String variable, Object value) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(variable, value.toString());
        return new Shell(directory, more);
    }

    Finished run(String line) throws InterruptedException {
        return new LocalCommand(directory, environment, List.of("/bin/sh", "-ec", line)).run();
    }

    /** Expects exit code 0, and returns the output. */
    String succeed(String line) throws InterruptedException {
        Finished finished = run(line);
        assertThat(finished.exit()).as("%s printed:%n%s", line, finished.text()).isZero();
        return finished.text();
    }
}
