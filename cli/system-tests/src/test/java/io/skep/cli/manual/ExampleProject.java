package io.skep.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.manual.ManualPage.PageBlock;
import io.skep.cli.scenarios.cluster.AdoptTest;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.stack.compose.variables.ShellWords;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The directory and the hosts in which a page's example runs. Every host is simulated, whichever driver it names. */
final class ExampleProject implements AutoCloseable {
    private static final Path STARTING_POINTS = ManualPage.home().resolve("cli/system-tests/src/test/resources/manual");
    private static final Terminal TERMINAL = new Terminal(false, true, AnsiStyle.PLAIN, TextWidth.ofTerminal(110));
    private static final Terminal PIPE = new Terminal(false, false, AnsiStyle.PLAIN, TextWidth.ofTerminal(110));

    /** What a page shows in place of the temporary directory. */
    private static final String SHOWN_DIRECTORY = "/home/me/shop";

    private final Path directory;
    private final FakePace clock = new FakePace();
    private final SimulatedWorld fleet;

    /** One step at a time, so that hosts get the same addresses and tasks in every run. */
    private final Map<String, String> environment =
            new HashMap<>(Map.of("SKEP_CLI_ARGS_apply", "-parallelism=1", "SKEP_CLI_ARGS_destroy", "-parallelism=1"));

    ExampleProject(Path parent) throws IOException {
        directory = Files.createDirectory(
                Files.createTempDirectory(parent, "example").resolve("shop"));
        fleet = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.NONE);
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    void edit(String name, PageBlock diff) throws IOException {
        write(name, diff.applyTo(Files.readString(directory.resolve(name))));
    }

    /** Runs a line of a {@code console} block. The result's output has both streams, as a terminal shows them. */
    RunResult run(String commandLine) {
        List<String> words = ShellWords.split(commandLine).orElseThrow();
        if (words.getFirst().equals("export")) {
            String[] assignment = words.get(1).split("=", 2);
            environment.put(assignment[0], assignment[1]);
            return new RunResult(0, "", "");
        }
        if (words.getFirst().equals("echo")) {
            assertThat(words.subList(2, 4)).as("the pipe of: " + commandLine).containsExactly("|", "skep");
            byte[] input = (words.get(1) + "\n").getBytes(StandardCharsets.UTF_8);
            return skep(words.subList(4, words.size()), PIPE, _ -> new ByteArrayInputStream(input));
        }
        assertThat(words.getFirst()).as("the program of: " + commandLine).isIn("skep", "cat");
        return words.getFirst().equals("cat")
                ? cat(words.get(1))
                : skep(words.subList(1, words.size()), TERMINAL, TypedYes::new);
    }

    /** Runs one line of a page's hidden steps. {@code docs/development/README.md} lists them. */
    void runHidden(String step) throws IOException, InterruptedException {
        List<String> words = ShellWords.split(step).orElseThrow();
        switch (words.getFirst()) {
            case "skep", "export" -> {
                RunResult result = run(step);
                assertThat(result.exit()).as(step + "\n" + result.out()).isZero();
            }
            case "copy" -> copy(STARTING_POINTS.resolve(words.get(1)));
            case "write" -> write(words.get(1), words.get(2) + "\n");
            case "delete" -> Files.delete(directory.resolve(words.get(1)));
            case "replace" -> patch(words.get(1), words.get(2), words.get(3));
            case "wait" -> clock.pause(Duration.parse(words.get(1)));
            case "write-on-host" -> fleet.write(words.get(1), words.get(2), words.get(3) + "\n");
            case "stop-engine" -> fleet.stopEngine(words.get(1));
            case "disconnect" -> fleet.cutOff(words.get(1));
            case "take-down" -> fleet.takeDown(words.get(1));
            case "bring-back" -> fleet.bringBack(words.get(1));
            case "write-volume" -> fleet.write(words.get(1), SimulatedVolumes.dataFile(words.get(2)), words.get(3));
            case "back-up" ->
                assertThat(fleet.runBackupTimer(words.get(1), words.get(2)))
                        .as(step)
                        .isPresent();
            case "remove-labels" -> removeOwnershipLabels(words.get(1));
            case "lose" -> fleet.vanish(words.get(1));
            case "crash" -> fleet.swarms().forEach(swarm -> swarm.crashes(words.get(1), words.get(2)));
            default -> throw new AssertionError("There is no such step: " + step);
        }
    }

    @Override
    public void close() {
        fleet.close();
    }

    private void removeOwnershipLabels(String manager) throws InterruptedException {
        try {
            AdoptTest.removeOwnershipLabels(fleet, manager);
        } catch (RemoteException e) {
            throw new AssertionError("cannot remove the labels through " + manager, e);
        }
    }

    private void patch(String name, String before, String after) throws IOException {
        String text = Files.readString(directory.resolve(name));
        assertThat(text).as(name).contains(before);
        write(name, text.replace(before, after));
    }

    private void copy(Path startingPoint) throws IOException {
        try (Stream<Path> files = Files.walk(startingPoint)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                write(startingPoint.relativize(file).toString(), Files.readString(file));
            }
        }
    }

    private RunResult cat(String name) {
        try {
            return new RunResult(0, Files.readString(directory.resolve(name)), "");
        } catch (IOException e) {
            throw new AssertionError("cannot read " + name, e);
        }
    }

    private RunResult skep(List<String> arguments, Terminal terminal, Function<StringWriter, InputStream> input) {
        StringWriter screen = new StringWriter();
        PrintWriter writer = new PrintWriter(screen);
        Components components = Components.real().simulateAllHosts(fleet);
        CommandContext context = new CommandContext(
                input.apply(screen), writer, writer, environment, _ -> terminal, clock, () -> components);
        List<String> inDirectory = new ArrayList<>(List.of("-chdir=" + directory));
        inDirectory.addAll(arguments);
        int exit = Main.run(inDirectory, context);
        String output =
                screen.toString().replace(" -chdir=" + directory, "").replace(directory.toString(), SHOWN_DIRECTORY);
        return new RunResult(exit, output, "");
    }

    /** Answers a question with "yes", which a terminal echoes. */
    private static final class TypedYes extends ByteArrayInputStream {
        private static final String ANSWER = "yes\n";
        private final StringWriter screen;

        TypedYes(StringWriter screen) {
            super(ANSWER.getBytes(StandardCharsets.UTF_8));
            this.screen = screen;
        }

        @Override
        public synchronized int read() {
            echo();
            return super.read();
        }

        @Override
        public synchronized int read(byte[] buffer, int offset, int length) {
            echo();
            return super.read(buffer, offset, length);
        }

        private void echo() {
            if (pos == 0) {
                screen.write(ANSWER);
            }
        }
    }
}
