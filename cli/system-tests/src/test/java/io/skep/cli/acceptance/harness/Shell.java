package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs command lines as a user enters them. */
public record Shell(Path directory, Map<String, String> environment) {

    public Shell with(String variable, Object value) {
        Map<String, String> extended = new HashMap<>(environment);
        extended.put(variable, value.toString());
        return new Shell(directory, extended);
    }

    public Result run(String line) throws InterruptedException {
        return new LocalCommand(directory, environment, List.of("/bin/sh", "-ec", line)).run();
    }

    /** Expects exit code 0, and returns the output. */
    public String succeed(String line) throws InterruptedException {
        Result result = run(line);
        assertThat(result.exitCode()).as("%s printed:%n%s", line, result.text()).isZero();
        return result.text();
    }
}
