package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeContainers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A legacy swarm from its topology to swarm mode, and one that docker-machine made. */
class LegacySwarmTest {

    private static final String LEGACY = """
            skep { name = "old" }
            host "agent" {
              for_each = toset(["bravo", "charlie"])
              driver "simulated" {}
              engine {}
              legacy_swarm {
                role      = "agent"
                discovery = "consul://10.9.9.9:8500/swarm"
                tls       = false
              }
            }
            host "alpha" {
              driver "simulated" {}
              engine {}
              legacy_swarm {
                role      = "manager"
                discovery = "nodes://${join(",", [for each in host.agent : "${each.address}:2376"])}"
                strategy  = "binpack"
                tls       = false
              }
            }
            """;

    private static final String MODERN = """
            skep { name = "old" }
            host "agent" {
              for_each = toset(["bravo", "charlie"])
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            host "alpha" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            service "web" {
              image    = "nginx:1.27"
              replicas = 3
            }
            """;

    private static final List<String> HOSTS = List.of("alpha", "bravo", "charlie");

    private static final String BARE = """
            skep { name = "old" }

            host "alpha" {
              driver "simulated" {}
              engine {}
            }
            """;

    @TempDir
    private Path directory;

    private SimulatedWorld context = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.KIND);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void world() throws IOException {
        FakePace pace = new FakePace();
        context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, Fate.KIND);
        skep = new SimulatedSkep(directory, context, pace);
        write(LEGACY);
    }

    @Test
    void its_discovery_is_made_of_the_addresses_of_its_own_hosts() {
        assertThat(must("apply", "-auto-approve")).contains("Run swarm-agent-master on alpha", "Run swarm-agent on");

        String nodes = "nodes://" + context.engine("bravo").address() + ":2376,"
                + context.engine("charlie").address() + ":2376";
        assertThat(command("alpha", "swarm-agent-master"))
                .isEqualTo("manage -H tcp://0.0.0.0:3376 --strategy binpack --advertise "
                        + context.engine("alpha").address() + ":3376 " + nodes);
        assertThat(command("bravo", "swarm-agent"))
                .isEqualTo(
                        "join --advertise " + context.engine("bravo").address() + ":2376 consul://10.9.9.9:8500/swarm");
        nothingToDo();
    }

    @Test
    void status_tells_who_is_what_and_what_the_manager_says() {
        must("apply", "-auto-approve");

        assertThat(must("status"))
                .containsPattern("Legacy swarm nodes://\\S+\nHOST +ROLE +CONTAINER +STATE +STRATEGY")
                .containsPattern("alpha +manager +swarm-agent-master +running +binpack +\\S+:3376 +swarm:1.2.9")
                .contains("The manager on alpha answers: primary, strategy binpack, 2 engines")
                .containsPattern("\\S+ +\\S+:2376 +Healthy")
                .contains("Legacy swarm consul://10.9.9.9:8500/swarm")
                .contains("All is as it was left.");
        assertThat(must("status", "-json"))
                .contains("\"legacy_swarm\":[", "\"container\":\"swarm-agent-master\",\"role\":\"manager\"")
                .contains("\"running\":true,\"ours\":true", "\"pool\":{\"answers\":true,\"role\":\"primary\"");

        containers("alpha")
                .updateExternally("swarm-agent-master", each -> ((ObjectNode) each.path("State")).put("Running", false));
        assertThat(must("status"))
                .contains("legacy_swarm.alpha was changed by somebody else: running")
                .contains("The container swarm-agent-master on alpha of a legacy swarm does not run.");
        assertThat(must("status", "-json")).contains("\"pool\":{\"answers\":false,\"why\":");
    }

    @Test
    void what_somebody_removed_is_made_again() {
        must("apply", "-auto-approve");
        containers("bravo").removeExternally("swarm-agent");

        assertThat(must("plan", "-concise")).contains("1 to add, 0 to change, 0 to destroy");
        must("apply", "-auto-approve");

        assertThat(containers("bravo").findByName("swarm-agent")).isPresent();
        nothingToDo();
    }

    @Test
    void it_moves_to_swarm_mode_by_a_plan_that_ends_it_first_and_leaves_what_users_run() throws IOException {
        must("apply", "-auto-approve");
        containers("bravo").runExternally("shop", EngineJson.object().put("Image", "shop:1"));
        write(MODERN);

        assertThat(must("plan", "-concise")).contains("5 to add, 0 to change, 3 to destroy");
        String applied = must("apply", "-auto-approve", "-parallelism=1");

        assertThat(applied)
                .containsSubsequence(
                        "Remove swarm-agent-master from alpha",
                        "Remove swarm-agent from",
                        "Join bravo as worker",
                        "Create service web");
        for (String host : HOSTS) {
            assertThat(containers(host).all())
                    .as(host)
                    .extracting(each -> each.path("Name").asString(""))
                    .containsExactlyElementsOf(host.equals("bravo") ? List.of("/shop") : List.of());
        }
        assertThat(must("status")).contains("web", "3/3").doesNotContain("Legacy");
        nothingToDo();
    }

    @Test
    void killed_in_between_the_move_is_completed_by_the_next_apply() throws IOException {
        Path all = directory;
        boolean killed = true;
        int at = 1;
        // Every act in turn takes half a minute. The step is odd: it comes before acts and after them.
        for (; killed; at += 7) {
            directory = Files.createDirectory(all.resolve("at-" + at));
            Mortal mortal = new Mortal();
            FakePace pace = new FakePace();
            context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, mortal);
            skep = new SimulatedSkep(directory, context, pace);
            write(LEGACY);
            must("apply", "-auto-approve");
            containers("bravo").runExternally("shop", EngineJson.object().put("Image", "shop:1"));
            write(MODERN);

            mortal.life = Life.until(at);
            skep.type("apply", "-auto-approve");
            killed = mortal.life.over();
            mortal.life = Life.whole();

            for (String host : HOSTS) {
                if (context.engine(host).member().state().equals("active")) {
                    assertThat(legacy(host)).as(host + ", killed at " + at).isEmpty();
                }
            }
            must("apply", "-auto-approve");
            nothingToDo();
            HOSTS.forEach(host -> assertThat(legacy(host)).as(host).isEmpty());
            assertThat(containers("bravo").findByName("shop")).isPresent();
        }
        assertThat(at).as("acts to be killed at").isGreaterThan(100);
    }

    @Test
    void an_engine_that_keeps_the_store_of_those_days_is_told_of_before_anything_is_done() throws IOException {
        must("apply", "-auto-approve");
        context.engine("alpha").clusterStore("consul://10.9.9.9:8500");
        write(MODERN);

        Left plan = skep.type("plan");
        assertThat(plan.exit()).isEqualTo(8);
        assertThat(unwrapped(plan.err()))
                .contains("An engine that cannot be in a swarm")
                .contains("node.alpha is to be in the swarm", "--cluster-store=consul://10.9.9.9:8500")
                .contains("10-machine.conf");

        write(MODERN.replace("engine {}", "engine { options = { cluster-store = \"consul://10.9.9.9:8500\" } }"));
        assertThat(unwrapped(skep.type("plan").err()))
                .contains("the options of engine.alpha (main.hcl:10:3) have cluster-store")
                .contains("Take them out");
    }

    @Test
    void one_of_docker_machine_is_found_and_taken_up_without_a_change_and_then_moved() throws IOException {
        dockerMachine();

        Left doctor = skep.type("doctor", "-no-ports");
        assertThat(doctor.exit()).as(doctor.out() + doctor.err()).isZero();
        assertThat(doctor.out())
                .containsPattern("alpha +manager +swarm-agent-master \\(not ours\\) +running")
                .contains(
                        "Warning: alpha: it is in a legacy swarm that skep did not make: swarm-agent-master, swarm-agent.")
                .contains("Take it up with skep adopt");

        assertThat(must("adopt")).contains("legacy_swarm (1): discovery, image, role");
        assertThat(Files.readString(directory.resolve("main.hcl"))).contains("""
                  legacy_swarm {
                    role      = "manager"
                    discovery = "token://117c8d19ba140d7ba3259aae9012e22f"
                    image     = "swarm:latest"
                  }
                """);
        assertThat(Files.readString(directory.resolve("adopted.hcl"))).contains("""
                import {
                  to = legacy_swarm.alpha
                  id = "swarm-agent-master"
                }
                """);
        assertThat(must("apply", "-auto-approve")).contains("0 added, 0 changed, 0 destroyed");
        nothingToDo();
        assertThat(containers("alpha").findByName("swarm-agent-master").orElseThrow().at("/Config/Labels"))
                .isEqualTo(EngineJson.object());

        Files.delete(directory.resolve("adopted.hcl"));
        write(BARE.replace("engine {}\n", "engine {}\n  swarm { role = \"manager\" }\n"));
        must("apply", "-auto-approve");
        assertThat(containers("alpha").all()).isEmpty();
        nothingToDo();
    }

    @Test
    void a_plan_refuses_to_run_over_it_and_says_how_it_is_taken_up() throws IOException {
        dockerMachine();
        write(BARE.replace("engine {}\n", """
                engine {}
                  legacy_swarm {
                    role      = "manager"
                    discovery = "token://1"
                  }
                """));

        Left plan = skep.type("plan");

        assertThat(plan.exit()).isEqualTo(1);
        assertThat(unwrapped(plan.err())).contains("import { to = legacy_swarm.alpha, id = \"swarm-agent-master\" }");
    }

    @Test
    void what_is_written_wrongly_is_told_with_its_place() throws IOException {
        write("""
                skep { name = "old" }
                host "alpha" {
                  driver "simulated" {}
                  engine {}
                  legacy_swarm {
                    role      = "agent"
                    agent     = false
                    discovery = "token://1"
                    options   = ["--replication"]
                  }
                }
                host "bravo" {
                  driver "simulated" {}
                  legacy_swarm {
                    role      = "manager"
                    discovery = "token://1"
                  }
                }
                """);
        assertThat(unwrapped(skep.type("validate").err()))
                .contains("main.hcl line 7", "host.alpha has the role agent and is to be no agent.")
                .contains("main.hcl line 9", "host.alpha has \"--replication\" among its options.")
                .contains(
                        "main.hcl line 14",
                        "host.bravo is to be in a legacy swarm, and nothing says that it has an engine.");
        write(LEGACY.replace("consul://10.9.9.9:8500/swarm", "117c8d19").replace("binpack", "fill"));
        assertThat(unwrapped(skep.type("validate").err()))
                .contains("main.hcl line 8", "a discovery such as")
                .contains("main.hcl line 18", "binpack");
    }

    @Test
    void who_comes_into_one_without_certificates_is_warned_and_a_managers_certificate_is_a_clients_too()
            throws IOException {
        write(LEGACY.replace("    tls       = false\n", ""));
        assertThat(must("plan")).contains("An engine that nobody reaches", "legacy_swarm.alpha (main.hcl:14:3)");

        write(LEGACY.replace("    tls       = false\n", "")
                .replace("engine {}", "engine {\n    tls { listen = \"0.0.0.0:2376\" }\n  }"));
        assertThat(must("plan")).doesNotContain("An engine that nobody reaches").containsOnlyOnce("peer");
        must("apply", "-auto-approve");
        assertThat(command("alpha", "swarm-agent-master")).contains("--tlsverify --tlscacert=/etc/docker/ca.pem");
        nothingToDo();
    }

    /** A host with what docker-machine leaves on it. */
    private void dockerMachine() throws IOException {
        write(BARE);
        must("apply", "-auto-approve");
        String address = context.engine("alpha").address();
        FakeContainers there = containers("alpha");
        there.runExternally(
                "swarm-agent-master",
                container("manage --tlsverify --tlscacert=/etc/docker/ca.pem --tlscert=/etc/docker/server.pem"
                        + " --tlskey=/etc/docker/server-key.pem -H tcp://0.0.0.0:3376 --strategy spread --advertise "
                        + address + ":3376"));
        there.updateExternally("swarm-agent-master", each -> {
            ObjectNode host = (ObjectNode) each.path("HostConfig");
            host.putArray("Binds").add("/etc/docker:/etc/docker");
            host.putObject("PortBindings").putArray("3376/tcp").addObject().put("HostPort", "3376");
        });
        there.runExternally("swarm-agent", container("join --advertise " + address + ":2376"));
    }

    private static ObjectNode container(String command) {
        ObjectNode body = EngineJson.object().put("Image", "swarm:latest");
        List.of((command + " token://117c8d19ba140d7ba3259aae9012e22f").split(" ", -1))
                .forEach(body.putArray("Cmd")::add);
        body.putObject("Labels");
        body.putObject("HostConfig").putObject("RestartPolicy").put("Name", "always");
        return body;
    }

    /** The containers of a legacy swarm on a host. */
    private List<String> legacy(String host) {
        return containers(host).all().stream()
                .map(each -> each.path("Name").asString(""))
                .filter(name -> name.startsWith("/swarm-agent"))
                .toList();
    }

    private FakeContainers containers(String host) {
        return context.engine(host).containers();
    }

    private String command(String host, String name) {
        JsonNode words = containers(host).findByName(name).orElseThrow().at("/Config/Cmd");
        return String.join(
                " ", words.valueStream().map(each -> each.asString("")).toList());
    }

    /** Without the line breaks that fit it to a screen. */
    private static String unwrapped(String text) {
        return text.replaceAll("\\s+", " ");
    }

    private void nothingToDo() {
        Left plan = skep.type("plan", "-detailed-exitcode");
        assertThat(plan.exit()).as(plan.out() + plan.err()).isZero();
    }

    private void write(String text) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), text);
    }

    private String must(String... words) {
        Left left = skep.type(words);
        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        return left.out() + left.err();
    }

    /** Kills the process that acts when its life is over. */
    private static final class Mortal implements Fate {
        private volatile Life life = Life.whole();

        @Override
        public void before(String place, String act) {
            // A look leaves nothing behind.
            if (!act.equals("look")) {
                life.event();
            }
        }

        @Override
        public void after(String place, String act) {
            before(place, act);
        }
    }
}
