package io.skep.swarm.service.database;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An edit after which a database ignores its files and starts empty, although it keeps their mount.
 *
 * @param edit what the plan does, as the predicate of a sentence
 */
record HiddenFiles(String edit, String remedy) {
    private static final Pattern APPEND_ONLY = Pattern.compile("--appendonly\\s+[\"']?yes", Pattern.CASE_INSENSITIVE);

    /** Where the official images have the files without {@code PGDATA}: up to version 17, and from 18. */
    private static final Pattern DEFAULT_DIRECTORY = Pattern.compile("/var/lib/postgresql/(data|\\d+/docker)");

    /** Returns whether {@code PGDATA} may now name other files of the same volume, which {@link #byDirectory} decides. */
    static boolean editsDirectory(DatabaseService before, DatabaseService after) {
        return after.sharesFiles(Database.POSTGRES, before)
                && !pathInMount(before).equals(pathInMount(after));
    }

    /** Finds a {@code PGDATA} that names another directory than that of the files, which {@code before} has. */
    static Optional<HiddenFiles> byDirectory(DatabaseService before, DatabaseService after, DatabaseFiles files) {
        Optional<String> former = pathInMount(before);
        Optional<String> next = pathInMount(after);
        boolean addsTheDefault = former.isEmpty()
                && next.filter(path -> isDefault(before, path, files)).isPresent();
        boolean removesTheDefault = next.isEmpty()
                && former.filter(path -> isDefault(after, path, files)).isPresent();
        return addsTheDefault || removesTheDefault || !files.initialized()
                ? Optional.empty()
                : Optional.of(
                        new HiddenFiles(
                                "changes PGDATA to another directory of its volume",
                                "Restore PGDATA as it was. To change it, stop the database, move its files, and then accept this hazard."));
    }

    /** Returns whether a service that sets no {@code PGDATA} has its files at a path within its mount. */
    private static boolean isDefault(DatabaseService service, String pathInMount, DatabaseFiles files) {
        String directory = mountTarget(service) + pathInMount;
        // Another image, such as Bitnami's, is taken to use the top of its mount.
        if (!directory.startsWith("/var/lib/")) {
            return pathInMount.isEmpty();
        }
        if (files.versions().isEmpty()) {
            return DEFAULT_DIRECTORY.matcher(directory).matches();
        }
        return files.versions().stream()
                .map(version -> "/var/lib/postgresql/" + (version.major() < 18 ? "data" : version.major() + "/docker"))
                .anyMatch(directory::equals);
    }

    /** Returns {@code PGDATA} relative to the mount that has the files, or empty if it is not set. */
    private static Optional<String> pathInMount(DatabaseService service) {
        String target = mountTarget(service);
        return Optional.ofNullable(service.env().get("PGDATA"))
                .map(path -> path.replaceFirst("/+$", ""))
                .map(path -> (path + "/").startsWith(target + "/") ? path.substring(target.length()) : path);
    }

    private static String mountTarget(DatabaseService service) {
        return service.storageOf(Database.POSTGRES).orElseThrow().target().replaceFirst("/+$", "");
    }

    /** With an append-only file, Redis does not load its snapshot, even if that file does not exist yet. */
    static Optional<HiddenFiles> byAppendOnlyFile(String service, Entries before, Entries after) {
        return isAppendOnly(after) && !isAppendOnly(before)
                ? Optional.of(
                        new HiddenFiles(
                                "turns on the append-only file, and Redis then ignores its snapshot",
                                "First run `skep exec -service=" + service
                                        + " -- redis-cli CONFIG SET appendonly yes`, wait until Redis has written the file, and then accept this hazard."))
                : Optional.empty();
    }

    private static boolean isAppendOnly(Entries spec) {
        String line = Stream.of("command", "args")
                .flatMap(field -> Values.itemsOf(spec, field).stream())
                .map(word -> Values.revealed(word) instanceof Value.Text(String text) ? text : "")
                .collect(Collectors.joining(" "));
        return APPEND_ONLY.matcher(line).find();
    }

    Diagnostic hazard(Address service, String description) {
        return VolumeWarnings.DATA_NOT_MOUNTED
                .about(service, description + " " + edit + ". The database would start empty.")
                .withHint(remedy);
    }
}
