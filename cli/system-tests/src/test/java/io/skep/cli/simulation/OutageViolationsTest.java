package io.skep.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.Invariant;
import io.skep.cli.scenarios.invariants.ReturnDoesNoHarm;
import io.skep.cli.scenarios.invariants.WorkGoesOn;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that the invariants about a host that is down can fail: {@link WorkGoesOn} (guarantee 24) and {@link
 * ReturnDoesNoHarm} (guarantee 25).
 *
 * <p>Each test starts with a database whose volume is backed up, and whose host {@code delta} is cut off. skep handles
 * that correctly, so the test then fakes a fault. It either damages the fleet, or presents a correct apply as that of
 * a topology whose changes were never made.
 */
@Tag("long")
class OutageViolationsTest {

    private static final TopologyShape DATA_ON_DELTA = TopologyShape.empty()
            .withHost("alpha", "manager")
            .withHost("delta", "worker")
            .withHost("echo", "worker")
            .withService("db", "1")
            .withService("web", "2")
            .withVolumeOn("data", "delta")
            .withMount("db", "data")
            .withBackups();
    private static final TopologyShape DATA_ON_ECHO = DATA_ON_DELTA.withVolumeOn("data", "echo");
    private static final TopologyShape NEW_WEB_RELEASE = DATA_ON_DELTA.withImageTag("web", "2");

    private final SimulationHarness harness = new SimulationHarness("broken-outage");
    private final Invariant workGoesOn = new WorkGoesOn();
    private final Invariant returnDoesNoHarm = new ReturnDoesNoHarm();

    @BeforeEach
    void cut_off_the_host_of_the_volume() throws InterruptedException {
        apply(DATA_ON_DELTA);
        runBackupTimers("delta");
        // Each new task of db writes to the volume, so delta's copy becomes newer than the backup.
        apply(DATA_ON_DELTA.withImageTag("db", "2"));
        apply(DATA_ON_DELTA);
        cutOff("delta");
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void detects_a_release_that_waits_for_a_host_that_it_does_not_need() throws InterruptedException {
        TrialResult run = apply(DATA_ON_DELTA);

        assertViolated(workGoesOn, run.asApplyOf(NEW_WEB_RELEASE), "does not need [delta]");
    }

    @Test
    void detects_an_apply_that_is_refused_because_of_the_silent_host() throws InterruptedException {
        TrialResult run = apply(DATA_ON_DELTA);

        assertViolated(workGoesOn, run.asRefused(), "the apply beside [delta] failed");
    }

    @Test
    void detects_a_change_that_is_deferred_or_excluded_without_a_word() throws InterruptedException {
        TrialResult run = apply(DATA_ON_DELTA);

        assertViolated(workGoesOn, run.asApplyOf(DATA_ON_ECHO), "names as left out only");
        assertViolated(workGoesOn, run.asApplyOf(NEW_WEB_RELEASE.excluding("host.delta")), "names as left out only");
    }

    @Test
    void detects_a_task_on_the_stranded_copy() throws InterruptedException {
        TrialResult returned = restoreElsewhereAndReturn();
        // The node label that lets the volume's service run on a node.
        String label = LocalVolumeSpec.gate("data");

        editNode("delta", node -> node.withObject("/Spec").put("Availability", "active"));
        editNode("delta", node -> node.withObject("/Spec/Labels").put(label, "true"));
        editNode("echo", node -> node.withObject("/Spec/Labels").remove(label));

        assertViolated(returnDoesNoHarm, returned, "a task runs on the stranded copy of data on delta");
    }

    @Test
    void detects_a_stranded_copy_that_is_hidden_or_erased() throws InterruptedException {
        TrialResult returned = restoreElsewhereAndReturn();
        String data =
                harness.world().file("delta", SimulatedVolumes.dataFile("data")).orElseThrow();

        harness.world().deleteDirectory("delta", "/var/lib/docker/volumes/data");
        assertViolated(returnDoesNoHarm, returned, "is gone");

        harness.world().write("delta", SimulatedVolumes.dataFile("hidden"), data);
        assertViolated(returnDoesNoHarm, returned, "is not listed");
    }

    @Test
    void detects_a_host_that_one_apply_does_not_take_back() throws InterruptedException {
        restoreElsewhereAndReturn();
        TrialResult run = apply(DATA_ON_ECHO);

        assertViolated(returnDoesNoHarm, run.asRefused(), "one apply did not take [delta] back");
        assertViolated(returnDoesNoHarm, run.asApplyOf(DATA_ON_ECHO.withTierLabel("delta", "a")), "node.delta has");
        harness.world().write("delta", "/etc/skep/timers/volume-data.backup", "");
        assertViolated(returnDoesNoHarm, run, "delta still has a backup timer");
    }

    /** Restores the volume on echo from its backup, which strands delta's copy. Then delta comes back. */
    private TrialResult restoreElsewhereAndReturn() throws InterruptedException {
        apply(DATA_ON_ECHO.declaringLost("delta"));
        assertThat(harness.volumes().stranded()).hasSize(1);
        return reconnect("delta");
    }

    private TrialResult apply(TopologyShape shape) throws InterruptedException {
        return perform(Operation.apply(shape));
    }

    private void runBackupTimers(String host) throws InterruptedException {
        perform(Operation.event("timers", host));
    }

    private void cutOff(String host) throws InterruptedException {
        perform(Operation.event("isolate", host));
    }

    private TrialResult reconnect(String host) throws InterruptedException {
        return perform(Operation.event("return", host));
    }

    /** Performs an operation that must violate neither invariant. */
    private TrialResult perform(Operation operation) throws InterruptedException {
        TrialResult result = harness.perform(operation);
        assertThat(workGoesOn.findViolation(harness, result)).isEmpty();
        assertThat(returnDoesNoHarm.findViolation(harness, result)).isEmpty();
        return result;
    }

    private void assertViolated(Invariant invariant, TrialResult result, String text) throws InterruptedException {
        assertThat(invariant.findViolation(harness, result)).get().asString().contains(text);
    }

    /** Edits a host's node in the swarm, as a user would with {@code docker node update}. */
    private void editNode(String host, Consumer<ObjectNode> edit) {
        String id = harness.world().engine(host).member().nodeId();
        harness.world().swarms().forEach(swarm -> swarm.byHand("nodes", id, edit));
    }
}
