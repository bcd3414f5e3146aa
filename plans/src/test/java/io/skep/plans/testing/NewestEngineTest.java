package io.skep.plans.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Without these checks, the slow tests could fall back to the lab driver's older default and still pass. */
class NewestEngineTest {

    @Test
    void only_a_lab_host_without_a_system_gets_the_newest_engine() {
        String others = """
                host "old" { driver "lab" {
                  with_engine = true
                  system      = "debian:bookworm"
                } }
                host "own" { driver "generic" {} }
                """;

        String topology = NewestEngine.asDefaultIn("host \"new\" { driver \"lab\" {} }\n" + others);

        assertThat(topology)
                .startsWith("host \"new\" { driver \"lab\" { system = \"debian:trixie\"  engine_suite = \"sid\" } }\n")
                .endsWith(others);
        assertThat(NewestEngine.asDefaultIn(topology)).isEqualTo(topology);
    }
}
