package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.ProcessKiller;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.fake.FakePace;
import io.skep.plans.soak.Soak;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the creation, a change and the destruction of a cluster with a built image and firewalls, and resumes each. */
@Tag("soak")
class KilledDeploymentTest {
    /** Odd, so that kills land both before and after operations. */
    private static final int STRIDE = Soak.size(23, 1);

    @Test
    void the_next_run_completes_the_work(@TempDir Path root) throws IOException {
        int killPoint = 1;
        while (new Trial(root.resolve("at-" + killPoint), killPoint).run()) {
            killPoint += STRIDE;
        }
        assertThat(killPoint).as("number of kill points").isGreaterThan(100);
    }

    private static String topology(String worker, int port) {
        return """
                skep { name = "shop" }
                host "n" {
                  for_each = toset(["m", "%s"])
                  name     = each.key
                  driver "simulated" {}
                  engine {}
                  swarm { role = each.key == "m" ? "manager" : "worker" }
                  firewall {
                    allow { ports = ["%d"] }
                  }
                }
                swarm {}
                image "app" { context = "./app" }
                service "web" {
                  image = image.app.name
                  mode  = "global"
                }
                """.formatted(worker, port);
    }

    /** One cluster, in which each command is first killed at the same point. */
    private static final class Trial {
        private final ProcessKiller killer = new ProcessKiller();
        private final Path directory;
        private final int killPoint;
        private final SimulatedWorld world;
        private final SimulatedSkep skep;

        Trial(Path directory, int killPoint) {
            this.directory = directory;
            this.killPoint = killPoint;
            FakePace clock = new FakePace();
            world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, killer);
            skep = new SimulatedSkep(directory, world, clock);
        }

        /** Returns whether any command ran long enough to be killed. */
        boolean run() throws IOException {
            Files.createDirectories(directory.resolve("app"));
            boolean killed = deploy("old", 8001);
            String previous = deployedImage();
            killed |= deploy("new", 8002);
            assertThat(world.engine("m").images().names())
                    .as("images after a kill at %d", killPoint)
                    .containsExactlyInAnyOrder(previous, deployedImage());

            killed |= killAndResume("destroy");
            assertThat(world.names()).as("hosts after a kill at %d", killPoint).isEmpty();
            world.close();
            return killed;
        }

        /** Deploys a new source with the given worker and open port. Returns whether the first attempt was killed. */
        private boolean deploy(String worker, int port) throws IOException {
            Files.writeString(directory.resolve("main.hcl"), topology(worker, port));
            Files.writeString(directory.resolve("app/Dockerfile"), "FROM scratch\nEXPOSE " + port + "\n");

            boolean killed = killAndResume("apply");

            succeed("plan", "-detailed-exitcode");
            List<String> hosts = List.of("m", worker);
            assertThat(world.names()).containsExactlyInAnyOrderElementsOf(hosts);
            assertThat(swarm().objects("tasks"))
                    .as("tasks after a kill at %d", killPoint)
                    .noneMatch(task -> task.at("/Status/State").asString("").equals("rejected"));
            for (String host : hosts) {
                String where = host + " after a kill at " + killPoint;
                assertThat(world.engine(host).images().names()).as(where).contains(deployedImage());
                assertThat(firewallFile(host, "rules.nft")).as(where).contains("tcp dport " + port + " accept");
                assertThat(firewallFile(host, "members.nft").lines().filter(line -> line.startsWith("add element")))
                        .as(where)
                        .containsExactlyInAnyOrderElementsOf(hosts.stream()
                                .map(member -> "add element inet skep members4 { "
                                        + world.engine(member).address() + " }")
                                .toList());
            }
            return killed;
        }

        private boolean killAndResume(String command) {
            killer.lifetime = ProcessLifetime.killedAt(killPoint);
            skep.run(command, "-auto-approve");
            boolean killed = killer.lifetime.hasEnded();
            killer.lifetime = ProcessLifetime.unlimited();
            succeed(command, "-auto-approve");
            return killed;
        }

        private void succeed(String... args) {
            RunResult result = skep.run(args);
            assertThat(result.exit())
                    .as("%s after a kill at %d:%n%s%s", args[0], killPoint, result.out(), result.err())
                    .isZero();
        }

        private String firewallFile(String host, String name) {
            return world.file(host, "/etc/skep/firewall/" + name).orElseThrow();
        }

        private String deployedImage() {
            return swarm().objects("services")
                    .getFirst()
                    .at("/Spec/TaskTemplate/ContainerSpec/Image")
                    .asString();
        }

        private FakeSwarm swarm() {
            return world.swarms().iterator().next();
        }
    }
}
