package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is lost for good goes last, unless its successor needs something that it holds. */
@Tag("long")
class LossesLastTest extends FleetFixture {

    private static final String MANAGER = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;

    private static final String WORKERS = MANAGER + """
            host "w" {
              count = length(local.names)
              name  = local.names[count.index]
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            """;

    private static String database(String name) {
        return """
                volume "%1$s" { host = host.m }
                service "%1$s" {
                  image = "postgres:17"
                  mount {
                    source = volume.%1$s.name
                    target = "/data"
                  }
                }
                """.formatted(name);
    }

    private static String machine(String name, String engine) {
        return "host \"%s\" {\n driver \"simulated\" {}\n engine { %s }\n}\n".formatted(name, engine);
    }

    private static String service(String name, String body) {
        return "service \"%s\" {\n image = \"nginx:1.27\"\n %s\n}\n".formatted(name, body);
    }

    private static String workers(String... names) {
        return WORKERS + "locals { names = [\"" + String.join("\", \"", names) + "\"] }\n";
    }

    @Test
    void a_volume_and_a_machine_go_after_their_successors_work() throws IOException {
        apply(MANAGER + database("old") + machine("worn", ""));

        writeTopology(MANAGER + database("young") + machine("fresh", ""));
        String output = succeed("apply", "-auto-approve", "-parallelism=1", "-accept=volume-renamed");

        assertThat(output).containsSubsequence("Create service young", "Remove service old", "Keep volume old");
        assertThat(output).containsSubsequence("Configure Docker Engine on fresh", "Destroy host worn");
    }

    @Test
    void an_apply_that_fails_loses_nothing() throws IOException {
        apply(MANAGER + database("old") + machine("worn", ""));
        writeTopology(MANAGER + database("young") + machine("fresh", "version = \"99.1\""));

        assertThat(skep.run("apply", "-auto-approve", "-parallelism=1", "-accept=volume-renamed")
                        .out())
                .contains("99.1", "Failed");

        assertThat(succeed("state", "list")).contains("service.old", "volume.old", "host.worn");
        assertThat(world.has("worn")).isTrue();
    }

    @Test
    void a_service_goes_after_the_replacement_of_a_node() throws IOException {
        apply(workers("ash") + service("old", ""));

        assertThat(apply(workers("birch") + service("young", "")))
                .containsSubsequence("Join w-0 as worker", "Create service young", "Remove service old");
    }

    @Test
    void a_service_goes_first_if_its_successor_takes_its_port_its_data_or_its_room() throws IOException {
        for (String held : List.of(
                "port {\n target = 80\n published = 80\n mode = \"host\"\n}",
                "mount {\n source = \"data\"\n target = \"/data\"\n}",
                "resources {\n reservations { memory = \"64MiB\" }\n}")) {
            apply(MANAGER + service("old", held));

            assertThat(apply(MANAGER + service("young", held)))
                    .as(held)
                    .containsSubsequence("Remove service old", "Create service young");
        }
    }

    @Test
    void a_network_goes_first_if_its_successor_takes_its_subnet() throws IOException {
        String network = "network \"%s\" { subnet = \"10.77.0.0/24\" }\n";
        apply(MANAGER + network.formatted("old") + service("old", "networks = [network.old]"));

        assertThat(apply(MANAGER + network.formatted("young") + service("young", "networks = [network.young]")))
                .containsSubsequence("Remove service old", "Remove network old", "Create network young");
    }

    @Test
    void a_list_of_names_can_lose_an_element_from_its_middle() throws IOException {
        apply(workers("ash", "birch", "cedar", "elm"));

        apply(workers("ash", "cedar", "elm"));

        assertThat(succeed("plan")).contains("No changes");
        assertThat(world.has("birch")).isFalse();
    }

    @Test
    void two_nodes_cannot_exchange_their_names() throws IOException {
        apply(workers("ash", "birch"));
        writeTopology(workers("birch", "ash"));

        assertThat(skep.run("plan").err())
                .contains("Several nodes would be out of service at once", "by way of a third");
    }

    @Test
    void the_next_node_is_drained_only_when_the_replaced_one_runs_its_tasks() throws IOException {
        String proxy = service("proxy", "mode = \"global\"");
        apply(workers("ash", "birch") + proxy);

        assertThat(apply(workers("cedar", "elm") + proxy))
                .containsSubsequence("Join w-0 as worker", "Wait until w-0 runs its tasks", "Drain w-1");
    }

    @Test
    void a_replacement_stops_at_a_node_that_cannot_run_its_tasks() throws IOException {
        String proxy = service("proxy", "mode = \"global\"");
        apply(workers("ash", "birch") + proxy);
        world.swarms().forEach(swarm -> swarm.lacks("nginx:1.27"));
        writeTopology(workers("cedar", "elm") + proxy);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(skep.run("apply", "-auto-approve").out())
                    .contains("w-0 has joined, but did not run its tasks", "service proxy");
            assertThat(world.has("birch")).isTrue();
        }

        world.swarms().forEach(swarm -> swarm.has("nginx:1.27"));
        succeed("apply", "-auto-approve");
        assertThat(world.has("birch")).isFalse();
    }

    @Test
    void an_engine_restarts_inside_the_turn_in_which_its_node_joins_again() throws IOException {
        String topology = workers("ash", "birch").replace("engine {}", "engine { version = \"27.5\" }");
        apply(topology);

        assertThat(apply(topology.replace("27.5", "28.5")
                        .replace("\"worker\"", "\"worker\"\ndata_path_addr = \"eth0\"")))
                .containsSubsequence("Drain w-0", "28.5 on w-0", "Join w-0", "Drain w-1", "28.5 on w-1", "Join w-1");
    }

    /** Returns the output, in which the steps appear one after the other. */
    private String apply(String topology) throws IOException {
        writeTopology(topology);
        return succeed("apply", "-auto-approve", "-parallelism=1");
    }
}
