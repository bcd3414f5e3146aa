package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Result;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs command lines as a user enters them. */
record Shell(Path directory, Map<String, String> environment) {

    Shell with(String variable, Object value) {
        Map<String, String> extended = new HashMap<>(environment);
        extended.put(variable, value.toString());
        return new Shell(directory, extended);
    }

    Result run(String line) throws InterruptedException {
        return new LocalCommand(directory, environment, List.of("/bin/sh", "-ec", line)).run();
    }

    /** Expects exit code 0, and returns the output. */
    String succeed(String line) throws InterruptedException {
        Result result = run(line);
        assertThat(result.exitCode()).as("%s printed:%n%s", line, result.text()).isZero();
        return result.text();
    }
}
