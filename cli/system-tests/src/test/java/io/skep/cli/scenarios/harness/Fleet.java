package io.skep.cli.scenarios.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A test fixture with one simulated manager, two workers and a topology that the test can edit. */
public final class Fleet {
    private static final String HOSTS = """
        skep { name = "shop" }
        host "m" {
          driver "simulated" {}
          engine { version = "27.5" }
          swarm { role = "manager" }
        }
        host "w" {
          count = 2
          driver "simulated" {}
          engine { version = "27.5" }
          swarm { role = "worker" }
        }
        swarm {}
        """;

    public final FakePace clock = new FakePace();
    public final SimulatedWorld world;

    /** Runs before each remote call. */
    public volatile Runnable onCall = () -> {};

    private final SimulatedSkep skep;
    private final Path file;

    /** Writes and applies a topology that consists of the hosts and the given blocks. */
    public Fleet(Path directory, String blocks) throws IOException {
        world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, new Fate() {
            @Override
            public void before(String host, String operation) {
                onCall.run();
            }

            @Override
            public void after(String host, String operation) {}
        });
        skep = new SimulatedSkep(directory, world, clock);
        file = Files.writeString(directory.resolve("main.hcl"), HOSTS + blocks);
        runSuccessfully("apply", "-auto-approve");
    }

    public void edit(String from, String to) throws IOException {
        String text = Files.readString(file);
        assertThat(text).contains(from);
        Files.writeString(file, text.replace(from, to));
    }

    public String runSuccessfully(String... arguments) {
        return runExpecting(0, arguments);
    }

    /** Runs skep, asserts its exit code, and returns all output with whitespace collapsed to single spaces. */
    public String runExpecting(int exitCode, String... arguments) {
        RunResult result = skep.run(arguments);
        assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(exitCode);
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    public FakeSwarm swarm() {
        return world.swarms().iterator().next();
    }

    public RunResult run(String... arguments) {
        return skep.run(arguments);
    }
}
