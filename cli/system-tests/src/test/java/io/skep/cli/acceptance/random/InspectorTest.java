package io.skep.cli.acceptance.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.plans.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Breaks each guarantee on real hosts, as a faulty skep would, to show that the checks of the random runs notice. */
@Tag("slow")
@Tag("random")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InspectorTest {

    private static final TopologyShape SHAPE = TopologyShape.parse("alpha=manager bravo=manager charlie=manager"
            + " delta=worker +db=1 +web=2 :page=1 :token=1 :port-web=8080 :port-db=5432 :volume-db=data"
            + " :where-db=node.hostname==alpha :where-web=node.role==manager");

    @TempDir
    private static Path directory;

    private final RandomLab lab = new RandomLab(0);
    private RealRun run;
    private int known;

    @BeforeAll
    void createSwarm() throws Exception {
        lab.lab().removeAll();
        run = new RealRun(lab, directory);
        run.perform(Operation.apply(SHAPE));
        // The first snapshot was taken before the foreign config existed.
        run.inspect(false);
        assertThat(run.violations()).isEmpty();
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        run.close();
        lab.lab().removeAll();
    }

    @Test
    @Order(1)
    void notices_harm_to_services_and_data() throws Exception {
        Instant start = Instant.now();
        on("alpha", "docker service scale web=0");
        // The command returns while the containers still answer.
        Await.that("a request fails").until(() -> run.clients().failuresSince(start), failures -> !failures.isEmpty());
        on("alpha", "docker service scale web=2");
        on("alpha", ": >/var/lib/docker/volumes/data/_data/log");
        on("alpha", "docker config rm " + SwarmSnapshot.FOREIGN);
        run.inspect(false);

        assertThat(newlyViolated())
                .containsOnly(
                        "ImpactIsUpperBound",
                        "NoFailedRequest",
                        "NoWriteLost",
                        "NoWriteLeftBehind",
                        "ForeignUntouched");
    }

    @Test
    @Order(2)
    void notices_a_secret_a_crash_missing_advice_and_leftovers() throws Exception {
        Path log = Files.writeString(directory.resolve("outputs/leak.txt"), TopologyShape.SECRET_PREFIX);
        run.inspect(false);
        Files.delete(log);
        run.inspector().checkExit(new Result(70, ""));
        run.inspector().checkExit(new Result(6, "Error: it failed"));
        run.inspector().checkDestroyed(Set.of());

        assertThat(newlyViolated()).containsOnly("NoSecretsExposed", "EndsInTime", "AdviceWorks", "NothingLeaks");
    }

    @Test
    @Order(3)
    void notices_a_declared_volume_that_loses_writes() throws Exception {
        run.perform(Operation.apply(SHAPE.with("holder-data", "alpha")));
        // The writes that the first test erased are missing from the volume too.
        newlyViolated();
        on("alpha", ": >/var/lib/docker/volumes/data/_data/log");

        run.inspect(false);

        assertThat(run.violations().stream().skip(known))
                .anyMatch(violation -> violation.contains("ran on an empty or partial copy"))
                .anyMatch(violation -> violation.contains("alpha lacks"));
        assertThat(newlyViolated()).containsOnly("VolumesComplete");
    }

    @Test
    @Order(4)
    void notices_harm_to_nodes() throws Exception {
        on("alpha", "for node in charlie delta; do docker node update --availability drain $node; done");
        on("bravo", "systemctl stop docker.socket docker");
        on("charlie", "systemctl stop docker.socket docker");
        on("bravo", "systemctl start --no-block docker");
        on("charlie", "systemctl start docker");
        lab.lab().docker("rm", "-fv", lab.container("delta"));
        run.inspect(true);

        assertThat(newlyViolated())
                .contains("WithinBatch", "QuorumHeld", "DrainedFirst", "NoUnintendedDestroy")
                .contains("NothingMoreToDo", "Converged");
    }

    private void on(String host, String script) throws InterruptedException {
        lab.lab().exec(host, "sh", "-ec", script);
    }

    private List<String> newlyViolated() {
        List<String> violations = run.violations();
        List<String> names = violations.stream()
                .skip(known)
                .map(violation -> violation.split(":", 2)[0])
                .toList();
        known = violations.size();
        return names;
    }
}
