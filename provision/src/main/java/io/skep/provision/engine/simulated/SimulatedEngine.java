package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.engine.daemon.EngineStatusReader;
import io.skep.provision.engine.daemon.HostNetwork;
import io.skep.provision.engine.daemon.PresentImages;
import io.skep.provision.engine.daemon.SocketDropIn;
import io.skep.provision.engine.daemon.TlsFiles;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.SystemPatches;
import io.skep.provision.facts.HostFacts;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A computer's engine in a simulated world: its packages, its service and its files, moved by the very commands that the
 * steps of this package send. Guarded by the computer it is on.
 */
public final class SimulatedEngine {

    private static final Pattern LOADING = Pattern.compile("docker load -q -i ([^;]+);");
    private static final Map<String, String> REMOVALS = EngineFiles.PATHS.stream()
            .collect(Collectors.toMap(path -> TlsFiles.removal(path).line(), path -> path));
    private static final CommandResult DONE = new CommandResult(0, "", "");
    private static final CommandResult FAILED = new CommandResult(1, "", "");

    private final SortedMap<String, String> files;
    private final HostFacts facts;
    private final Supplier<String> swarm;
    private final TreeMap<String, String> images = new TreeMap<>();
    private Optional<SortedMap<String, String>> kept = Optional.empty();
    private String binary = "";
    private String running = "";
    private String opened = "";
    private String origin = "";

    /**
     * No engine yet.
     *
     * @param files of the computer, by path
     * @param swarm the state of the engine in its swarm: {@code inactive}, {@code active}
     */
    public SimulatedEngine(SortedMap<String, String> files, HostFacts facts, Supplier<String> swarm) {
        this.files = files;
        this.facts = facts;
        this.swarm = swarm;
    }

    /** Whether it answers on its socket. */
    public boolean runs() {
        return !running.isEmpty();
    }

    /** The daemon exits, as after a crash. */
    public void stop() {
        running = "";
    }

    /** Its version where it answers; empty where it does not. */
    public String version() {
        return running;
    }

    /** Its state in its swarm. */
    public String swarm() {
        return swarm.get();
    }

    /** The computer starts again, and the engine with it. */
    public void rebooted() {
        running = binary;
        opened = files.getOrDefault(TlsFiles.SOCKET, "");
    }

    /** Does what one of this room's commands does; empty for a command it does not know. */
    public Optional<CommandResult> answer(Command command) {
        return files(command)
                .or(() -> SimulatedChecks.answer(command, () -> daemon().filter(_ -> runs())))
                .or(() -> service(SimulatedRootless.asRoot(command)))
                .or(() -> new SimulatedRootless(files, () -> running = "").answer(command))
                .or(() -> packages(command))
                .or(() -> new SimulatedGroup(files).answer(command))
                .or(() -> images(command));
    }

    private Optional<CommandResult> files(Command command) {
        String line = command.line();
        if (line.equals(EngineFiles.KEEP.line())) {
            kept = kept.or(() -> Optional.of(engineFiles()));
        } else if (line.equals(EngineFiles.RESTORE.line())) {
            kept.ifPresent(before -> EngineFiles.PATHS.forEach(path -> put(path, before.get(path))));
            kept = Optional.empty();
        } else if (line.equals(EngineFiles.FORGET.line())) {
            kept = Optional.empty();
        } else if (REMOVALS.containsKey(line)) {
            files.remove(REMOVALS.get(line));
        } else {
            return Optional.empty();
        }
        return Optional.of(DONE);
    }

    private SortedMap<String, String> engineFiles() {
        TreeMap<String, String> own = new TreeMap<>(files);
        own.keySet().retainAll(EngineFiles.PATHS);
        return own;
    }

    private void put(String path, @Nullable String content) {
        if (content == null) {
            files.remove(path);
        } else {
            files.put(path, content);
        }
    }

    private Optional<CommandResult> service(Command command) {
        String line = command.line();
        if (line.equals(EngineStatusReader.COMMAND.line())) {
            return Optional.of(new CommandResult(0, told(), ""));
        } else if (line.equals(EngineService.VALIDATE.line())) {
            return Optional.of(daemon().map(SimulatedChecks::validated).orElse(FAILED));
        } else if (line.equals(EngineService.RESTART.line())) {
            running = daemon().isPresent() ? binary : "";
            return Optional.of(runs() ? DONE : FAILED);
        } else if (line.equals(EngineService.RELOAD.line())) {
            return Optional.of(runs() ? DONE : FAILED);
        } else if (line.equals(EngineService.REOPEN.line())) {
            opened = files.getOrDefault(TlsFiles.SOCKET, "");
            running = daemon().isPresent() ? binary : "";
            return Optional.of(runs() ? DONE : FAILED);
        } else if (SocketDropIn.seen(opened)
                .filter(address ->
                        line.equals(HostNetwork.reading(address.port()).line()))
                .isPresent()) {
            return Optional.of(new CommandResult(0, runs() ? "listens\nhanded\n" : "handed\n", ""));
        } else if (line.contains(HostNetwork.MARK)) {
            return Optional.of(new CommandResult(0, "handed\n", ""));
        } else if (line.equals(SystemPatches.OUTDATED.line())) {
            return Optional.of(FAILED);
        } else if (line.equals(SystemPatches.REBOOT.line())) {
            rebooted();
            return Optional.of(DONE);
        } else if (line.equals(EngineService.STOP.line())) {
            running = "";
            return Optional.of(DONE);
        }
        return line.equals(EngineService.JOURNAL.line()) ? Optional.of(DONE) : Optional.empty();
    }

