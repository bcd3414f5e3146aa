package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.random.SettingScenarios;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bounds the remote calls of the commands that users wait for, because each costs a round trip to a distant host. */
@Tag("long")
class RemoteCallsTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "node" {
              count = 3
              name  = "node-${count.index}"
              driver "simulated" {}
              engine {}
              swarm { role = count.index == 0 ? "manager" : "worker" }
            }
            swarm {}
            network "back" { count = 2 }
            config "page" {
              count = SERVICES
              value = "page ${count.index}"
            }
            service "web" {
              count    = SERVICES
              image    = "nginx:1.27"
              networks = [network.back[0]]
            }
            """;

    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Override
    public Fate fate() {
        return beforeEachCall((host, operation) -> calls.add(host + ": " + operation));
    }

    @Test
    void a_no_op_plan_makes_the_same_calls_for_any_number_of_services() throws IOException {
        deploy(2);
        List<String> few = callsOf("plan", "-detailed-exitcode", "-parallelism=1");
        deploy(40);
        List<String> many = callsOf("plan", "-detailed-exitcode", "-parallelism=1");

        // A simulated host counts each fact and file, which an SSH connection reads in one command.
        assertThat(many).containsExactlyInAnyOrderElementsOf(few).hasSizeBetween(3, 53);
    }

    @Test
    void any_number_of_host_settings_costs_one_command_for_each_host() throws IOException {
        deploy(2);
        int without = callsOf("plan", "-detailed-exitcode", "-parallelism=1").size();
        write("settings.hcl", SettingScenarios.EVERY_KIND.replace("%s", "1"));
        callsOf("apply", "-auto-approve");

        // A simulated host also counts each use of its connection.
        assertThat(callsOf("plan", "-detailed-exitcode", "-parallelism=1")).hasSize(without + 3 * 2);
    }

    @Test
    void status_makes_fewer_calls_than_there_are_services() throws IOException {
        deploy(120);

        assertThat(callsOf("status")).hasSizeBetween(3, 119);
    }

    @Test
    void an_approved_apply_refreshes_once() throws IOException {
        deploy(2);
        writeServices(3);

        assertThat(callsOf("apply", "-auto-approve")).containsOnlyOnce("node-0: find", "node-1: find", "node-2: find");
    }

    private void deploy(int services) throws IOException {
        writeServices(services);
        callsOf("apply", "-auto-approve");
    }

    private void writeServices(int services) throws IOException {
        writeTopology(TOPOLOGY.replace("SERVICES", String.valueOf(services)));
    }

    private List<String> callsOf(String... args) {
        calls.clear();
        succeed(args);
        return List.copyOf(calls);
    }
}
