package io.skep.cli.scenarios.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.fake.FakeSwarm;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs each test's commands against a fleet in memory, which starts without hosts. */
public abstract class FleetFixture extends CommandFixture {

    public SimulatedWorld world;

    @BeforeEach
    final void openFleet() {
        world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, fate());
        skep = new SimulatedSkep(directory, world, clock);
    }

    @AfterEach
    final void closeFleet() {
        world.close();
    }

    /** Returns what observes or disturbs the remote calls. */
    public Fate fate() {
        return Fate.NONE;
    }

    public final FakeSwarm swarm() {
        return world.swarms().iterator().next();
    }

    /** Returns a fate that passes each call's host and operation to the observer, before the call. */
    public static Fate beforeEachCall(BiConsumer<String, String> observer) {
        return new Fate() {
            @Override
            public void before(String host, String operation) {
                observer.accept(host, operation);
            }

            @Override
            public void after(String host, String operation) {}
        };
    }

    /** Answers a command's question with "no", asserts that it exits with 1, and returns its output. */
    protected String declined(String... args) {
        return answered("no", 1, args);
    }

    /** Answers a command's question, asserts its exit code, and returns its output. */
    protected String answered(String answer, int exitCode, String... args) {
        StringWriter text = new StringWriter();
        int exit = Main.run(
                Stream.concat(Stream.of("-chdir=" + directory), Stream.of(args)).toList(),
                new CommandContext(
                        new ByteArrayInputStream((answer + "\n").getBytes(StandardCharsets.UTF_8)),
                        new PrintWriter(text),
                        new PrintWriter(text),
                        Map.of(),
                        _ -> Terminal.NONE,
                        clock,
                        () -> Components.withFleet(world)));
        assertThat(exit).as(text.toString()).isEqualTo(exitCode);
        return text.toString();
    }
}
