package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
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
public final class Desk {
    private final Map<String, String> environment = new TreeMap<>();
    private Supplier<Components> rooms = Components::real;
    private Pace pace = Pace.real();
    private Optional<Path> topology = Optional.empty();

    /** The exit code and output of a command. */
    record Done(int code, String out, String err) {}

    public Desk(Path store) {
        environment.put("MACHINE_STORAGE_PATH", store.toString());
        environment.put("USER", "somebody");
        environment.put("SHELL", "/bin/bash");
    }

    Desk with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Runs subsequent commands against simulated hosts, with the given clock. */
    Desk in(SimulatedWorld world, Pace time) {
        rooms = () -> Components.real().simulating(world);
        pace = time;
        return this;
    }

    /** Runs subsequent commands as {@code skep machine} in a topology's directory. */
    Desk beside(Path folder) {
        topology = Optional.of(folder);
        return this;
    }

    Done type(String... words) {
        return answering("", words);
    }

    /** Runs a command, asserts that it succeeds and returns its standard output. */
    String must(String... words) {
        Done done = type(words);
        assertThat(done.code()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    /** Returns a command context whose output is discarded. */
    public CommandContext around() {
        return around("", new StringWriter(), new StringWriter());
    }

    private CommandContext around(String answer, StringWriter out, StringWriter err) {
        return new CommandContext(
                new ByteArrayInputStream(answer.getBytes(StandardCharsets.UTF_8)),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                environment,
                Terminal::ours,
                pace,
                rooms);
    }

    /** Runs a command with the given text as its standard input. */
    Done answering(String answer, String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        try {
            int code = new DockerMachine("docker-machine", around(answer, out, err), topology).run(List.of(words));
            return new Done(code, out.toString(), err.toString());
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }
}
