package io.skep.drivers.generic;

import static io.skep.drivers.support.DriverSchemas.isSet;

import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.drivers.generic.sshconfig.SshDestination;
import io.skep.drivers.generic.sshconfig.SshHostConfig;
import io.skep.drivers.support.SshSettings;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.KnownHostsFile.Line;
import io.skep.plans.remote.KnownHostsFile.Marker;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Fills in missing driver settings from an OpenSSH client configuration. Settings in the driver block take precedence.
 *
 * <p>This happens while the topology is loaded, so a plan shows the values from the file and stores them.
 *
 * @param file the OpenSSH configuration file
 * @param localUser the user who owns the configuration
 */
public record SshConfigDefaults(Path file, LocalUser localUser) {

    private static final int MAX_JUMP_DEPTH = 16;

    /**
     * Returns the settings with the values from the file added. The {@code address} setting is the host's alias in the
     * file.
     *
     * @throws UserError if the configuration is invalid or unsupported
     */
    public Entries applyTo(Entries settings) {
        SshSettings given = SshSettings.of(settings);
        Optional<String> alias = given.address();
        if (alias.isEmpty()) {
            return settings;
        }
        SshDestination destination =
                new SshDestination(alias.get(), given.user(), given.port().map(Long::intValue));
        SshHostConfig config = SshHostConfig.of(file, destination, localUser);
        Entries result = withHostDefaults(settings, config).with("address", Values.text(config.hostName()));
        if (isSet(settings, "jump")) {
            return result;
        }
        List<Value> jumps = jumps(config, MAX_JUMP_DEPTH);
        return jumps.isEmpty() ? result : result.with("jump", new Items(jumps));
    }

    /**
     * Returns the jump hosts of a host. Only the first jump host uses its own jump configuration; each later one is
     * reached through its predecessor.
     */
    private List<Value> jumps(SshHostConfig host, int remainingDepth) {
        if (remainingDepth == 0) {
            throw new UserError(host.location("proxy").orElse(file.toString()) + ": the jump hosts form a cycle");
        }
        List<Value> jumps = new ArrayList<>();
        for (SshDestination hop : host.jumps()) {
            SshHostConfig config = SshHostConfig.of(file, hop, localUser);
            if (jumps.isEmpty()) {
                jumps.addAll(jumps(config, remainingDepth - 1));
            }
            jumps.add(withHostDefaults(Entries.NONE, config).with("address", Values.text(config.hostName())));
        }
        return jumps;
    }

    private Entries withHostDefaults(Entries settings, SshHostConfig config) {
        Entries result = withDefault(settings, "user", Optional.of(Values.text(config.user())));
        result = withDefault(result, "port", Optional.of(Values.number(config.port())));
        boolean hasCredentials = isSet(settings, "key") || isSet(settings, "agent") || isSet(settings, "password");
        if (!hasCredentials) {
            result = withKeys(withDefault(result, "agent", config.agent().map(this::pathValue)), config);
        }
        boolean hasTrustSetting =
                isSet(settings, "host_key") || isSet(settings, "host_fingerprint") || isSet(settings, "known_hosts");
        return hasTrustSetting ? result : withTrust(result, config);
    }

    private Entries withTrust(Entries settings, SshHostConfig config) {
        KnownHostsLookup lookup = new KnownHostsLookup(config);
        if (config.hostKeyAlias().isPresent()) {
            return settings.with(
                    "host_key",
                    Values.text(lookup.keyForAlias(config.hostKeyAlias().get())));
        }
        Optional<Path> knownHostsFile = lookup.findFile();
        boolean isDefaultFile = config.knownHosts().isEmpty()
                && knownHostsFile.equals(Optional.of(localUser.home().resolve(".ssh/known_hosts")));
        return isDefaultFile
                ? settings
                : withDefault(
                        settings,
                        "known_hosts",
                        knownHostsFile.map(this::pathValue).or(() -> firstExisting(config.knownHosts())));
    }

