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

    /** Where the usual images have the files without {@code PGDATA}: up to version 17, and from 18. */
    private static final Pattern DEFAULT_DIRECTORY = Pattern.compile("/var/lib/postgresql/(data|\\d+/docker)");

    /** Finds a {@code PGDATA} that names another directory of the same mount. */
    static Optional<HiddenFiles> byDirectory(DatabaseService before, DatabaseService after) {
        if (!after.sharesFiles(Database.POSTGRES, before)) {
            return Optional.empty();
        }
        Optional<String> former = directory(before);
        Optional<String> next = directory(after);
        boolean isSame = (former.isPresent() && next.isPresent())
                ? withinMount(before, former.get()).equals(withinMount(after, next.get()))
                : (former.isEmpty() || isImplied(before, former.get(), after))
                        && (next.isEmpty() || isImplied(after, next.get(), before));
        return isSame
                ? Optional.empty()
                : Optional.of(
                        new HiddenFiles(
                                "changes PGDATA to another directory of its volume",
                                "Restore PGDATA as it was. To change it, stop the database, move its files, and then accept this hazard."));
    }

    /** Returns whether a service's {@code PGDATA} names the files that another finds without that variable. */
    private static boolean isImplied(DatabaseService service, String directory, DatabaseService without) {
        String target = without.storageOf(Database.POSTGRES).orElseThrow().target();
        String path = target.replaceFirst("/+$", "") + withinMount(service, directory);
        return DEFAULT_DIRECTORY.matcher(path).matches() || (path.equals(target) && !path.startsWith("/var/lib/"));
    }

    private static Optional<String> directory(DatabaseService service) {
        return Optional.ofNullable(service.env().get("PGDATA")).map(path -> path.replaceFirst("/+$", ""));
    }

    private static String withinMount(DatabaseService service, String directory) {
        String target =
                service.storageOf(Database.POSTGRES).orElseThrow().target().replaceFirst("/+$", "");
        return directory.startsWith(target) ? directory.substring(target.length()) : directory;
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
