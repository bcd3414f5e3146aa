package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests applying a plan when the cloud has no capacity for its hosts. */
class CapacityShortagesTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "there" {
              driver "simulated" {}
            }
            host "worker" {
              count = 7
              driver "crowded" {}
            }
            host "gate" {
              driver "crowded" {}
            }
            """;

    /** A driver that always reports a capacity shortage, in one zone for workers and in another for all other hosts. */
    private record NoCapacityDriver() implements Driver {

        @Override
        public String name() {
            return "crowded";
        }

        @Override
        public Schema settings() {
            return Schema.EMPTY;
        }

        @Override
        public Optional<Found> find(Site site, HostTag tag) {
            return Optional.empty();
        }

        @Override
        public Found create(Site site, HostTag tag) throws RemoteException {
            String zone = tag.name().startsWith("worker") ? "north-1a" : "north-1b";
            throw new CapacityException(
                    new CapacityShortage("m.large", zone, "Exhausted", "No capacity left.", "Choose other zones."));
        }

        @Override
        public void destroy(Site site, HostTag tag) {}
    }

    @BeforeAll
    static void registerDriver() {
        Drivers.register(new NoCapacityDriver());
    }

    @Test
    void reports_hosts_with_the_same_shortage_once_with_a_count() throws IOException {
        writeTopology(TOPOLOGY);
        RunResult result = expect(6, "apply", "-auto-approve");
        assertThat(result.out()).contains("  No m.large is available in north-1a (Exhausted)\n");
        assertThat(result.err().replaceAll("\\s+", " "))
                .containsOnlyOnce("7 of 9 hosts could not be created")
                .containsOnlyOnce("No m.large capacity is available in north-1a (Exhausted) for host.worker[0], ")
                .containsOnlyOnce(" and 2 more. The cloud provider reported: No capacity left. Choose other zones.")
                .containsOnlyOnce("1 of 9 hosts could not be created")
                .containsOnlyOnce("in north-1b (Exhausted) for host.gate.");
    }
}