    /**
     * Adds the configured keys and certificate. ssh skips files that do not exist, but a .pub file is enough to select
     * a key in the agent.
     */
    private Entries withKeys(Entries settings, SshHostConfig config) {
        List<Path> present = config.keys().stream()
                .filter(key -> Files.exists(key) || Files.exists(Path.of(key + ".pub")))
                .toList();
        // If none of the key files exists, keep the first so that the login error names it.
        List<Path> keys = present.isEmpty() && config.agent().isEmpty()
                ? config.keys().stream().limit(1).toList()
                : present;
        Entries result = withDefault(settings, "key", keys.stream().findFirst().map(this::pathValue));
        if (keys.size() > 1) {
            result = withDefault(
                    result,
                    "extra_keys",
                    Optional.of(
                            new Items(keys.stream().skip(1).map(this::pathValue).toList())));
        }
        if (!keys.isEmpty() && config.identitiesOnly()) {
            result = withDefault(result, "identities_only", Optional.of(Values.bool(true)));
        }
        return withDefault(
                result,
                "certificate",
                config.certificates().stream().filter(Files::exists).findFirst().map(this::pathValue));
    }

    /** Returns the first file that exists, because ssh skips missing ones. Falls back to the first file. */
    private Optional<Value> firstExisting(List<Path> files) {
        return files.stream()
                .filter(Files::exists)
                .findFirst()
                .or(() -> files.stream().findFirst())
                .map(this::pathValue);
    }

    /** Formats a path, with a tilde for the home directory so that different users get identical plans. */
    private Value pathValue(Path path) {
        return Values.text(
                path.startsWith(localUser.home()) ? "~/" + localUser.home().relativize(path) : path.toString());
    }

    static Entries withDefault(Entries settings, String key, Optional<? extends Value> value) {
        return value.isEmpty() || isSet(settings, key) ? settings : settings.with(key, value.get());
    }

    /** Finds a host's key among the several known_hosts files that ssh consults. */
    private record KnownHostsLookup(SshHostConfig host) {

        private static final int DEFAULT_PORT = 22;

        /**
         * Returns the first file that lists the host. If a file revokes the listed key, returns that file instead, so that
         * the revocation takes effect.
         */
        Optional<Path> findFile() {
            Map<Path, List<Line>> files = read(host.hostName(), host.port());
            List<String> listed = keys(files, line -> line.parseMarker() != Marker.REVOKED);
            return firstFileMatching(files, line -> line.parseMarker() == Marker.REVOKED && listed.contains(line.key()))
                    .or(() -> firstFileMatching(files, line -> line.parseMarker() != Marker.REVOKED));
        }

        /** Returns the key listed under the host's {@code HostKeyAlias}, in the format of the {@code host_key} setting. */
        String keyForAlias(String alias) {
            Map<Path, List<Line>> files = read(alias, DEFAULT_PORT);
            List<String> revoked = keys(files, line -> line.parseMarker() == Marker.REVOKED);
            return files.values().stream()
                    .flatMap(List::stream)
                    .filter(line -> line.parseMarker() == Marker.HOST && !revoked.contains(line.key()))
                    .map(line -> line.type() + " " + line.key())
                    .findFirst()
                    .orElseThrow(
                            () -> new UserError(host.location("hostkeyalias").orElse(alias)
                                    + ": no known_hosts file has a key for the HostKeyAlias " + alias
                                    + ". Connect once with ssh, or set host_key in the driver block"));
        }

        private static List<String> keys(Map<Path, List<Line>> files, Predicate<Line> predicate) {
            return files.values().stream()
                    .flatMap(List::stream)
                    .filter(predicate)
                    .map(Line::key)
                    .toList();
        }

        private static Optional<Path> firstFileMatching(Map<Path, List<Line>> files, Predicate<Line> predicate) {
            return files.entrySet().stream()
                    .filter(file -> file.getValue().stream().anyMatch(predicate))
                    .map(Map.Entry::getKey)
                    .findFirst();
        }

        private Map<Path, List<Line>> read(String name, int port) {
            Map<Path, List<Line>> files = new LinkedHashMap<>();
            for (Path file : host.allKnownHosts()) {
                try {
                    files.put(
                            file,
                            Files.isReadable(file) ? KnownHostsFile.read(file).linesFor(name, port) : List.of());
                } catch (IOException e) {
                    throw new UserError("Cannot read " + file + ": " + UserFiles.reason(e), e);
                }
            }
            return files;
        }
    }
}
