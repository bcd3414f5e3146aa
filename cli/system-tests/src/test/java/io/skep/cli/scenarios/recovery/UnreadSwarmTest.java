package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests that a plan says so if a manager fails a request that one of its checks needs. */
class UnreadSwarmTest extends FleetFixture {
    private final AtomicInteger requestsUntilFailure = new AtomicInteger();

    @Override
    public Fate fate() {
        return new Fate() {
            @Override
            public void before(String host, String operation) throws RemoteException {
                if (host.equals("m") && operation.equals("dial") && requestsUntilFailure.decrementAndGet() == 0) {
                    throw new RemoteException("connection reset", false);
                }
            }

            @Override
            public void after(String host, String operation) {}
        };
    }

    @Test
    void a_plan_warns_if_it_cannot_read_who_uses_a_replaced_network_or_node() throws IOException {
        writeTopology("""
        host "m" {
          driver "simulated" {}
          engine {}
          swarm { role = "manager" }
        }
        host "w" {
          driver "simulated" {}
          engine {}
          swarm { role = "worker" }
        }
        network "back" {}
        """);
        succeed("apply", "-auto-approve");

        String plans = planWithEachRequestFailing();

        ExpectedWarnings.assertRaised(ClusterWarnings.SWARM_NOT_CHECKED, plans);
        assertThat(plans)
                .contains(
                        "network.back, whose users outside the topology could not be read",
                        "a replaced node counts as back once it has joined");
    }

    private String planWithEachRequestFailing() {
        StringBuilder output = new StringBuilder();
        for (int failing = 1; requestsUntilFailure.get() <= 0; failing++) {
            requestsUntilFailure.set(failing);
            output.append(skep.run("plan", "-parallelism=1", "-replace=network.back", "-replace=node.w")
                    .out());
        }
        return unwrap(output.toString());
    }
}
