package io.skep.drivers.generic;

import io.skep.drivers.generic.sshconfig.SshHostConfig;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.KnownHostsFile.Line;
import io.skep.plans.remote.KnownHostsFile.Mark;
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

    private static final int WITHOUT_PORT = 22;

    /** The first file that lists the host. If another file revokes the key, that one is returned, so that the revocation holds. */
    Optional<Path> file() {
        Map<Path, List<Line>> files = read(host.hostName(), host.port());
        List<String> listed = keys(files, line -> line.mark() != Mark.REVOKED);
        return first(files, line -> line.mark() == Mark.REVOKED && listed.contains(line.key()))
                .or(() -> first(files, line -> line.mark() != Mark.REVOKED));
    }

    /** The key that is listed under the host's {@code HostKeyAlias}, as a line for {@code host_key}. */
    String keyOf(String alias) {
        Map<Path, List<Line>> files = read(alias, WITHOUT_PORT);
        List<String> revoked = keys(files, line -> line.mark() == Mark.REVOKED);
        return files.values().stream()
                .flatMap(List::stream)
                .filter(line -> line.mark() == Mark.HOST && !revoked.contains(line.key()))
                .map(line -> line.type() + " " + line.key())
                .findFirst()
                .orElseThrow(() -> new UserError(host.place("hostkeyalias").orElse(alias)
                        + ": no known_hosts file has a key for the HostKeyAlias " + alias
                        + "; connect once with ssh, or set host_key in the driver block"));
    }

    private static List<String> keys(Map<Path, List<Line>> files, Predicate<Line> wanted) {
        return files.values().stream()
                .flatMap(List::stream)
                .filter(wanted)
                .map(Line::key)
                .toList();
    }

    private static Optional<Path> first(Map<Path, List<Line>> files, Predicate<Line> wanted) {
        return files.entrySet().stream()
                .filter(file -> file.getValue().stream().anyMatch(wanted))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Map<Path, List<Line>> read(String name, int port) {
        Map<Path, List<Line>> files = new LinkedHashMap<>();
        for (Path file : host.allKnownHosts()) {
            try {
                files.put(
                        file, Files.isReadable(file) ? KnownHostsFile.read(file).of(name, port) : List.of());
            } catch (IOException unreadable) {
                throw new UserError("Cannot read " + file + ": " + unreadable.getMessage(), unreadable);
            }
        }
        return files;
    }
}
