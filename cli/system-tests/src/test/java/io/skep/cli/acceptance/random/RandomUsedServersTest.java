package io.skep.cli.acceptance.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.HostSnapshot;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Applies random edits to servers with a past, as saved plans, and judges each impact from outside. {@code -Dskep.seed=S} sets the seed,
 * and {@code -Dskep.applies=N} the number of applies, of which the first creates the swarm and the last destroys it.
 */
@Tag("slow")
@Tag("random")
@Tag("alone")
class RandomUsedServersTest {

    private static final long SEED = Long.getLong("skep.seed", 1);
    private static final int APPLIES = Integer.getInteger("skep.applies", 10);

    /** The long runs use the labs of the low seeds. */
    private final RandomLab lab = new RandomLab(128 + SEED);

    private final List<String> unnamed = new ArrayList<>();
    private final List<String> otherViolations = new ArrayList<>();
    private UsedServers servers;
    private Path directory;
    private int applies;
    private int named;

    @BeforeEach
    void create_the_servers() throws IOException, InterruptedException {
        directory = Files.createTempDirectory(
                Files.createDirectories(Path.of("target", "random").toAbsolutePath()), "used-" + SEED + "-");
        servers = new UsedServers(lab, directory.resolve("servers"));
        lab.lab().removeAll();
        servers.create();
    }

    @AfterEach
    void remove_the_servers() throws InterruptedException {
        System.out.printf(
                "seed %d: %d applies, %d named effects, %d unnamed effects, %d other violations. The outputs are in %s%n",
                SEED, applies, named, unnamed.size(), otherViolations.size(), directory);
        lab.lab().removeAll();
    }

    @Test
    void no_apply_has_an_effect_that_its_plan_did_not_name() throws Exception {
        UsedServerEdits topology = new UsedServerEdits(SEED);
        Path file = directory.resolve("main.hcl");

        Files.writeString(file, topology.toHcl(servers));
        observe("create the swarm", topology::manages);
        servers.createOwnService();
        while (applies < APPLIES - 1) {
            String edit = topology.next();
            Files.writeString(file, topology.toHcl(servers));
            observe(edit, topology::manages);
        }
        servers.removeOwnService();
        observe("destroy", _ -> false, "-destroy");

        assertThat(unnamed).as("effects that the impact did not name").isEmpty();
        assertThat(otherViolations).isEmpty();
    }

    /** Every edit is valid and meets no fault, so a plan that is refused, as by the check of its graph, fails the run. */
    private void observe(String edit, Predicate<String> managed, String... flags) throws Exception {
        Instant start = Instant.now();
        String title = "apply " + ++applies + " (" + edit + ")";
        servers.startDisposableContainer(UsedServers.NAMES.get(applies % UsedServers.NAMES.size()));
        awaitTasks();
        List<String> plan = new ArrayList<>(List.of("plan", "-out=next.plan", "-no-color"));
        plan.addAll(List.of(flags));
        skep(plan.toArray(String[]::new));
        JsonNode impact =
                JsonMapper.shared().readTree(skep("show", "-json", "next.plan")).required("impact");

        Map<String, HostSnapshot> before = servers.snapshots();
        String output = skep("apply", "-json", "next.plan");
        awaitTasks();
        ImpactObserver observer = new ImpactObserver(impact, before, servers.snapshots());

        named += observer.named().size();
        System.out.printf(
                "%s took %d s%n", title, Duration.between(start, Instant.now()).toSeconds());
        observer.named().forEach(effect -> System.out.println("  named    " + effect));
        observer.unnamed().forEach(effect -> report(unnamed, "UNNAMED ", title, effect));
        if (observer.unnamed().isEmpty()) {
            checkReadBack(title, output, observer);
        }
        checkOwnSettings(title, managed);
    }

    /** After an apply that kept to its impact, the read-back must raise no alarm, and must not be silent about what happened. */
    private void checkReadBack(String title, String output, ImpactObserver observer) {
        List<JsonNode> findings = output.lines()
                .filter(line -> line.contains("\"type\":\"read_back\""))
                .flatMap(line ->
                        JsonMapper.shared().readTree(line).required("findings").valueStream())
                .toList();
        for (JsonNode finding : findings) {
            if (!finding.path("verdict").asString("").equals("planned")) {
                report(otherViolations, "VIOLATED", title, "the read-back raised a false alarm: " + finding);
            }
        }
        if (findings.isEmpty() && !observer.named().isEmpty()) {
            report(otherViolations, "VIOLATED", title, "the read-back found nothing");
        }
    }

    private void checkOwnSettings(String title, Predicate<String> managed) throws InterruptedException {
        for (String host : UsedServers.NAMES) {
            JsonNode settings = servers.settings(host);
            boolean intact = managed.test(host)
                    ? settings.path("max-concurrent-downloads")
                            .equals(UsedServers.OWN_SETTINGS.path("max-concurrent-downloads"))
                    : settings.equals(UsedServers.OWN_SETTINGS);
            if (!intact) {
                report(otherViolations, "VIOLATED", title, host + ": daemon.json is " + settings);
            }
        }
    }

    /** Lets the swarm finish what it has begun, so that a task that stops late counts for the apply that caused it. */
    private void awaitTasks() throws InterruptedException {
        Await.that("every service has the tasks that it wants")
                .until(
                        () -> lab.attempt(
                                        UsedServers.MANAGER,
                                        "docker service ls --format '{{.Replicas}}' 2> /dev/null || :")
                                .text(),
                        replicas -> replicas.lines().allMatch(line -> line.matches("(\\d+)/\\1")));
    }

    private String skep(String... args) throws IOException, InterruptedException {
        Result result = new Skep(directory).run(args);
        Files.writeString(directory.resolve("%03d-%s.txt".formatted(applies, args[0])), result.text());
        assertThat(result.exitCode())
                .as("skep %s printed:%n%s", String.join(" ", args), result.text())
                .isZero();
        return result.text();
    }

    private static void report(List<String> findings, String verdict, String title, String finding) {
        findings.add(title + ": " + finding);
        System.out.println("  " + verdict + " " + finding);
    }
}
