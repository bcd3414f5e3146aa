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
 * Runs one of skep's examples through the launcher against a mock cloud, as a user with credentials would. The mock's
 * hosts are not reachable, so only the hosts are created and nothing is installed on them. Requires the system
 * properties {@code skep.home} and {@code skep.installation}.
 *
 * @param folder an empty working directory
 * @param environment the credentials and the URL of the mock
 */
public record ExampleRunner(String example, Path folder, Map<String, String> environment) {

    /**
     * Plans the whole example, creates its hosts, checks that they have not drifted, and destroys them.
     *
     * @param objects counts the resources in the cloud
     */
    public void run(UnaryOperator<String> edit, Callable<Integer> objects) throws Exception {
        Path from = Path.of(System.getProperty("skep.home"), "examples", example);
        Files.writeString(folder.resolve("main.hcl"), edit.apply(Files.readString(from.resolve("main.hcl"))));
        String counts = Files.readAllLines(from.resolve("expected.plan")).stream()
                .filter(line -> line.startsWith("Plan: "))
                .findFirst()
                .orElseThrow();

        assertThat(typed("plan")).contains(counts);
        assertThat(objects.call()).isZero();
        Files.writeString(folder.resolve("main.hcl"), hostsAlone(Files.readString(folder.resolve("main.hcl"))));
        typed("apply", "-auto-approve");
        assertThat(objects.call()).isPositive();
        assertThat(typed("plan")).contains("No changes.");
        typed("destroy", "-auto-approve");
        assertThat(objects.call()).isZero();
    }

    private static String hostsAlone(String topology) {
        return topology.substring(0, topology.indexOf("\nswarm {")).replaceAll("(?m)^ +(engine|swarm) \\{.*}$", "");
    }

    private String typed(String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("env", "SKEP_VAR_ssh_from=[\"198.51.100.7/32\"]"));
        environment.forEach((name, value) -> all.add(name + "=" + value));
        all.addAll(List.of(System.getProperty("skep.installation") + "/bin/skep", "-chdir=" + folder));
        all.addAll(List.of(words));
        CommandResult said = LocalProcess.quiet(all, Duration.ofMinutes(10)).run();
        assertThat(said.exit()).as(said.out() + said.err()).isZero();
        return said.out();
    }
}
