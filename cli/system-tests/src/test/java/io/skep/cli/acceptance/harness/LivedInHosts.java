package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Lab hosts with the past of a server that has been in use. {@code bin/lived-in.sh} says what they have. */
public record LivedInHosts(Lab lab, List<String> names) {

    private static final Path BIN = Path.of(System.getProperty("skep.home"), "bin");

    /** Returns the environment in which skep makes Debian 13 lab hosts that have the packages of that past already. */
    public static Map<String, String> environment() throws InterruptedException {
        Result result = new LocalCommand(BIN, BIN.resolve("lived-in-image.sh").toString()).run();
        assertThat(result.exitCode()).as(result.text()).isZero();
        return Map.of("SKEP_LAB_IMAGE", result.text().lines().toList().getLast());
    }

    /** Gives the hosts their past. They must be running. */
    public void moveIn() throws InterruptedException {
        moveIn(Function.identity());
    }

    /** Like {@link #moveIn()}, with hostnames of the owner's choice. */
    public void moveIn(Function<String, String> hostname) throws InterruptedException {
        runOnAll("lived-in.sh", hostname);
        // skep publishes no port that ufw denies, so the owner allows those of the tests' services.
        for (String host : names) {
            lab.exec(host, "ufw", "allow", "5432,8080/tcp");
        }
    }

    /** Reads all hosts at once. */
    public SortedMap<String, ServerSnapshot> snapshots() throws InterruptedException {
        SortedMap<String, ServerSnapshot> snapshots = new TreeMap<>();
        runOnAll("read-server.sh", _ -> "").forEach((host, text) -> snapshots.put(host, ServerSnapshot.parse(text)));
        return snapshots;
    }

    private Map<String, String> runOnAll(String script, Function<String, String> argument) throws InterruptedException {
        Map<String, RunningProcess> processes = new TreeMap<>();
        for (String host : names) {
            String line = "docker exec -i %s-%s bash -s %s < %s"
                    .formatted(lab.topology(), host, argument.apply(host), script);
            processes.put(host, new LocalCommand(BIN, "sh", "-c", line).start());
        }
        Map<String, String> outputs = new TreeMap<>();
        for (Map.Entry<String, RunningProcess> process : processes.entrySet()) {
            String host = process.getKey();
            Result result = process.getValue().await();
            assertThat(result.exitCode())
                    .as("%s printed on %s:%n%s", script, host, result.text())
                    .isZero();
            outputs.put(host, result.text());
        }
        return outputs;
    }
}
