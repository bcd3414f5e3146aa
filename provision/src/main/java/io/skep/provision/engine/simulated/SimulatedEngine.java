package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.daemon.ContainerCheck;
import io.skep.provision.engine.daemon.DaemonValidation;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.EngineContents;
import io.skep.provision.engine.daemon.EngineDowntime;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.HostNetwork;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.daemon.Leftovers;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.daemon.RootlessService;
import io.skep.provision.engine.daemon.ServiceControl;
import io.skep.provision.engine.daemon.StartHooks;
import io.skep.provision.engine.daemon.TlsFiles;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.ChangeEngineUser;
import io.skep.provision.engine.step.RestartForSettings;
import io.skep.provision.engine.step.SystemPatches;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the packages, service and files of a Docker Engine. It is driven by the same commands that the engine steps
 * send to a real host. Not thread-safe: the owning {@code SimulatedComputer} synchronizes access.
 */
public final class SimulatedEngine {

    private static final Pattern LOAD_COMMAND = Pattern.compile("docker load -q -i ([^;]+);");
    private static final Map<String, String> REMOVALS = Stream.concat(
                    EngineFiles.PATHS.stream(), Stream.of(EngineDowntime.RESTART_MARKER))
            .collect(Collectors.toMap(path -> TlsFiles.removeCommand(path).line(), path -> path));
    private static final CommandResult SUCCESS = new CommandResult(0, "", "");
    private static final CommandResult FAILURE = new CommandResult(1, "", "");

    private final SortedMap<String, String> files;
    private final HostFacts facts;
    private final Supplier<String> swarmState;
    private final TreeMap<String, String> images = new TreeMap<>();
    private Optional<SortedMap<String, String>> backup = Optional.empty();
    private String installedVersion = "";
    private String runningVersion = "";
    /** The socket drop-in as it was when the sockets were last opened. */
    private String activeSocketConfig = "";
    /** The keyword of the source that the engine was installed from. */
    private String origin = "";

    /**
     * Creates a simulation in which no engine is installed yet.
     *
     * @param files the host's files, by path
     * @param swarmState supplies the engine's swarm state, such as {@code inactive} or {@code active}
     */
    public SimulatedEngine(SortedMap<String, String> files, HostFacts facts, Supplier<String> swarmState) {
        this.files = files;
        this.facts = facts;
        this.swarmState = swarmState;
    }

    /** Returns whether the engine responds on its socket. */
    public boolean isRunning() {
        return !runningVersion.isEmpty();
    }

    /** Stops the daemon, as if it had crashed. */
    public void stop() {
        runningVersion = "";
    }

    /** Returns the running version, or an empty string if the engine is not running. */
    public String version() {
        return runningVersion;
    }

    /** Returns the labels in {@code daemon.json}. */
    public SortedMap<String, String> labels() {
        SortedMap<String, String> labels = new TreeMap<>();
        daemonConfig().stream()
                .flatMap(daemon -> daemon.path("labels").valueStream())
                .map(label -> label.asString("").split("=", 2))
                .forEach(parts -> labels.put(parts[0], parts.length > 1 ? parts[1] : ""));
        return labels;
    }

    /** Returns the engine's swarm state. */
    public String swarmState() {
        return swarmState.get();
    }

    /** Simulates a reboot of the host, which also restarts the engine. */
    public void reboot() {
        RestartForSettings.clearMarkers(files);
        files.remove(EngineDowntime.RESTART_MARKER);
        runningVersion = installedVersion;
        activeSocketConfig = files.getOrDefault(TlsFiles.SOCKET, "");
    }

    /** Executes an engine command, or returns empty if the command is not recognized. */
    public Optional<CommandResult> respond(Command command) {
        return handleFileCommand(command)
                .or(() -> SimulatedChecks.respond(command, () -> daemonConfig().filter(_ -> isRunning())))
                .or(() -> handleServiceCommand(SimulatedRootless.asRoot(command)))
                .or(() -> new SimulatedRootless(files, () -> runningVersion = "").respond(command))
                .or(() -> handleInstallationWithoutRestart(command))
                .or(() -> handlePackageCommand(command))
                .or(() -> new SimulatedGroup(files).respond(command))
                .or(() -> handleImageCommand(command));
    }

