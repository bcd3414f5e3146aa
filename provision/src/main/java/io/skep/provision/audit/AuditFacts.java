package io.skep.provision.audit;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.facts.KeyedLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The data that {@link AuditProbe} collected from a host for the CIS benchmark. Anything that the host did not report
 * is empty.
 *
 * @param info the running engine's {@code docker info}
 * @param daemonJson the contents of daemon.json
 * @param arguments the engine's command-line arguments
 * @param namedPaths paths by logical name, such as {@code dockerd}, {@code docker.service} and {@code root} (the data root)
 * @param files the owner and mode of files, directories and sockets, by path
 * @param auditRules the auditd rules, in auditctl syntax
 * @param dockerGroupMembers the members of the docker group
 * @param separateDataRoot whether the data root is on a separate file system
 * @param sockets the addresses on which the docker.socket unit listens
 * @param managerListeners the local addresses that listen on the swarm management port
 * @param containers the running containers
 * @param networks the overlay networks known to the engine
 * @param sshContainerIds the IDs of containers that run an SSH server
 * @param escalatableContainerIds the IDs of containers whose main process can gain new privileges, regardless of the current settings
 */
public record AuditFacts(
        EngineInfo info,
        Entries daemonJson,
        List<String> arguments,
        SortedMap<String, String> namedPaths,
        SortedMap<String, FilePermissions> files,
        List<String> auditRules,
        List<String> dockerGroupMembers,
        boolean separateDataRoot,
        List<String> sockets,
        List<String> managerListeners,
        List<ContainerInspection> containers,
        List<Overlay> networks,
        Set<String> sshContainerIds,
        Set<String> escalatableContainerIds) {

    private static final SpecReader<EngineInfo> INFO = SpecReader.of(EngineInfo.class);
    private static final SpecReader<Overlay> NETWORK = SpecReader.of(Overlay.class);

    /** Maps dockerd's short flags to their long names. */
    private static final Map<String, String> SHORT_FLAGS = Map.of("-D", "--debug", "-H", "--host", "-l", "--log-level");

    /**
     * The mode and ownership of a file.
     *
     * @param owner the owner as {@code user:group}
     */
    public record FilePermissions(int mode, String owner) {}

    /** What the probe prints from {@code docker info}. {@code trouble} is the swarm's error. */
    record EngineInfo(
            String version,
            String driver,
            String logging,
            List<String> security,
            boolean restore,
            boolean experimental,
            @Default("inactive") String swarm,
            boolean manager,
            long managers,
            String trouble,
            Cluster cluster) {
        record Cluster(@Named("Spec") ClusterSpec spec) {}

        record ClusterSpec(
                @Named("EncryptionConfig") Encryption encryption,
                @Named("CAConfig") CaConfig ca) {}

        record Encryption(@Named("AutoLockManagers") boolean autolock) {}

        record CaConfig(@Named("NodeCertExpiry") long nodeCertExpiryNanos) {}
    }

    record Overlay(@Default("?") String name, Entries options) {}

    /** Parses the output of {@link AuditProbe#COMMAND}. */
    static AuditFacts parse(String output) {
        KeyedLines lines = KeyedLines.of(output.lines());
        return new AuditFacts(
                INFO.read(JsonValues.parseEntries(lines.first("info").orElse(""))),
                JsonValues.parseEntries(lines.first("daemon").orElse("")),
                lines.all("argument").stream().map(AuditFacts::expandShortFlag).toList(),
                parsePaths(lines.all("place")),
                parseFiles(lines.all("file")),
                lines.all("rule"),
                lines.all("trusted").stream()
                        .flatMap(members -> List.of(members.split(",", -1)).stream())
                        .filter(member -> !member.isBlank())
                        .toList(),
                lines.has("apart"),
                lines.all("socket"),
                lines.all("managers"),
                lines.all("container").stream()
                        .map(JsonValues::parseEntries)
                        .map(ContainerInspection::of)
                        .toList(),
                lines.all("network").stream()
                        .map(JsonValues::parseEntries)
                        .map(NETWORK::read)
                        .toList(),
                new TreeSet<>(lines.all("sshd")),
                new TreeSet<>(lines.all("free")));
    }

    /** Returns whether an engine is running and responding. */
    boolean isEngineRunning() {
        return !info.version().isEmpty();
    }

    /** Returns whether the engine is, or was, a swarm node: its swarm state is anything but inactive. */
    boolean isInSwarm() {
        return !info.swarm().equals("inactive");
    }

    /** Returns whether the engine reports a security option with the given prefix, such as {@code name=seccomp}. */
    boolean hasSecurityOption(String prefix) {
        return info.security().stream().anyMatch(option -> option.startsWith(prefix));
    }

    /** Resolves a logical name or a path to a path, or returns empty if the file does not exist. */
    Optional<String> path(String name) {
        return Optional.ofNullable(namedPaths.get(name))
                .or(() -> files.containsKey(name) ? Optional.of(name) : Optional.empty());
    }

    /** Returns the permissions of the file with the given logical name or path, or empty if it does not exist. */
    Optional<FilePermissions> permissions(String name) {
        return path(name).flatMap(path -> Optional.ofNullable(files.get(path)));
    }

    /** Returns an engine setting from daemon.json or from the command line, or empty if it is not set. */
    Optional<String> setting(String key) {
        return Values.textOf(daemonJson, key)
                .or(() -> flagValues("--" + key).stream().findFirst());
    }

    /** Returns a list from daemon.json. */
    List<String> listSetting(String key) {
        return Values.textsOf(daemonJson, key);
    }

    /**
     * Returns whether a setting has a non-empty value in daemon.json or appears on the command line.
     *
     * @param flag the name of the command-line flag, which is singular for list settings
     */
    boolean isSet(String key, String flag) {
        boolean inConfigFile = switch (daemonJson.get(key)) {
            case Value.Nothing _ -> false;
            case Items(List<Value> items) -> !items.isEmpty();
            case Entries inner -> !inner.entries().isEmpty();
            case Value.Text(String text) -> !text.isEmpty();
            case Value.Numeric _, Value.Bool _, Value.Unique _, Value.Later _, Value.Secret _, Value.Masked _ -> true;
        };
        return inConfigFile || !flagValues("--" + flag).isEmpty();
    }

    /**
     * Returns a flag's values from the command line, given as {@code --flag=value} or {@code --flag value}. A flag
     * without a value yields {@code true}.
     */
    List<String> flagValues(String flag) {
        List<String> values = new ArrayList<>();
        for (int index = 0; index < arguments.size(); index++) {
            if (arguments.get(index).startsWith(flag + "=")) {
                values.add(arguments.get(index).substring(flag.length() + 1));
            } else if (arguments.get(index).equals(flag)) {
                boolean hasNoValue = (index + 1 == arguments.size())
                        || arguments.get(index + 1).startsWith("-");
                values.add(hasNoValue ? "true" : arguments.get(index + 1));
            }
        }
        return values;
    }

    /** Expands a short flag to its long form, for example {@code -Hfd://} to {@code --host=fd://}. */
    private static String expandShortFlag(String argument) {
        String flag = argument.substring(0, Math.min(2, argument.length()));
        String rest = argument.substring(flag.length()).replaceFirst("^=", "");
        return Optional.ofNullable(SHORT_FLAGS.get(flag))
                .map(name -> rest.isEmpty() ? name : name + "=" + rest)
                .orElse(argument);
    }

    private static SortedMap<String, String> parsePaths(List<String> lines) {
        TreeMap<String, String> namedPaths = new TreeMap<>();
        lines.stream()
                .map(line -> line.split(" ", 2))
                .filter(fields -> fields.length == 2)
                .forEach(fields -> namedPaths.put(fields[0], fields[1]));
        return namedPaths;
    }

    private static SortedMap<String, FilePermissions> parseFiles(List<String> lines) {
        TreeMap<String, FilePermissions> files = new TreeMap<>();
        lines.stream()
                .map(line -> line.split(" ", 3))
                .filter(fields -> fields.length == 3 && fields[0].matches("[0-7]{1,5}"))
                .forEach(fields ->
                        files.put(fields[2], new FilePermissions(Integer.parseInt(fields[0], 8), fields[1])));
        return files;
    }
}
