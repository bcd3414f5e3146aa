package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.random.RandomRunsTest;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** How next steps are printed. {@link RandomRunsTest} checks that they work. */
class NextStepsTest extends FleetFixture {
    private final AtomicInteger requestsToLostManager = new AtomicInteger();

    @Override
    public Fate fate() {
        return beforeEachCall((host, _) -> requestsToLostManager.addAndGet(host.equals("m-2") ? 1 : 0));
    }

    @Test
    void a_step_that_many_errors_share_is_said_once_with_the_users_invocation() throws IOException {
        loseQuorum(3);

        assertThat(skep.run("plan").err())
                .containsOnlyOnce("swarm recover")
                .endsWith("  skep -chdir=" + directory + " swarm recover\n");
        assertThat(skep.run("plan", "-json").out().lines().filter(line -> line.contains("[\"swarm\",\"recover\"]")))
                .anyMatch(line -> line.contains("\"type\":\"diagnostic\""))
                .last()
                .asString()
                .contains("\"type\":\"next_steps\"");
    }

    @Test
    void an_error_without_a_step_of_its_own_gets_a_general_one() throws IOException {
        writeTopology("host {");

        RunResult plan = skep.run("plan");

        assertThat(plan.err()).endsWith("Next step:\n  Fix the error, then run the command again.\n");
        assertThat(skep.run("destroy", "-json", "-auto-approve").out()).contains("\"type\":\"manual\"");
    }

    @Test
    void without_a_quorum_more_resources_do_not_mean_more_requests() throws IOException {
        assertThat(requestsOfAPlan(8)).isEqualTo(requestsOfAPlan(1));
    }

    private int requestsOfAPlan(int networks) throws IOException {
        loseQuorum(networks);
        requestsToLostManager.set(0);
        assertThat(skep.run("plan", "-parallelism=1").err()).contains("lost quorum");
        return requestsToLostManager.get();
    }

    private void loseQuorum(int networks) throws IOException {
        world.repair();
        writeTopology("""
                skep { name = "shop" }
                host "m" {
                  count = 3
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                network "n" { count = %d }
                """.formatted(networks));
        succeed("apply", "-auto-approve");
        world.cut("m-1", Duration.ofDays(1));
        world.cut("m-2", Duration.ofDays(1));
    }
}