    private Optional<ObjectNode> daemon() {
        String text = files.getOrDefault(EngineFiles.DAEMON, "");
        return text.isBlank() ? Optional.of(JsonValues.empty()) : JsonValues.object(text);
    }

    private String told() {
        if (binary.isEmpty()) {
            return "";
        }
        StringBuilder told = new StringBuilder("installed Docker version " + binary + ", build simulated\n");
        kept.ifPresent(before -> told.append("pending\n"));
        if (runs()) {
            ObjectNode daemon = daemon().orElseGet(JsonValues::empty);
            ObjectNode version = JsonValues.empty()
                    .put("Version", running)
                    .put("ApiVersion", "1.41")
                    .put("Arch", "amd64");
            ArrayNode components = version.putArray("Components");
            Stream.of("Engine", "containerd", "runc", "docker-init")
                    .forEach(name -> components.addObject().put("Name", name));
            ObjectNode info = JsonValues.empty()
                    .put("driver", daemon.path("storage-driver").asString("overlay2"))
                    .put("root", daemon.path("data-root").asString("/var/lib/docker"))
                    .put("containers", 0)
                    .put("swarm", swarm.get());
            info.putArray("status");
            told.append("version ")
                    .append(version)
                    .append("\ninfo ")
                    .append(info)
                    .append('\n');
        }
        return told.toString();
    }

    /** As Debian's packages do: an engine that runs goes on running as it was. */
    private Optional<CommandResult> packages(Command command) {
        return SimulatedPackages.on(facts).answer(command, origin).map(answer -> {
            answer.installs().ifPresent(installed -> {
                opened = binary.isEmpty() ? files.getOrDefault(TlsFiles.SOCKET, "") : opened;
                binary = installed.version();
                origin = installed.origin();
                running = runs() ? running : daemon().isPresent() ? binary : "";
            });
            return answer.output();
        });
    }

    private Optional<CommandResult> images(Command command) {
        if (command.line().equals(PresentImages.COMMAND.line())) {
            String printed = images.entrySet().stream()
                    .map(image -> image.getValue() + " " + image.getKey() + "\n")
                    .collect(Collectors.joining());
            return Optional.of(runs() ? new CommandResult(0, printed, "") : FAILED);
        }
        Matcher loading = LOADING.matcher(command.line());
        return loading.find() ? Optional.of(loaded(loading.group(1))) : Optional.empty();
    }

    /** An archive is kept as its list of images, a line each: identifier, tag. */
    private CommandResult loaded(String path) {
        String archive = files.remove(path);
        if (archive == null || !runs()) {
            return new CommandResult(1, "open " + path + ": no such file or directory\n", "");
        }
        archive.lines().map(line -> line.split(" ", 2)).forEach(words -> images.put(words[1], words[0]));
        return DONE;
    }

    /** What is kept of it, as one JSON object. */
    public ObjectNode document() {
        ObjectNode document = JsonValues.empty()
                .put("binary", binary)
                .put("running", running)
                .put("opened", opened)
                .put("origin", origin);
        images.forEach(document.putObject("images")::put);
        kept.ifPresent(before -> before.forEach(document.putObject("kept")::put));
        return document;
    }

    /** Is again what it was when that document was made. */
    public void read(ObjectNode document) {
        binary = document.path("binary").asString("");
        running = document.path("running").asString("");
        opened = document.path("opened").asString("");
        origin = document.path("origin").asString(binary.isEmpty() ? "" : EngineSource.DISTRIBUTION.word());
        images.putAll(texts(document, "images"));
        kept = document.has("kept") ? Optional.of(texts(document, "kept")) : Optional.empty();
    }

    /** A map of texts in a document. */
    public static SortedMap<String, String> texts(ObjectNode document, String key) {
        TreeMap<String, String> texts = new TreeMap<>();
        document.path(key)
                .properties()
                .forEach(each -> texts.put(each.getKey(), each.getValue().asString("")));
        return texts;
    }
}