    private Optional<CommandResult> handleFileCommand(Command command) {
        String line = command.line();
        if (line.equals(EngineFiles.BACK_UP.line())) {
            backup = backup.or(() -> Optional.of(engineFiles()));
        } else if (line.equals(EngineFiles.RESTORE.line())) {
            backup.ifPresent(saved -> EngineFiles.PATHS.forEach(path -> putOrRemove(path, saved.get(path))));
            backup = Optional.empty();
        } else if (line.endsWith(EngineFiles.DELETE_BACKUP.line())) {
            backup = Optional.empty();
        } else if (line.equals(EngineFiles.COMPARE_BACKUP.line())) {
            return Optional.of(backup.map(this::compareWith).orElse(SUCCESS));
        } else if (REMOVALS.containsKey(line)) {
            files.remove(REMOVALS.get(line));
        } else {
            return Optional.empty();
        }
        return Optional.of(SUCCESS);
    }

    private CommandResult compareWith(Map<String, String> saved) {
        boolean onlyDaemonJson = EngineFiles.PATHS.stream()
                .allMatch(path ->
                        path.equals(EngineFiles.DAEMON_JSON) || Objects.equals(saved.get(path), files.get(path)));
        return new CommandResult(
                0,
                onlyDaemonJson ? EngineFiles.ONLY_DAEMON_JSON + saved.getOrDefault(EngineFiles.DAEMON_JSON, "") : "",
                "");
    }

    private SortedMap<String, String> engineFiles() {
        TreeMap<String, String> snapshot = new TreeMap<>(files);
        snapshot.keySet().retainAll(EngineFiles.PATHS);
        return snapshot;
    }

    private void putOrRemove(String path, @Nullable String content) {
        if (content == null) {
            files.remove(path);
        } else {
            files.put(path, content);
        }
    }

    private Optional<CommandResult> handleServiceCommand(Command command) {
        String line = command.line();
        if (line.equals(EngineStatus.COMMAND.line())) {
            return Optional.of(new CommandResult(0, statusOutput(), ""));
        } else if (line.equals(EngineService.VALIDATE.line())) {
            return Optional.of(daemonConfig().map(SimulatedChecks::validate).orElse(FAILURE));
        } else if (line.equals(EngineService.RESTART.line())) {
            runningVersion = daemonConfig().isPresent() ? installedVersion : "";
            return Optional.of(isRunning() ? SUCCESS : FAILURE);
        } else if (line.equals(EngineService.RELOAD.line())) {
            return Optional.of(isRunning() ? SUCCESS : FAILURE);
        } else if (line.equals(EngineService.REOPEN.line())) {
            activeSocketConfig = files.getOrDefault(TlsFiles.SOCKET, "");
            runningVersion = daemonConfig().isPresent() ? installedVersion : "";
            return Optional.of(isRunning() ? SUCCESS : FAILURE);
        } else if (TlsFiles.parseSocketDropIn(activeSocketConfig)
                .filter(address ->
                        line.equals(HostNetwork.readCommand(address.port()).line()))
                .isPresent()) {
            // "listens" means that the port is open, and "handed" that the unit uses socket
            // activation.
            return Optional.of(new CommandResult(0, isRunning() ? "listens\nhanded\n" : "handed\n", ""));
        } else if (line.contains(HostNetwork.COMMAND_MARKER)) {
            return Optional.of(new CommandResult(0, "handed\n", ""));
        } else if (line.equals(SystemPatches.REBOOT_REQUIRED.line())) {
            return Optional.of(FAILURE);
        } else if (line.equals(SystemPatches.REBOOT.line())) {
            reboot();
            return Optional.of(SUCCESS);
        } else if (line.equals(EngineService.STOP.line())) {
            runningVersion = "";
            return Optional.of(SUCCESS);
        }
        return line.equals(EngineService.JOURNAL.line())
                        || line.equals(EngineService.RESTART_CONTAINERD.line())
                        || line.startsWith(Leftovers.COMMAND_PREFIX)
                        || line.equals(StartHooks.KEEP.line())
                ? Optional.of(SUCCESS)
                : Optional.empty();
    }

