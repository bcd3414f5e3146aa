package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host returns after its node was removed, and the apply that makes it leave the swarm is killed. */
@Tag("long")
class KilledLeaveTest extends FleetFixture {

    private static final String TOPOLOGY = """
            variable "password" { sensitive = true }
            host "m" {
              count = 2
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "lost" {
              driver "simulated" {}
              engine {}
              # membership
            }
            volume "db" {
              host = host.lost
              backup {
                repository = "s3:https://s3.invalid/db"
                password   = var.password
              }
            }
            service "db" {
              image = "postgres:17"
              mount { source = volume.db.name  target = "/data" }
            }
            """;
    private static final String DATA = SimulatedVolumes.dataFile("db");

    /** How many more events on the returned host the process survives. */
    private final AtomicInteger eventsLeft = new AtomicInteger(Integer.MAX_VALUE);

    @Override
    public Fate fate() {
        return new Fate() {
            @Override
            public void before(String host, String operation) {
                if (eventsLeft.addAndGet(host.equals("lost") && !operation.equals("look") ? -1 : 0) < 0) {
                    throw new ProcessLifetime.Killed();
                }
            }

            @Override
            public void after(String host, String operation) {
                before(host, operation);
            }
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"manager", "worker"})
    void each_apply_gets_further_and_both_copies_of_the_data_stay(String role) throws IOException {
        removeNodeOfLostHost(role);
        world.bringBack("lost");

        Set<String> statesAfterKills = new HashSet<>();
        for (int events = 0; isKilledAfter(events); events++) {
            statesAfterKills.add(world.engine("lost").member().state());
        }

        assertThat(statesAfterKills).as("killed before and after it left").contains("pending", "inactive");
        assertThat(world.engine("lost").member().state()).isEqualTo("inactive");
        assertThat(world.file("m-0", DATA)).contains("saved");
        assertThat(succeed("volume", "list")).containsPattern("db\\.old-\\S+ .* 16 B .*\\(stranded\\)");
        assertNoChanges();
    }

    private boolean isKilledAfter(int events) {
        eventsLeft.set(events);
        RunResult result = skep.run("apply", "-auto-approve");
        boolean isKilled = eventsLeft.getAndSet(Integer.MAX_VALUE) < 0;
        assertThat(isKilled || result.exit() == 0)
                .as(result.out() + result.err())
                .isTrue();
        return isKilled;
    }

    private void removeNodeOfLostHost(String role) throws IOException {
        skep = skep.with(Map.of("SKEP_VAR_password", "hunter-two"));
        String membership = "swarm { role = \"" + role + "\" } # lost";
        writeTopology(TOPOLOGY.replace("# membership", membership));
        succeed("apply", "-auto-approve");
        world.write("lost", DATA, "saved");
        assertThat(world.runBackupTimer("lost", "db")).isPresent();
        world.write("lost", DATA, "saved, and later");

        world.takeDown("lost");
        edit("host = host.lost", "host = host.m[0]");
        edit(membership, "");
        unwrappedOutput(6, "apply", "-auto-approve", "-lost=lost");
        assertThat(swarm().objects("nodes")).hasSize(2);
    }
}
