package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/**
 * Runs one of skep's examples through the launcher against a mock cloud, as a user with credentials would.
 * Requires the system
 * properties {@code skep.home} and {@code skep.installation}.
 *
 * @param directory an empty working directory
 * @param environment the credentials and the URL of the mock
 */
public record ExampleRunner(String example, Path directory, Map<String, String> environment) {

    /**
     * Plans the whole example, creates its hosts, checks that they have not drifted, and destroys them. Nothing is
     * installed on them, so they need not be reachable.
     *
     * @param resourceCount counts the resources in the cloud
     */
    public void run(UnaryOperator<String> edit, Callable<Integer> resourceCount) throws Exception {
        Path exampleDirectory = Path.of(System.getProperty("skep.home"), "examples", example);
        Files.writeString(
                directory.resolve("main.hcl"), edit.apply(Files.readString(exampleDirectory.resolve("main.hcl"))));
        String planSummary = Files.readAllLines(exampleDirectory.resolve("expected.plan")).stream()
                .filter(line -> line.startsWith("Plan: "))
                .findFirst()
                .orElseThrow();

        assertThat(succeed("plan", "-full")).contains(planSummary);
        assertThat(resourceCount.call()).isZero();
        Files.writeString(
                directory.resolve("main.hcl"), keepOnlyHosts(Files.readString(directory.resolve("main.hcl"))));
        succeed("apply", "-auto-approve");
        assertThat(resourceCount.call()).isPositive();
        assertThat(succeed("plan")).contains("No changes.");
        succeed("destroy", "-auto-approve");
        assertThat(resourceCount.call()).isZero();
    }

    private static String keepOnlyHosts(String topology) {
        return topology.substring(0, topology.indexOf("\nswarm {")).replaceAll("(?m)^ +(engine|swarm) \\{.*}$", "");
    }

    /** Runs skep, asserts that it succeeds, and returns its output. */
    String succeed(String... args) throws IOException, InterruptedException {
        CommandResult result = attempt(args);
        assertThat(result.exitCode()).as(result.stderr() + result.stdout()).isZero();
        return result.stdout();
    }

    CommandResult attempt(String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "SKEP_VAR_ssh_from=[\"198.51.100.7/32\"]"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(System.getProperty("skep.installation") + "/bin/skep", "-chdir=" + directory));
        command.addAll(List.of(args));
        return LocalProcess.quiet(command, Duration.ofMinutes(15)).run();
    }
}
