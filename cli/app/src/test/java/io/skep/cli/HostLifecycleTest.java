package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Directives.Move;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TemporaryTopology;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A host block declares several resources. Checks that each lifecycle setting applies to the right one, and that they
 * move together.
 */
class HostLifecycleTest {

    private static Directives readDirectives(String hcl) {
        Diagnostics diagnostics = new Diagnostics();
        TopologyReader reader = new TopologyReader(Components.real().blocks(), Map.of(), diagnostics);
        return TemporaryTopology.read(reader, "demo", Map.of("main.hcl", hcl), List.of())
                .orElseThrow(() -> new AssertionError(diagnostics.list()))
                .directives();
    }

    @Test
    void lifecycle_settings_apply_to_the_resource_they_concern() {
        Directives directives = readDirectives("""
                host "h" {
                  driver "generic" { address = "10.0.0.1" }
                  engine { version = "28.5" }
                  swarm { role = "manager" }
                  lifecycle {
                    prevent_destroy = true
                    ignore_changes  = [engine.version, swarm, driver.generic.user]
                  }
                }
                swarm {}
                """);

        Lifecycle host = directives.lifecycle(Address.of("host", "h"));
        assertThat(host.ignoredPaths()).contains(List.of(".access", ".user"));
        assertThat(host.preventDestroy()).isNotEqualTo(Lifecycle.NONE.preventDestroy());
        Lifecycle engine = directives.lifecycle(Address.of("engine", "h"));
        assertThat(engine.ignoredPaths()).containsExactly(List.of(".version"));
        assertThat(engine.preventDestroy()).isEqualTo(Lifecycle.NONE.preventDestroy());
        assertThat(directives.lifecycle(Address.of("node", "h")).ignoresAll()).isTrue();
    }

    @Test
    void a_host_moves_with_its_engine_and_its_node() {
        Directives directives = readDirectives("""
                host "new" { driver "generic" { address = "10.0.0.1" } }
                moved {
                  from = host.old
                  to   = host.new
                }
                """);

        assertThat(directives.moves())
                .extracting(Move::from)
                .containsExactlyInAnyOrder(
                        Address.of("host", "old"),
                        Address.of("engine", "old"),
                        Address.of("firewall", "old"),
                        Address.of("firewall_member", "old"),
                        Address.of("swarm_firewall", "old"),
                        Address.of("node", "old"),
                        Address.of("node_images", "old"),
                        Address.of("login", "old"),
                        Address.of("prune", "old"),
                        Address.of("job_timers", "old"),
                        Address.of("legacy_swarm", "old"));
    }
}
