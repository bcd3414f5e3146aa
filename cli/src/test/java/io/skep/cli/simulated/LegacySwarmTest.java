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

/**
 * Tests a legacy swarm from its creation to its migration to swarm mode, and the import of one that docker-machine
 * created.
 */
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
    void builds_the_discovery_url_from_the_addresses_of_its_hosts() {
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
    void status_shows_each_role_and_what_the_manager_reports() {
        must("apply", "-auto-approve");

        assertThat(must("status"))
                .containsPattern("Legacy swarm nodes://\\S+\nHOST +ROLE +CONTAINER +STATE +STRATEGY")
                .containsPattern("alpha +manager +swarm-agent-master +running +binpack +\\S+:3376 +swarm:1.2.9")
                .contains("The manager on alpha reports: primary, strategy binpack, 2 engines")
                .containsPattern("\\S+ +\\S+:2376 +Healthy")
                .contains("Legacy swarm consul://10.9.9.9:8500/swarm")
                .contains("No drift.");
        assertThat(must("status", "-json"))
                .contains("\"legacy_swarm\":[", "\"container\":\"swarm-agent-master\",\"role\":\"manager\"")
                .contains("\"running\":true,\"ours\":true", "\"pool\":{\"answers\":true,\"role\":\"primary\"");

        containers("alpha")
                .updateExternally("swarm-agent-master", each -> ((ObjectNode) each.path("State")).put("Running", false));
        assertThat(must("status"))
                .contains("legacy_swarm.alpha was changed outside of skep: running")
                .contains("Legacy swarm container swarm-agent-master on alpha is not running.");
        assertThat(must("status", "-json")).contains("\"pool\":{\"answers\":false,\"why\":");
    }

    @Test
    void recreates_a_container_that_was_removed_outside_of_skep() {
        must("apply", "-auto-approve");
        containers("bravo").removeExternally("swarm-agent");

        assertThat(must("plan", "-concise")).contains("1 to add, 0 to change, 0 to destroy");
        must("apply", "-auto-approve");

        assertThat(containers("bravo").findByName("swarm-agent")).isPresent();
        nothingToDo();
    }

    @Test
    void migration_to_swarm_mode_removes_the_legacy_swarm_first_and_keeps_user_containers() throws IOException {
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
    void the_next_apply_completes_a_migration_that_was_killed() throws IOException {
        Path all = directory;
        boolean killed = true;
        int at = 1;
        // Trying every kill point takes half a minute. The stride is odd, so kills land both before and after actions.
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
        assertThat(at).as("number of kill points").isGreaterThan(100);
    }

    @Test
    void rejects_an_engine_with_a_cluster_store_before_changing_anything() throws IOException {
        must("apply", "-auto-approve");
        context.engine("alpha").clusterStore("consul://10.9.9.9:8500");
        write(MODERN);

        Left plan = skep.type("plan");
        assertThat(plan.exit()).isEqualTo(8);
        assertThat(unwrapped(plan.err()))
                .contains("Engine is incompatible with swarm mode")
                .contains("node.alpha is configured as a swarm node", "--cluster-store=consul://10.9.9.9:8500")
                .contains("10-machine.conf");

        write(MODERN.replace("engine {}", "engine { options = { cluster-store = \"consul://10.9.9.9:8500\" } }"));
        assertThat(unwrapped(skep.type("plan").err()))
                .contains("the options of engine.alpha (main.hcl:10:3) include cluster-store")
                .contains("Remove these options");
    }

    @Test
    void detects_imports_and_migrates_a_docker_machine_swarm() throws IOException {
        dockerMachine();

        Left doctor = skep.type("doctor", "-no-ports");
        assertThat(doctor.exit()).as(doctor.out() + doctor.err()).isZero();
        assertThat(doctor.out())
                .containsPattern("alpha +manager +swarm-agent-master \\(unmanaged\\) +running")
                .contains(
                        "Warning: alpha: the host is in a legacy swarm that skep did not create: " + "swarm-agent-master, swarm-agent.")
                .contains("Import it with `skep adopt`");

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
    void a_plan_refuses_to_overwrite_an_unmanaged_swarm_and_suggests_an_import() throws IOException {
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
    void reports_invalid_configuration_with_its_location() throws IOException {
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
                .contains("main.hcl line 7", "host.alpha has role = \"agent\" but also agent = false.")
                .contains("main.hcl line 9", "host.alpha has the invalid flag \"--replication\" in options.")
                .contains(
                        "main.hcl line 14",
                        "host.bravo is configured to join a legacy swarm, but has no engine block.");
        write(LEGACY.replace("consul://10.9.9.9:8500/swarm", "117c8d19").replace("binpack", "fill"));
        assertThat(unwrapped(skep.type("validate").err()))
                .contains("main.hcl line 8", "a discovery URL such as")
                .contains("main.hcl line 18", "binpack");
    }

    @Test
    void warns_of_a_member_without_certificates_and_gives_the_manager_a_peer_certificate()
            throws IOException {
        write(LEGACY.replace("    tls       = false\n", ""));
        assertThat(must("plan")).contains("Engine is not configured for remote access", "legacy_swarm.alpha (main.hcl:14:3)");

        write(LEGACY.replace("    tls       = false\n", "")
                .replace("engine {}", "engine {\n    tls { listen = \"0.0.0.0:2376\" }\n  }"));
        assertThat(must("plan")).doesNotContain("Engine is not configured for remote access").containsOnlyOnce("peer");
        must("apply", "-auto-approve");
        assertThat(command("alpha", "swarm-agent-master")).contains("--tlsverify --tlscacert=/etc/docker/ca.pem");
        nothingToDo();
    }

    /** Creates a host with the containers that docker-machine leaves on a legacy swarm manager. */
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

    /** Returns the names of the legacy swarm containers on a host. */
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

    /** Undoes line wrapping by collapsing all whitespace to single spaces. */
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

    /** Kills the running process when its lifetime ends. */
    private static final class Mortal implements Fate {
        private volatile Life life = Life.whole();

        @Override
        public void before(String place, String act) {
            // A read has no side effects, so it is not a useful kill point.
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
