package io.skep.provision.simulated;

import io.skep.plans.image.ImageArchive;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.audit.SimulatedAudit;
import io.skep.provision.doctor.SimulatedInspection;
import io.skep.provision.engine.simulated.SimulatedEngine;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.firewall.RuleService;
import io.skep.provision.firewall.SimulatedFirewall;
import io.skep.provision.firewall.owner.OwnersFirewall;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.wireguard.SimulatedTunnels;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A simulated host: its files, its packages and the results of its detached commands. It recognizes the provision
 * module's commands by their text. Thread-safe.
 */
public final class SimulatedComputer {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String FILE = "/file/";
    private static final String DETACHED = "/detached/";

    private final TrackedParts<String> files = new TrackedParts<>();
    private final TrackedParts<CommandResult> detached = new TrackedParts<>();
    private String storedEngine = "";
    private final String facts;
    private final SimulatedEngine engine;
    private boolean diskFull;

    /**
     * Creates a newly provisioned host.
     *
     * @param image the operating system image, such as {@code debian-12}
     * @param swarmState supplies the engine's swarm state on demand
     */
    public SimulatedComputer(String image, Supplier<String> swarmState) {
        this.facts = factsOf(image);
        this.engine = new SimulatedEngine(files, HostFacts.parse(facts), swarmState);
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

    /** Returns whether the host's engine is running. */
    public synchronized boolean isEngineRunning() {
        return engine.isRunning();
    }

    /** Returns the version of the running engine, or an empty string. */
    public synchronized String engineVersion() {
        return engine.version();
    }

    /** Returns the labels in the engine's configuration file. */
    public synchronized Map<String, String> engineLabels() {
        return engine.labels();
    }

    /** Stops the engine, as if it had crashed. */
    public synchronized void stopEngine() {
        engine.stop();
    }

    /** Releases the hold on the engine's package and installs a version, as {@code apt upgrade} does. */
    public synchronized void installEngineByHand(String version) {
        engine.installOutsideOfSkep(version);
    }

    /** Sets whether the disk is full. */
    public synchronized void setDiskFull(boolean full) {
        diskFull = full;
    }

    /** Returns whether the disk is full. */
    public synchronized boolean isDiskFull() {
        return diskFull;
    }

    /** Reboots the host. Files are preserved. */
    public synchronized void reboot() {
        new SimulatedFirewall(RuleService.FIREWALL, files).undoTrial();
        engine.reboot();
    }

    /** Executes a command for the host itself or its engine, or returns empty for any other command. */
    public synchronized Optional<CommandResult> respond(Command command) {
        if (command.line().equals(OwnersFirewall.COMMAND.line())) {
            return Optional.of(new CommandResult(0, files.getOrDefault(OwnersFirewall.SIMULATED, ""), ""));
        }
        return command.line().equals(HostFacts.COMMAND.line())
                ? Optional.of(new CommandResult(0, facts, ""))
                : SimulatedInspection.respond(command, diskFull, engine.version(), engine::swarmState)
                        .or(() -> SimulatedAudit.respond(command, files, engine.version(), engine::swarmState))
                        .or(() -> engine.respond(command));
    }

    /** Executes a command of one of these kinds of resource, or else any other of the provision module. */
    public synchronized Optional<CommandResult> respond(Command command, List<OnHostType> kinds) {
        return kinds.stream()
                .flatMap(kind -> kind.simulate(command, files).stream())
                .findFirst()
                .or(() -> respond(command));
    }

    /** Executes a command for a WireGuard interface of this machine, or returns empty for any other. */
    public synchronized Optional<CommandResult> controlTunnel(Command command, int machine) {
        return new SimulatedTunnels(files).respond(command, machine);
    }

    /** Adds the WireGuard interfaces to a listing of the host's addresses. */
    public synchronized CommandResult withTunnels(Command command, CommandResult result) {
        return command.line().equals("ip -o addr show")
                ? new CommandResult(
                        result.exitCode(),
                        result.stdout() + new SimulatedTunnels(files).addressLines(),
                        result.stderr())
                : result;
    }

    /** Returns the result of the detached command with the given ID, or empty if it has not run. */
    public synchronized Optional<CommandResult> detachedResult(String id) {
        return Optional.ofNullable(detached.get(id));
    }

    /** Stores the result of a finished detached command. */
    public synchronized void storeDetachedResult(String id, CommandResult output) {
        detached.put(id, output);
    }

    /** Returns the content of a file, or empty if it does not exist. */
    public synchronized Optional<byte[]> readFile(String path) {
        return Optional.ofNullable(files.get(path)).map(text -> text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns whether a file or a directory was created at an absolute path, or anything below it. */
    public synchronized boolean hasPath(String path) {
        return files.containsKey(path) || !files.subMap(path + "/", path + "0").isEmpty();
    }

    /** Writes a file. */
    public synchronized void writeFile(String path, byte[] content) {
        files.put(path, new String(content, StandardCharsets.ISO_8859_1));
    }

    /** Deletes a file. */
    public synchronized void deleteFile(String path) {
        files.remove(path);
    }

    /** Returns the paths of the files that start with a prefix. */
    public synchronized List<String> pathsStartingWith(String prefix) {
        return List.copyOf(files.subMap(prefix, prefix + Character.MAX_VALUE).keySet());
    }

    /** Uploads an image archive. Only the IDs and tags of its images are stored. */
    public void uploadArchive(Path file, String path) throws IOException {
        List<ImageArchive.Image> images = ImageArchive.read(file).images();
        String lines = images.stream()
                .flatMap(image -> image.tags().stream().map(tag -> image.id() + " " + tag))
                .collect(Collectors.joining("\n"));
        writeFile(path, lines.getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns the parts of the host that have changed since the last call, by their keys. A part that is gone has no text.
     * Each file is a part, so that a command does not store the whole host again.
     *
     * @param key the host's own key, with which those of its parts begin
     */
    public synchronized SequencedMap<String, Optional<String>> takeChanges(String key) {
        SequencedMap<String, Optional<String>> changes = new LinkedHashMap<>();
        takeChanges(key + FILE, files, changes);
        takeChanges(key + DETACHED, detached, changes);
        String text = JSON.writeValueAsString(JSON.createObjectNode().set("engine", engine.toJson()));
        if (!text.equals(storedEngine)) {
            storedEngine = text;
            changes.put(key, Optional.of(text));
        }
        return changes;
    }

    /** Returns the changes that remove all parts of a host that is gone. */
    public synchronized SequencedMap<String, Optional<String>> takeRemoval(String key) {
        SequencedMap<String, Optional<String>> changes = new LinkedHashMap<>();
        Stream.concat(
                        files.takeAll().stream().map(name -> keyOf(key + FILE, name)),
                        detached.takeAll().stream().map(name -> keyOf(key + DETACHED, name)))
                .forEach(part -> changes.put(part, Optional.empty()));
        changes.put(key, Optional.empty());
        return changes;
    }

    private static void takeChanges(String prefix, TrackedParts<?> parts, Map<String, Optional<String>> changes) {
        for (String name : parts.takeChanged()) {
            changes.put(
                    keyOf(prefix, name),
                    Optional.ofNullable(parts.get(name)).map(part -> JSON.writeValueAsString(toJson(part))));
        }
    }

    private static String keyOf(String prefix, String name) {
        return prefix + URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    private static Object toJson(Object part) {
        return part instanceof CommandResult result
                ? JSON.createObjectNode().put("exit", result.exitCode()).put("out", result.stdout())
                : part;
    }

    /** Restores the host from all parts that {@link #takeChanges(String)} has returned for this key. */
    public synchronized void restore(String key, SortedMap<String, String> entries) {
        ObjectNode document = (ObjectNode) JSON.readTree(Objects.requireNonNull(entries.get(key)));
        partsOf(key + FILE, entries).forEach((path, content) -> files.restore(path, content.asString()));
        partsOf(key + DETACHED, entries).forEach((id, result) -> detached.restore(id, toResult(result)));
        engine.restore((ObjectNode) document.path("engine"));
    }

    private static Map<String, JsonNode> partsOf(String prefix, SortedMap<String, String> entries) {
        Map<String, JsonNode> parts = new HashMap<>();
        entries.subMap(prefix, prefix + Character.MAX_VALUE)
                .forEach((key, text) -> parts.put(
                        URLDecoder.decode(key.substring(prefix.length()), StandardCharsets.UTF_8),
                        JSON.readTree(text)));
        return parts;
    }

    private static CommandResult toResult(JsonNode result) {
        return new CommandResult(
                result.path("exit").asInt(0), result.path("out").asString(""), "");
    }
}
