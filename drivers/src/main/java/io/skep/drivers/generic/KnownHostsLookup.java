package io.skep.drivers.generic;

import io.skep.drivers.generic.sshconfig.SshHostConfig;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.KnownHostsFile.Line;
import io.skep.plans.remote.KnownHostsFile.Marker;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds a host's key among the several known_hosts files that ssh consults. */
record KnownHostsLookup(SshHostConfig host) {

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
                .orElseThrow(() -> new UserError(host.location("hostkeyalias").orElse(alias)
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
                        file, Files.isReadable(file) ? KnownHostsFile.read(file).linesFor(name, port) : List.of());
            } catch (IOException e) {
                throw new UserError("Cannot read " + file + ": " + UserFiles.reason(e), e);
            }
        }
        return files;
    }
}
