package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.CommandContext;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.apply.Pace;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Runs {@code docker-machine} commands in process, with a store and an environment that belong to the test. */
public final class MachineCliFixture {
    private final Map<String, String> environment = new TreeMap<>();
    private Supplier<Components> components = Components::real;
    private Pace clock = Pace.real();
    private Optional<Path> topology = Optional.empty();

    /** The exit code and output of a command. */
    record Result(int exitCode, String out, String err) {}

    public MachineCliFixture(Path store) {
        environment.put("MACHINE_STORAGE_PATH", store.toString());
        environment.put("USER", "somebody");
        environment.put("SHELL", "/bin/bash");
    }

    MachineCliFixture withEnv(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Runs subsequent commands against simulated hosts, with the given clock. */
    MachineCliFixture withSimulation(SimulatedWorld simulation, Pace time) {
        components = () -> Components.real().simulateAllHosts(simulation);
        clock = time;
        return this;
    }

    /** Runs subsequent commands with the given connections in place of SSH. */
    public MachineCliFixture withConnections(HostConnections connections) {
        Components real = Components.real();
        components = () -> new Components(real.resourceTypes(), real.blocks(), real.rules(), (_, _) -> connections);
        return this;
    }

    /** Runs subsequent commands with the given components and clock. */
    MachineCliFixture withComponents(Components replacement, Pace time) {
        components = () -> replacement;
        clock = time;
        return this;
    }

    /** Runs subsequent commands as {@code skep machine} in a topology's directory. */
    MachineCliFixture withTopology(Path directory) {
        topology = Optional.of(directory);
        return this;
    }

    Result run(String... args) {
        return runWithInput("", args);
    }

    /** Runs a command, asserts that it succeeds and returns its standard output. */
    String runSuccessfully(String... args) {
        Result result = run(args);
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    /** Returns a command context whose output is discarded. */
    public CommandContext context() {
        return context("", new StringWriter(), new StringWriter());
    }

    private CommandContext context(String input, StringWriter out, StringWriter err) {
        return new CommandContext(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                environment,
                Terminal::detect,
                clock,
                components);
    }

    /** Runs a command with the given text as its standard input. */
    Result runWithInput(String input, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        try {
            int exitCode = new DockerMachine("docker-machine", context(input, out, err), topology, Main::run)
                    .run(List.of(args));
            return new Result(exitCode, out.toString(), err.toString());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
