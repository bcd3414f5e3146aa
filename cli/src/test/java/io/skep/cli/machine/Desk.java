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

/** Somebody who types {@code docker-machine}, with a store and an environment of their own. */
public final class Desk {
    private final Map<String, String> environment = new TreeMap<>();
    private Supplier<Components> rooms = Components::real;
    private Pace pace = Pace.real();
    private Optional<Path> topology = Optional.empty();

    /**
     * What came of it.
     *
     * @param code that the shell got
     */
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

    /** From now on all hosts are in a simulated world, with its time. */
    Desk in(SimulatedWorld world, Pace time) {
        rooms = () -> Components.real().simulating(world);
        pace = time;
        return this;
    }

    /** From now on {@code skep machine} is typed, in the folder of a topology. */
    Desk beside(Path folder) {
        topology = Optional.of(folder);
        return this;
    }

    Done type(String... words) {
        return answering("", words);
    }

    /** Types what must succeed, and gives what it says. */
    String must(String... words) {
        Done done = type(words);
        assertThat(done.code()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    /** What a command finds, with nobody to read what it says. */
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

    /** The same, and answers what is asked. */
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
