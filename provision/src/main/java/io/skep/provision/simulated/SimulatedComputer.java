package io.skep.provision.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.archive.ImageArchive;
import io.skep.provision.audit.SimulatedAudit;
import io.skep.provision.doctor.SimulatedInspection;
import io.skep.provision.engine.simulated.SimulatedEngine;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One computer of a simulated world: its files, its packages, and the detached commands it has run. It understands the
 * commands this room sends, recognised by their text. Safe for several threads.
 */
public final class SimulatedComputer {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final TreeMap<String, String> files = new TreeMap<>();
    private final TreeMap<String, CommandResult> detached = new TreeMap<>();
    private final String facts;
    private final SimulatedEngine engine;
    private boolean diskFull;

    /**
     * A fresh computer.
     *
     * @param image its system: {@code debian-12}
     * @param swarm the state of its engine in a swarm, asked when somebody wants to know
     */
    public SimulatedComputer(String image, Supplier<String> swarm) {
        this.facts = factsOf(image);
        this.engine = new SimulatedEngine(files, HostFacts.parse(facts), swarm);
    }

    private static String factsOf(String image) {
        String[] system = image.split("-", 2);
        return """
                system=%s
                version=%s
                architecture=x86_64
                kernel=6.1.0
                init=systemd
                cgroups=2
                packages=apt-get
                memory=4194304
                cpus=2
                ip_vs=yes
                """.formatted(system[0], system[1]);
    }

    /** Whether an engine answers on it. */
    public synchronized boolean engineRuns() {
        return engine.runs();
    }

    /** Its engine exits, as after a crash. */
    public synchronized void stopEngine() {
        engine.stop();
    }

    /** From now on its disk is full, or is not any more. */
    public synchronized void fillDisk(boolean full) {
        diskFull = full;
    }

    /** Whether its disk is full. */
    public synchronized boolean diskFull() {
        return diskFull;
    }

    /** It starts again: what is on disk stays. */
    public synchronized void reboot() {
        engine.rebooted();
    }

    /** Carries out one of this room's commands; empty for any other. */
    public synchronized Optional<CommandResult> answer(Command command) {
        return command.line().equals(HostFacts.READING.line())
                ? Optional.of(new CommandResult(0, facts, ""))
                : SimulatedInspection.answer(command, diskFull, engine.version(), engine::swarm)
                        .or(() -> SimulatedAudit.answer(command, files, engine.version(), engine::swarm))
                        .or(() -> engine.answer(command));
    }

    /** What a detached command of this id left, where it was run already. */
    public synchronized Optional<CommandResult> left(String id) {
        return Optional.ofNullable(detached.get(id));
    }

    /** A detached command of this id has ended. */
    public synchronized void leave(String id, CommandResult output) {
        detached.put(id, output);
    }

    /** The content of a file. */
    public synchronized Optional<byte[]> file(String path) {
        return Optional.ofNullable(files.get(path)).map(text -> text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Writes a file. */
    public synchronized void write(String path, byte[] content) {
        files.put(path, new String(content, StandardCharsets.ISO_8859_1));
    }

    /** Copies a file to it: an image archive, of which only the names of its images are kept. */
    public void copy(Path file, String path) throws IOException {
        List<ImageArchive.Image> images = ImageArchive.of(file).images();
        String lines = images.stream()
                .flatMap(image -> image.tags().stream().map(tag -> image.id() + " " + tag))
                .collect(Collectors.joining("\n"));
        write(path, lines.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** All of it as one line of JSON. */
    public synchronized String text() {
        ObjectNode document = JSON.createObjectNode();
        files.forEach(document.putObject("files")::put);
        ObjectNode runs = document.putObject("detached");
        detached.forEach(
                (id, output) -> runs.putObject(id).put("exit", output.exit()).put("out", output.out()));
        document.set("engine", engine.document());
        return JSON.writeValueAsString(document);
    }

    /** Is again what it was when {@link #text} was taken. */
    public synchronized void read(String text) {
        ObjectNode document = (ObjectNode) JSON.readTree(text);
        files.putAll(SimulatedEngine.texts(document, "files"));
        document.path("detached")
                .properties()
                .forEach(each -> detached.put(
                        each.getKey(),
                        new CommandResult(
                                each.getValue().path("exit").asInt(0),
                                each.getValue().path("out").asString(""),
                                "")));
        engine.read((ObjectNode) document.path("engine"));
    }
}
