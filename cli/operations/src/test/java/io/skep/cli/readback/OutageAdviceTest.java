package io.skep.cli.readback;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Happening;
import io.skep.plans.core.state.RunFinding.Thing;
import io.skep.plans.core.state.RunFinding.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutageAdviceTest {

    @Test
    void after_a_failed_run_only_a_drain_is_said_to_last() {
        assertThat(adviceFor(Thing.NODE, Happening.DRAINED)).contains("until the run is resumed");
        for (Thing thing : List.of(Thing.SERVICE, Thing.NODE)) {
            assertThat(adviceFor(thing, Happening.DOWN)).contains("skep status").doesNotContain("until");
        }
    }

    private static String adviceFor(Thing thing, Happening event) {
        RunFinding finding = new RunFinding(Verdict.UNMET, thing, "a", event, List.of(), "");
        return OutageAdvice.of(List.of(finding), /* complete= */ false, "skep").getFirst();
    }
}
