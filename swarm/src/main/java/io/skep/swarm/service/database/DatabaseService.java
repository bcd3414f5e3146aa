package io.skep.swarm.service.database;

import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What decides whether a service is a database, from its spec or from the swarm.
 *
 * @param image empty text if it is not known yet
 * @param mounts the named volumes and host paths to which it can write. A job has none, because it is no server.
 */
record DatabaseService(ImageName image, Map<String, String> env, List<Storage> mounts) {

    /** A writable mount, whose type is {@code volume} or {@code bind}. */
    record Storage(String type, String source, String target) {
        private boolean lasts() {
            return !source.isEmpty() && (type.equals("volume") || type.equals("bind"));
        }
    }

    static DatabaseService of(ServiceSpec spec) {
        return new DatabaseService(
                new ImageName(spec.image().known().orElse("")),
                spec.env().known(),
                spec.mounts().stream()
                        .filter(mount ->
                                !mount.readOnly().is(true) && !spec.mode().isJob())
                        .map(mount -> new Storage(
                                mount.type(),
                                mount.source().known().orElse(""),
                                mount.target().known().orElse("")))
                        .filter(Storage::lasts)
                        .toList());
    }

    static DatabaseService of(SwarmService service) {
        return new DatabaseService(
                new ImageName(service.image()),
                variables(service.template().env()),
                service.template()
                        .json()
                        .at("/ContainerSpec/Mounts")
                        .valueStream()
                        .filter(mount -> !mount.path("ReadOnly").asBoolean(false)
                                && !service.mode().isJob())
                        .map(mount -> new Storage(
                                mount.path("Type").asString("bind"),
                                mount.path("Source").asString(""),
                                mount.path("Target").asString("")))
                        .filter(Storage::lasts)
                        .toList());
    }

    /** Parses a list of {@code NAME=value}. */
    static Map<String, String> variables(List<String> assignments) {
        Map<String, String> variables = new HashMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            if (parts.length == 2) {
                variables.put(parts[0], parts[1]);
            }
        }
        return variables;
    }

    /** Returns the database whose files the service keeps in a mount. */
    Optional<Database> database() {
        return Stream.of(Database.values())
                .filter(database -> storageOf(database).isPresent())
                .filter(database -> !database.hasCommonDirectory()
                        || DatabaseProduct.inTag(database, image).isPresent()
                        || database.settings().stream().flatMap(List::stream).anyMatch(this::sets))
                .findFirst();
    }

    private boolean sets(String variable) {
        return env.containsKey(variable) || env.containsKey(variable + "_FILE");
    }

    /** Returns the mount with a database's files. PostgreSQL's may also be wherever {@code PGDATA} says. */
    Optional<Storage> storageOf(Database database) {
        String pgData = database == Database.POSTGRES ? env.get("PGDATA") : null;
        Stream<String> places = Stream.concat(
                Stream.ofNullable(pgData),
                database.directories().stream().flatMap(directory -> Stream.of(directory + "/data", directory)));
        return places.flatMap(place ->
                        storageAt(place)
                                .filter(mount -> place.equals(pgData) || isBelowAny(mount.target(), database))
                                .stream())
                .findFirst()
                .or(() -> mounts.stream()
                        .filter(mount -> database == Database.POSTGRES
                                && mount.target().matches("/var/lib/postgresql/\\d+(/docker|/main)?/?"))
                        .findFirst());
    }

    /** Returns the innermost mount around a directory, which has its files. */
    Optional<Storage> storageAt(String directory) {
        return mounts.stream()
                .filter(mount -> isWithin(directory, mount.target()))
                .max(Comparator.comparingInt(mount -> mount.target().length()));
    }

    private static boolean isBelowAny(String path, Database database) {
        return database.directories().stream().anyMatch(directory -> isWithin(path, directory));
    }

    /** Returns whether the service has a database's files in the same volume or host path as another. */
    boolean sharesFiles(Database database, DatabaseService other) {
        Optional<String> source = storageOf(database).map(Storage::source);
        return source.isPresent() && source.equals(other.storageOf(database).map(Storage::source));
    }

    /** Returns whether an earlier definition of this service had the same files. It may have had them in an anonymous volume. */
    boolean keepsFiles(Database database, DatabaseService before) {
        return sharesFiles(database, before)
                || storageOf(database)
                        .filter(storage -> storage.source().matches("\\p{XDigit}{64}"))
                        .filter(storage -> before.mounts.stream()
                                .noneMatch(mount -> mount.target().equals(storage.target())))
                        .isPresent();
    }

    /** Returns whether an update from another definition gives the files to another image, or the image other files. */
    boolean pairsAnew(Database database, DatabaseService before) {
        boolean keepsImage = image.equals(before.image) || image.equals(before.image.withoutDigest());
        return !keepsImage || !keepsFiles(database, before);
    }

    private static boolean isWithin(String path, String outer) {
        return (path + "/").startsWith(outer.replaceFirst("/*$", "/"));
    }
}
