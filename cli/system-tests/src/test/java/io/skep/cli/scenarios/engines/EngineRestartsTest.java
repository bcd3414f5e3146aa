package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.provision.engine.daemon.EngineFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies that a plan predicts an engine restart for exactly the settings that cause one. The two can diverge, because
 * the module that drains nodes cannot see the module that configures engines.
 */
@Tag("long")
class EngineRestartsTest {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "alpha" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "bravo" {
              driver "simulated" {}
              engine {
              }
              swarm { role = "worker" }
            }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "labels = { size = \"small\" }                     | false",
                "registry_mirrors = [\"https://mirror.example\"]   | false",
                "insecure_registries = [\"registry.example:5000\"] | false",
                "options = { debug = true }                        | false",
                "options = { mtu = 1400 }                          | true",
                "log_driver = \"local\"                            | true",
                "log_opts = { max-size = \"5m\" }                  | true",
                "environment = { GODEBUG = \"x\" }                 | true",
                "tls { listen = \"0.0.0.0\" }                      | true"
            })
    void a_plan_says_which_settings_restart_an_engine(String setting, boolean restarts) throws IOException {
        AtomicInteger restartCount = new AtomicInteger();
        Fate restartCounter = new Fate() {
            @Override
            public void before(String target, String action) {
                restartCount.addAndGet(action.contains("systemctl restart docker") ? 1 : 0);
            }

            @Override
            public void after(String target, String action) {}
        };
        FakePace clock = new FakePace();
        try (SimulatedWorld world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, restartCounter)) {
            SimulatedSkep skep = new SimulatedSkep(directory, world, clock);
            writeTopology(TOPOLOGY);
            assertThat(skep.run("apply", "-auto-approve").exit()).isZero();
            restartCount.set(0);

            writeTopology(TOPOLOGY.replace("engine {\n", "engine {\n    " + setting + "\n"));
            String plan = skep.run("plan").out();
            assertThat(skep.run("apply", "-auto-approve").exit()).isZero();

            assertThat(plan).contains("engine.bravo will be updated");
            assertThat(plan.contains("Nodes drained, in this order: bravo (engine restart)"))
                    .isEqualTo(restarts);
            assertThat(restartCount.get() > 0).isEqualTo(restarts);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "labels = { size = \"small\" }       | false",
                "options = { mtu = 1400 }            | true",
                "environment = { GODEBUG = \"x\" }   | true"
            })
    void finishing_an_interrupted_change_restarts_the_engine_only_if_the_plan_says_so(String setting, boolean restarts)
            throws IOException {
        AtomicInteger restartCount = new AtomicInteger();
        AtomicBoolean interrupting = new AtomicBoolean();
        Fate interrupter = new Fate() {
            @Override
            public void before(String target, String action) throws RemoteException {
                restartCount.addAndGet(action.matches("(?s).*systemctl (re)?start docker.*") ? 1 : 0);
                if (interrupting.get() && action.endsWith(EngineFiles.DELETE_BACKUP.toString())) {
                    throw new RemoteException("the connection broke", false);
                }
            }

            @Override
            public void after(String target, String action) {}
        };
        FakePace clock = new FakePace();
        try (SimulatedWorld world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, interrupter)) {
            SimulatedSkep skep = new SimulatedSkep(directory, world, clock);
            writeTopology(TOPOLOGY);
            assertThat(skep.run("apply", "-auto-approve").exit()).isZero();
            writeTopology(TOPOLOGY.replace("engine {\n", "engine {\n    " + setting + "\n"));
            interrupting.set(true);
            assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();
            interrupting.set(false);

            restartCount.set(0);
            String output = skep.run("apply", "-auto-approve").out();

            assertThat(output.contains("because its engine restarts"))
                    .as(output)
                    .isEqualTo(restarts);
            assertThat(restartCount.get() > 0).as(output).isEqualTo(restarts);
            assertThat(skep.run("plan", "-detailed-exitcode").exit()).isZero();
        }
    }

    private void writeTopology(String topology) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), topology);
    }
}
