package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Witness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The engine of these tests answers nothing until {@link #engineAnswers} is released. */
class EngineWatchTest {
    private static final String WITH_ENGINE = "read with the engine";
    private static final String WITHOUT_ENGINE = "read without the engine";

    private final CountDownLatch engineAnswers = new CountDownLatch(1);
    private final List<String> shown = new CopyOnWriteArrayList<>();
    private final EngineWatch watch = new EngineWatch("db", this::runOnHost, () -> this.now, Duration.ofMillis(10));

    private volatile Instant now = Instant.EPOCH;
    private volatile String process = "41";

    /** Whether a probe runs into its time limit at once, and does not wait for the engine. */
    private volatile boolean probeTimesOut;

    @Test
    void an_engine_whose_node_is_down_is_given_up_by_name_and_not_waited_for_again() throws Exception {
        watch.consult(witness(() -> true));

        assertThat(watch.watch(this::read)).isEqualTo(WITHOUT_ENGINE);
        assertThat(watch.watch(this::read)).isEqualTo(WITHOUT_ENGINE);
        assertThatThrownBy(watch::throwIfFrozen).hasMessage("db: the engine runs, but does not answer");
        assertThat(shown).containsExactly("Waiting for the engine on db, which is slow to answer.");
    }

    @Test
    void a_busy_engine_whose_node_is_up_gets_its_time() throws Exception {
        watch.consult(witness(() -> {
            engineAnswers.countDown();
            return false;
        }));

        assertThat(watch.watch(this::read)).isEqualTo(WITH_ENGINE);
        assertThat(watch.engineSelection()).isEqualTo(DetachedScripts.SELECT_LOCAL_ENGINE);
    }

    @Test
    void without_a_witness_an_engine_is_given_up_at_its_time_limit() throws Exception {
        probeTimesOut = true;

        assertThat(watch.watch(this::read)).isEqualTo(WITHOUT_ENGINE);
    }

    @Test
    void a_change_that_leaves_the_engine_frozen_does_not_start_another_wait() throws Exception {
        freeze();
        watch.noteChange();

        assertThat(watch.watch(this::read)).isEqualTo(WITHOUT_ENGINE);
    }

    @Test
    void a_restarted_engine_gets_its_time_although_it_is_slow_and_its_node_is_down() throws Exception {
        freeze();
        process = "42";
        watch.noteChange();

        assertThat(watch.<String>watch(selection -> selection)).isEqualTo(DetachedScripts.SELECT_LOCAL_ENGINE);
        assertThat(watch.engineSelection()).isEqualTo(DetachedScripts.SELECT_LOCAL_ENGINE);
    }

    @Test
    void an_engine_that_thaws_by_itself_is_read_again() throws Exception {
        freeze();
        probeTimesOut = false;
        engineAnswers.countDown();
        now = now.plusSeconds(60);

        assertThat(watch.watch(this::read)).isEqualTo(WITH_ENGINE);
    }

    private void freeze() throws Exception {
        watch.consult(witness(() -> true));
        assertThat(watch.watch(this::read)).isEqualTo(WITHOUT_ENGINE);
        probeTimesOut = true;
    }

    private String read(String engineSelection) throws InterruptedException {
        if (!engineSelection.equals(DetachedScripts.SELECT_LOCAL_ENGINE)) {
            return WITHOUT_ENGINE;
        }
        engineAnswers.await();
        return WITH_ENGINE;
    }

    private String runOnHost(String script) throws InterruptedException {
        if (probeTimesOut || !script.contains("docker version")) {
            return process + "\n";
        }
        engineAnswers.await();
        return "";
    }

    private Witness witness(Witness managers) {
        return new Witness() {
            @Override
            public boolean reportsDown() throws InterruptedException {
                return managers.reportsDown();
            }

            @Override
            public void showWait(String line) {
                shown.add(line);
            }
        };
    }
}
