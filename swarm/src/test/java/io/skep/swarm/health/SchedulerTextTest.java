package io.skep.swarm.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulerTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks) | its constraints or volumes rule out 2 nodes; 1 node is down, drained or paused
            no suitable node (unsupported platform on 4 nodes)        | its image is not built for the platform of 4 nodes
            no suitable node (max replicas per node limit exceed)     | it has its maximum of replicas on each node that could run it
            host-mode port already in use on 1 node                   | a port that it publishes in host mode is taken on 1 node
            no suitable node (missing plugin on 4 nodes)              | missing plugin on 4 nodes
            invalid mount config; bind source path does not exist: /x | invalid mount config; bind source path does not exist: /x
            """)
    void explains_the_reasons_that_it_knows_and_keeps_the_others(String error, String meaning) {
        assertThat(SchedulerText.explain(error)).isEqualTo(meaning);
    }
}