    private Optional<ObjectNode> daemonConfig() {
        String text = files.getOrDefault(EngineFiles.DAEMON_JSON, "");
        return text.isBlank() ? Optional.of(JsonValues.empty()) : JsonValues.parseObject(text);
    }

    private String statusOutput() {
        if (installedVersion.isEmpty()) {
            return "";
        }
        StringBuilder output =
                new StringBuilder("installed Docker version " + installedVersion + ", build simulated\n");
        backup.ifPresent(saved -> output.append("pending\n"));
        if (isRunning()) {
            ObjectNode daemon = daemonConfig().orElseGet(JsonValues::empty);
            ObjectNode version = JsonValues.empty()
                    .put("Version", runningVersion)
                    .put("ApiVersion", "1.41")
                    .put("Arch", "amd64");
            ArrayNode components = version.putArray("Components");
            Stream.of("Engine", "runc", "docker-init")
                    .forEach(name -> components.addObject().put("Name", name));
            components
                    .addObject()
                    .put("Name", "containerd")
                    .put("Version", origin.equals(EngineSource.DOCKER.keyword()) ? "v2.2.0" : "1.7.24");
            ObjectNode info = JsonValues.empty()
                    .put("driver", daemon.path("storage-driver").asString("overlay2"))
                    .put("root", daemon.path("data-root").asString(defaultDataRoot()))
                    .put("containers", 0)
                    .put("swarm", swarmState.get());
            info.putArray("status");
            output.append("version ")
                    .append(version)
                    .append("\ninfo ")
                    .append(info)
                    .append('\n');
        }
        return output.toString();
    }

    private String defaultDataRoot() {
        String user = files.get(Rootless.MARKER_FILE);
        return user == null ? "/var/lib/docker" : "/home/" + user.strip() + "/.local/share/docker";
    }

    private Optional<CommandResult> handleInstallationWithoutRestart(Command command) {
        String prefix = EngineService.GO_OFFLINE.line() + " && ";
        String suffix = " && " + EngineService.NOTE_RESTART_DUE.line();
        String line = command.line();
        if (!line.startsWith(prefix)) {
            return Optional.empty();
        }
        String installation = line.substring(prefix.length(), line.length() - suffix.length());
        files.put(EngineDowntime.RESTART_MARKER, "");
        return handlePackageCommand(new Command(installation, command.mutates(), command.input(), command.timeout()));
    }

    /** Executes a package command. As with Debian's packages, an upgrade does not restart a running engine. */
    private Optional<CommandResult> handlePackageCommand(Command command) {
        return SimulatedPackages.forHost(facts).respond(command, origin).map(response -> {
            response.installedEngine().ifPresent(installed -> {
                activeSocketConfig =
                        installedVersion.isEmpty() ? files.getOrDefault(TlsFiles.SOCKET, "") : activeSocketConfig;
                installedVersion = installed.version();
                origin = installed.origin();
                // A running engine keeps its version. A stopped one starts, unless daemon.json is
                // invalid.
                runningVersion = isRunning() ? runningVersion : daemonConfig().isPresent() ? installedVersion : "";
            });
            return response.output();
        });
    }

    private Optional<CommandResult> handleImageCommand(Command command) {
        boolean listsDigests = command.line().equals(PresentImages.DIGESTS.line());
        if (listsDigests || command.line().equals(PresentImages.COMMAND.line())) {
            String output = images.entrySet().stream()
                    .filter(image -> image.getKey().contains("@") == listsDigests)
                    .map(image -> image.getValue() + " " + image.getKey() + "\n")
                    .collect(Collectors.joining());
            return Optional.of(isRunning() ? new CommandResult(0, output, "") : FAILURE);
        }
        Matcher loadCommand = LOAD_COMMAND.matcher(command.line());
        return loadCommand.find() ? Optional.of(loadArchive(loadCommand.group(1))) : Optional.empty();
    }

