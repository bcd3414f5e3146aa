package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.simulated.SimulatedDriver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Verifies that when a changed setting reboots hosts, skep drains and reboots them one at a time, as it does for engine
 * restarts.
 */
class HostRestartsTest extends FleetFixture {

    private static final String DAEMON_JSON = "/etc/docker/daemon.json";
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "manager" {
              for_each = toset(["alpha", "bravo", "charlie"])
              name     = each.key
              driver "resized" { memory = 1 }
              engine {}
              swarm { role = "manager" }
            }
            host "worker" {
              for_each = toset(["delta", "echo"])
              name     = each.key
              driver "resized" { memory = 1 }
              engine {}
              swarm { role = "worker" }
            }
            service "web" {
              image    = "web:1"
              replicas = 4
            }
            """;

    /** A simulated driver whose machines reboot when their memory changes, like virtual machines. */
    private record ResizableDriver(Driver delegate) implements Driver {

        @Override
        public String name() {
            return "resized";
        }

        @Override
        public Schema settings() {
            return Schema.of(Attribute.optional("memory", new Type.Number(true), "The amount of memory."));
        }

        @Override
        public List<String> restartedBy() {
            return List.of("memory");
        }

        @Override
        public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
            return delegate.find(site, tag);
        }

        @Override
        public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
            return delegate.create(site, tag);
        }

        @Override
        public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
            delegate.destroy(site, tag);
        }
    }

    private final List<String> reboots = new ArrayList<>();
    private boolean rebootsHosts;

    @Override
    public Fate fate() {
        return new RebootRecorder();
    }

    @BeforeAll
    static void registerDriver() {
        Drivers.register(new ResizableDriver(new SimulatedDriver(Drivers::named)));
    }

    @BeforeEach
    void createSwarmOfSmallHosts() throws IOException {
        writeTopology(TOPOLOGY);
        assertThat(skep.run("apply", "-auto-approve", "-parallelism=1").err()).isEmpty();
        reboots.clear();
        writeTopology(TOPOLOGY.replace("memory = 1", "memory = 2"));
    }

    @Test
    void drains_each_host_before_its_reboot_and_reactivates_it_before_the_next() {
        RunResult plan = skep.run("plan", "-full");
        RunResult resized = skep.run("apply", "-auto-approve", "-parallelism=1");

        assertThat(plan.out())
                .contains(
                        "node.worker[\"delta\"] will be updated in place\n  # (because its host reboots; the node goes out of service and is checked afterward)",
                        "1. delta (reboot)",
                        "Hosts that reboot");
        assertThat(resized.err()).isEmpty();
        assertThat(reboots)
                .containsExactly(
                        "delta while [delta] are drained",
                        "echo while [echo] are drained",
                        "bravo while [bravo] are drained",
                        "charlie while [charlie] are drained",
                        "alpha while [alpha] are drained");
        assertThat(drainedHosts()).isEmpty();
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void no_other_host_is_rebooted_until_the_first_starts_a_container() throws Exception {
        // An engine reads this file when it starts, and then fails to start any container.
        world.write("delta", DAEMON_JSON, "{\"log-opts\": {\"max-size\": \"ten\"}}");
        rebootsHosts = true;

        for (int attempt = 0; attempt < 2; attempt++) {
            RunResult failed = expect(6, "apply", "-auto-approve", "-parallelism=1");
            assertThat(failed.out() + failed.err()).contains("delta: Docker Engine cannot start containers");
            assertThat(reboots).containsExactly("delta while [delta] are drained");
            assertThat(drainedHosts()).containsExactly("delta");
        }

        world.write("delta", DAEMON_JSON, "{}");
        world.reboot("delta", Duration.ZERO);

        assertThat(skep.run("apply", "-auto-approve", "-parallelism=1").err()).isEmpty();
        assertThat(reboots).hasSize(5);
        assertThat(drainedHosts()).isEmpty();
    }

    @Test
    void refuses_to_reboot_managers_without_waiting_for_them_and_suggests_a_command() {
        for (String flag : List.of("-target=host.manager", "-refresh=false")) {
            RunResult refused = skep.run("apply", "-auto-approve", flag);

            assertThat(refused.exit()).as(flag).isNotZero();
            assertThat(refused.err().replaceAll("\\s+", " "))
                    .contains("Several managers would be down at once", "-target='node.manager[\"bravo\"]'");
        }
        assertThat(reboots).isEmpty();
    }

    private List<String> drainedHosts() {
        return world.swarms().stream()
                .flatMap(swarm -> swarm.objects("nodes").stream())
                .filter(node ->
                        node.path("Spec").path("Availability").asString("").equals("drain"))
                .map(node -> node.path("Description").path("Hostname").asString(""))
                .toList();
    }

    /** Records which nodes are drained whenever a machine is created or changed. */
    private final class RebootRecorder implements Fate {

        @Override
        public void before(String target, String action) {
            if (action.equals("create")) {
                reboots.add(target + " while " + drainedHosts() + " are drained");
            }
        }

        @Override
        public void after(String target, String action) {
            if (rebootsHosts && action.equals("create")) {
                world.reboot(target, Duration.ofSeconds(20));
            }
        }
    }
}
