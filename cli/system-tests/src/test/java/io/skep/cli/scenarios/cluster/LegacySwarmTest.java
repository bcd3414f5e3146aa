package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.harness.ProcessKiller;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeContainers;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests a legacy swarm from its creation to its migration to swarm mode, and the import of one that docker-machine
 * created.
 */
@Tag("long")
class LegacySwarmTest extends FleetFixture {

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

    private static final String SWARM_MODE = """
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

    private static final String ENGINE_ONLY = """
            skep { name = "old" }

            host "alpha" {
              driver "simulated" {}
              engine {}
            }
            """;

    @BeforeEach
    void setUp() throws IOException {
        writeTopology(LEGACY);
    }

    @Test
    void builds_the_discovery_url_from_the_addresses_of_its_hosts() {
        assertThat(output(0, "apply", "-auto-approve"))
                .contains("Run swarm-agent-master on alpha", "Run swarm-agent on");

        String nodes = "nodes://" + world.engine("bravo").address() + ":2376,"
                + world.engine("charlie").address() + ":2376";
        assertThat(containerCommand("alpha", "swarm-agent-master"))
                .isEqualTo("manage -H tcp://0.0.0.0:3376 --strategy binpack --advertise "
                        + world.engine("alpha").address() + ":3376 " + nodes);
        assertThat(containerCommand("bravo", "swarm-agent"))
                .isEqualTo(
                        "join --advertise " + world.engine("bravo").address() + ":2376 consul://10.9.9.9:8500/swarm");
        assertNoChanges();
    }

    @Test
    void status_shows_each_role_and_what_the_manager_reports() {
        succeed("apply", "-auto-approve");

        assertThat(output(0, "status"))
                .containsPattern("Legacy swarm nodes://\\S+\nHOST +ROLE +CONTAINER +STATE +STRATEGY")
                .containsPattern("alpha +manager +swarm-agent-master +running +binpack +\\S+:3376 +swarm:1.2.9")
                .contains("The manager on alpha reports: primary, strategy binpack, 2 engines")
                .containsPattern("\\S+ +\\S+:2376 +Healthy")
                .contains("Legacy swarm consul://10.9.9.9:8500/swarm")
                .contains("All is well.");
        assertThat(output(0, "status", "-json"))
                .contains("\"legacy_swarm\":[", "\"container\":\"swarm-agent-master\",\"role\":\"manager\"")
                .contains("\"running\":true,\"ours\":true", "\"pool\":{\"answers\":true,\"role\":\"primary\"");

        containers("alpha")
                .updateExternally(
                        "swarm-agent-master", each -> ((ObjectNode) each.path("State")).put("Running", false));
        assertThat(output(0, "status"))
                .contains("legacy_swarm.alpha was changed outside of skep: running")
                .contains("alpha: legacy swarm container swarm-agent-master is not running.");
        assertThat(output(0, "status", "-json")).contains("\"pool\":{\"answers\":false,\"why\":");
    }

    @Test
    void recreates_a_container_that_was_removed_outside_of_skep() {
        succeed("apply", "-auto-approve");
        containers("bravo").removeExternally("swarm-agent");

        assertThat(output(0, "plan", "-concise")).contains("1 to add, 0 to change, 0 to destroy");
        succeed("apply", "-auto-approve");

        assertThat(containers("bravo").findByName("swarm-agent")).isPresent();
        assertNoChanges();
    }

    @Test
    void migration_to_swarm_mode_removes_the_legacy_swarm_first_and_keeps_user_containers() throws IOException {
        succeed("apply", "-auto-approve");
        containers("bravo").runExternally("shop", EngineJson.object().put("Image", "shop:1"));
        writeTopology(SWARM_MODE);

        assertThat(output(0, "plan", "-concise")).contains("5 to add, 0 to change, 3 to destroy");
        String applyOutput = output(0, "apply", "-auto-approve", "-parallelism=1");

        assertThat(applyOutput)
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
        assertThat(output(0, "status")).contains("web", "3/3").doesNotContain("Legacy");
        assertNoChanges();
    }

    @Test
    void the_next_apply_completes_a_migration_that_was_killed() throws IOException {
        Path root = directory;
        boolean killed = true;
        int killPoint = 1;
        // Trying every kill point takes half a minute. The stride is odd, so kills land both before and after actions.
        for (; killed; killPoint += 7) {
            directory = Files.createDirectory(root.resolve("at-" + killPoint));
            ProcessKiller killer = new ProcessKiller();
            world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, killer);
            skep = new SimulatedSkep(directory, world, clock);
            writeTopology(LEGACY);
            succeed("apply", "-auto-approve");
            containers("bravo").runExternally("shop", EngineJson.object().put("Image", "shop:1"));
            writeTopology(SWARM_MODE);

            killer.lifetime = ProcessLifetime.killedAt(killPoint);
            skep.run("apply", "-auto-approve");
            killed = killer.lifetime.hasEnded();
            killer.lifetime = ProcessLifetime.unlimited();

            for (String host : HOSTS) {
                if (world.engine(host).member().state().equals("active")) {
                    assertThat(legacyContainerNames(host))
                            .as(host + ", killed at " + killPoint)
                            .isEmpty();
                }
            }
            succeed("apply", "-auto-approve");
            assertNoChanges();
            HOSTS.forEach(
                    host -> assertThat(legacyContainerNames(host)).as(host).isEmpty());
            assertThat(containers("bravo").findByName("shop")).isPresent();
        }
        assertThat(killPoint).as("number of kill points").isGreaterThan(100);
    }

    @Test
    void rejects_an_engine_with_a_cluster_store_before_changing_anything() throws IOException {
        succeed("apply", "-auto-approve");
        world.engine("alpha").clusterStore("consul://10.9.9.9:8500");
        writeTopology(SWARM_MODE);

        RunResult plan = expect(8, "plan");
        assertThat(unwrap(plan.err()))
                .contains("Engine is incompatible with swarm mode")
                .contains("node.alpha is configured as a swarm node", "--cluster-store=consul://10.9.9.9:8500")
                .contains("10-machine.conf");

        writeTopology(
                SWARM_MODE.replace("engine {}", "engine { options = { cluster-store = \"consul://10.9.9.9:8500\" } }"));
        assertThat(unwrap(skep.run("plan").err()))
                .contains("the options of engine.alpha (main.hcl:10:3) include cluster-store")
                .contains("Remove these options");
    }

    @Test
    void detects_imports_and_migrates_a_docker_machine_swarm() throws IOException {
        createDockerMachineSwarm();

        RunResult doctor = expect(0, "doctor", "-no-ports");
        assertThat(doctor.out())
                .containsPattern("alpha +manager +swarm-agent-master \\(unmanaged\\) +running")
                .contains("Warning: alpha: the host is in a legacy swarm that skep did not create: "
                        + "swarm-agent-master, swarm-agent.")
                .contains("Import it with `skep ", " adopt`");

        assertThat(output(0, "adopt")).contains("legacy_swarm (1): discovery, image, role");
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
        assertThat(output(0, "apply", "-auto-approve")).contains("0 added, 0 changed, 0 destroyed");
        assertNoChanges();
        assertThat(containers("alpha")
                        .findByName("swarm-agent-master")
                        .orElseThrow()
                        .at("/Config/Labels"))
                .isEqualTo(EngineJson.object());

        Files.delete(directory.resolve("adopted.hcl"));
        writeTopology(ENGINE_ONLY.replace("engine {}\n", "engine {}\n  swarm { role = \"manager\" }\n"));
        succeed("apply", "-auto-approve");
        assertThat(containers("alpha").all()).isEmpty();
        assertNoChanges();
    }

    @Test
    void a_plan_refuses_to_overwrite_an_unmanaged_swarm_and_suggests_an_import() throws IOException {
        createDockerMachineSwarm();
        writeTopology(ENGINE_ONLY.replace("engine {}\n", """
                engine {}
                  legacy_swarm {
                    role      = "manager"
                    discovery = "token://1"
                  }
                """));

        RunResult plan = expect(1, "plan");
        assertThat(unwrap(plan.err())).contains("import { to = legacy_swarm.alpha, id = \"swarm-agent-master\" }");
    }

    @Test
    void reports_invalid_configuration_with_its_location() throws IOException {
        writeTopology("""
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
        assertThat(unwrap(skep.run("validate").err()))
                .contains("main.hcl line 7", "host.alpha has role = \"agent\" but also agent = false.")
                .contains("main.hcl line 9", "host.alpha has the invalid flag \"--replication\" in options.")
                .contains(
                        "main.hcl line 14",
                        "host.bravo is configured to join a legacy swarm, but has no engine block.");
        writeTopology(LEGACY.replace("consul://10.9.9.9:8500/swarm", "117c8d19").replace("binpack", "fill"));
        assertThat(unwrap(skep.run("validate").err()))
                .contains("main.hcl line 8", "a discovery URL such as")
                .contains("main.hcl line 18", "binpack");
    }

    @Test
    void warns_of_a_member_without_certificates_and_gives_the_manager_a_peer_certificate() throws IOException {
        writeTopology(LEGACY.replace("    tls       = false\n", ""));
        String warned = output(8, "plan");
        ExpectedWarnings.assertRaised(ClusterWarnings.LEGACY_SWARM_WITHOUT_TLS, warned);
        assertThat(warned).contains("legacy_swarm.alpha (main.hcl:14:3)");

        writeTopology(LEGACY.replace("    tls       = false\n", "")
                .replace("engine {}", "engine {\n    tls { listen = \"0.0.0.0:2376\" }\n  }"));
        assertThat(output(0, "plan"))
                .doesNotContain(ClusterWarnings.LEGACY_SWARM_WITHOUT_TLS.label())
                .containsOnlyOnce("peer");
        succeed("apply", "-auto-approve");
        assertThat(containerCommand("alpha", "swarm-agent-master"))
                .contains("--tlsverify --tlscacert=/etc/docker/ca.pem");
        assertNoChanges();
    }

    /** Creates a host with the containers that docker-machine leaves on a legacy swarm manager. */
    private void createDockerMachineSwarm() throws IOException {
        writeTopology(ENGINE_ONLY);
        succeed("apply", "-auto-approve");
        String address = world.engine("alpha").address();
        FakeContainers alphaContainers = containers("alpha");
        alphaContainers.runExternally(
                "swarm-agent-master",
                containerSpec("manage --tlsverify --tlscacert=/etc/docker/ca.pem --tlscert=/etc/docker/server.pem"
                        + " --tlskey=/etc/docker/server-key.pem -H tcp://0.0.0.0:3376 --strategy spread --advertise "
                        + address + ":3376"));
        alphaContainers.updateExternally("swarm-agent-master", each -> {
            ObjectNode host = (ObjectNode) each.path("HostConfig");
            host.putArray("Binds").add("/etc/docker:/etc/docker");
            host.putObject("PortBindings").putArray("3376/tcp").addObject().put("HostPort", "3376");
        });
        alphaContainers.runExternally("swarm-agent", containerSpec("join --advertise " + address + ":2376"));
    }

    private static ObjectNode containerSpec(String command) {
        ObjectNode body = EngineJson.object().put("Image", "swarm:latest");
        List.of((command + " token://117c8d19ba140d7ba3259aae9012e22f").split(" ", -1))
                .forEach(body.putArray("Cmd")::add);
        body.putObject("Labels");
        body.putObject("HostConfig").putObject("RestartPolicy").put("Name", "always");
        return body;
    }

    /** Returns the names of the legacy swarm containers on a host. */
    private List<String> legacyContainerNames(String host) {
        return containers(host).all().stream()
                .map(each -> each.path("Name").asString(""))
                .filter(name -> name.startsWith("/swarm-agent"))
                .toList();
    }

    private FakeContainers containers(String host) {
        return world.engine(host).containers();
    }

    private String containerCommand(String host, String name) {
        JsonNode args = containers(host).findByName(name).orElseThrow().at("/Config/Cmd");
        return String.join(
                " ", args.valueStream().map(each -> each.asString("")).toList());
    }
}