    /** Loads a simulated archive, which is stored as one line for each image: its ID and its tag. */
    private CommandResult loadArchive(String path) {
        String archive = files.remove(path);
        if (archive == null || !isRunning()) {
            return new CommandResult(1, "open " + path + ": no such file or directory\n", "");
        }
        archive.lines().map(line -> line.split(" ", 2)).forEach(fields -> images.put(fields[1], fields[0]));
        return SUCCESS;
    }

    /** Serializes the engine's state to a JSON object. */
    public ObjectNode toJson() {
        ObjectNode document = JsonValues.empty()
                .put("binary", installedVersion)
                .put("running", runningVersion)
                .put("opened", activeSocketConfig)
                .put("origin", origin);
        images.forEach(document.putObject("images")::put);
        backup.ifPresent(saved -> saved.forEach(document.putObject("kept")::put));
        return document;
    }

    /** Restores the state that {@link #toJson} serialized. */
    public void restore(ObjectNode document) {
        installedVersion = document.path("binary").asString("");
        runningVersion = document.path("running").asString("");
        activeSocketConfig = document.path("opened").asString("");
        origin =
                document.path("origin").asString(installedVersion.isEmpty() ? "" : EngineSource.DISTRIBUTION.keyword());
        images.putAll(readStringMap(document, "images"));
        backup = document.has("kept") ? Optional.of(readStringMap(document, "kept")) : Optional.empty();
    }

    /** Reads the string map stored under a key of a JSON object. */
    public static SortedMap<String, String> readStringMap(ObjectNode document, String key) {
        TreeMap<String, String> result = new TreeMap<>();
        document.path(key)
                .properties()
                .forEach(property ->
                        result.put(property.getKey(), property.getValue().asString("")));
        return result;
    }

    /**
     * Simulates the docker group of a host. Every user name is treated as an existing user.
     *
     * @param files the host's files, by path; the group is stored in {@code /etc/group}
     */
    private record SimulatedGroup(SortedMap<String, String> files) {

        private static final String GROUP_FILE = "/etc/group";
        private static final String GROUP_PREFIX = "docker:x:999:";
        private static final Pattern MEMBERSHIP_COMMAND = Pattern.compile("gpasswd -([ad]) (\\S+) docker");
        private static final String USER_LOOKUP_PREFIX = "getent passwd ";

        /** Executes a {@link DockerGroup} command, or returns empty for any other command. */
        Optional<CommandResult> respond(Command command) {
            String line = command.line();
            String group = files.getOrDefault(GROUP_FILE, GROUP_PREFIX);
            if (line.equals(DockerGroup.READ_MEMBERS.line())) {
                return success(group + "\n");
            } else if (line.startsWith(USER_LOOKUP_PREFIX)) {
                return success(line.substring(USER_LOOKUP_PREFIX.length()) + ":x:1000:1000::/home:/bin/sh\n");
            }
            Matcher change = MEMBERSHIP_COMMAND.matcher(line);
            if (!change.matches()) {
                return Optional.empty();
            }
            TreeSet<String> members = new TreeSet<>();
            for (String member : group.substring(GROUP_PREFIX.length()).split(",", -1)) {
                if (!member.isEmpty() && !member.equals(change.group(2))) {
                    members.add(member);
                }
            }
            if (change.group(1).equals("a")) {
                members.add(change.group(2));
            }
            files.put(GROUP_FILE, GROUP_PREFIX + String.join(",", members));
            return success("");
        }

        private static Optional<CommandResult> success(String text) {
            return Optional.of(new CommandResult(0, text, ""));
        }
    }

    /**
     * Simulates switching an engine between root and a rootless user. Every user exists and meets the prerequisites.
     *
     * @param files the host's files, by path; a marker file names the rootless user
     * @param stopEngine stops the engine
     */
    private record SimulatedRootless(SortedMap<String, String> files, Runnable stopEngine) {

        private static final Optional<CommandResult> SUCCESS = Optional.of(new CommandResult(0, "", ""));

        /** Maps a rootless service command to its equivalent for a root engine. Returns any other command unchanged. */
        static Command asRoot(Command command) {
            ServiceControl rootless = RootlessService.CONTROL;
            int index = List.of(rootless.restart(), rootless.reload(), rootless.stop(), rootless.journal())
                    .indexOf(command);
            return index < 0
                    ? command
                    : List.of(EngineService.RESTART, EngineService.RELOAD, EngineService.STOP, EngineService.JOURNAL)
                            .get(index);
        }

        /** Executes one of the remaining {@link RootlessService} commands, or returns empty for any other command. */
        Optional<CommandResult> respond(Command command) {
            String line = command.line();
            // Reject unrelated commands early, because building the commands to compare with is slow.
            if (!line.contains("runuser") && !line.contains(Rootless.MARKER_FILE) && !line.startsWith("stat ")) {
                return Optional.empty();
            }
            if (command.equals(RootlessService.DISABLE)) {
                if (files.remove(Rootless.MARKER_FILE) != null) {
                    stopEngine.run();
                }
                return SUCCESS;
            }
            String lastArgument = line.substring(line.lastIndexOf(' ') + 1);
            if (command.equals(RootlessService.enableCommand(lastArgument))) {
                files.put(Rootless.MARKER_FILE, lastArgument + "\n");
                stopEngine.run();
                return SUCCESS;
            }
            List<Command> noOps = List.of(
                    RootlessService.FIND_MISSING_PROGRAMS,
                    RootlessService.prerequisitesCommand(lastArgument),
                    RootlessService.createDataRootCommand(lastArgument),
                    ChangeEngineUser.ownerCommand(lastArgument));
            return noOps.contains(command) ? SUCCESS : Optional.empty();
        }
    }

    /**
     * Simulates the responses to the commands that validate engine settings. The simulated host has a standard setup: no
     * dockerd flags, no masked units and a regular daemon.json.
     */
    private static final class SimulatedChecks {

        private static final CommandResult SUCCESS = new CommandResult(0, "", "");
        private static final Pattern SIZE_OPTION = Pattern.compile("--log-opt=max-size=([^\\s']*)");

        private SimulatedChecks() {}

        /**
         * Returns the response to a validation command, or empty for any other command.
         *
         * @param daemon supplies the settings of the running engine, or empty if it is not running
         */
        static Optional<CommandResult> respond(Command command, Supplier<Optional<ObjectNode>> daemon) {
            String line = command.line();
            if (line.equals(HostSetup.COMMAND.line())
                    || line.startsWith(EngineContents.COMMAND.line())
                    || line.contains("apt install --download-only")
                    || line.contains("--print-uris")) {
                return Optional.of(SUCCESS);
            } else if (line.equals(DaemonValidation.COMMAND.line())) {
                String candidate = new String(command.input().orElseThrow(), StandardCharsets.UTF_8)
                        .lines()
                        .findFirst()
                        .orElseThrow();
                return Optional.of(validate(JsonValues.parseObject(candidate).orElseThrow()));
            } else if (line.startsWith(ContainerCheck.COMMAND.line())) {
                return Optional.of(daemon.get()
                        .map(running -> startContainer(line, running))
                        .orElse(failure("Cannot connect to the Docker daemon")));
            }
            return Optional.empty();
        }

        static CommandResult validate(ObjectNode daemon) {
            List<String> unknown = daemon.propertyNames().stream()
                    .filter(key -> !DaemonKeys.KNOWN.contains(key))
                    .toList();
            return unknown.isEmpty()
                    ? SUCCESS
                    : failure("the following directives don't match any configuration option: "
                            + String.join(", ", unknown));
        }

        private static CommandResult startContainer(String line, ObjectNode daemon) {
            Matcher option = SIZE_OPTION.matcher(line);
            String size = option.find()
                    ? option.group(1)
                    : daemon.path("log-opts").path("max-size").asString("1");
            return size.matches("(?i)\\d+(\\.\\d+)? ?[kmgtp]?i?b?")
                    ? SUCCESS
                    : failure("failed to initialize logging driver: invalid size: '" + size + "'");
        }

        private static CommandResult failure(String message) {
            return new CommandResult(1, message + "\n", "");
        }
    }
}
