package io.skep.swarm.image;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code VOLUME} paths of widely used images on Docker Hub, for when no engine can be asked. */
public final class KnownImageVolumes {
    /** Where the images that can be {@link #isUndecided} keep their data, in one release or another. */
    public static final Set<String> UNDECIDED_PATHS = Set.of(
            "/data",
            "/opt/couchdb/data",
            "/opt/nouveau/data",
            "/var/lib/gitea",
            "/var/lib/postgresql",
            "/var/lib/postgresql/data");

    /** The major version in a tag such as {@code 17-alpine}, {@code 18beta1} or {@code 7.4}. */
    private static final Pattern VERSION = Pattern.compile("(\\d{1,3})(?:\\D.*)?");

    /** The version of PostgreSQL in a tag such as {@code 0.8.0-pg17}. */
    private static final Pattern PG_VERSION = Pattern.compile(".*pg(\\d{1,3})(?:\\D.*)?");

    /** The images whose paths are the same for all tags. */
    private static final Map<String, List<String>> IMAGES_BY_PATH = Map.ofEntries(
            Map.entry("/alertmanager", List.of("prom/alertmanager")),
            Map.entry("/data", List.of("minio/minio", "vaultwarden/server")),
            Map.entry("/data/configdb", List.of("mongo")),
            Map.entry("/data/db", List.of("mongo")),
            Map.entry("/prometheus", List.of("prom/prometheus")),
            Map.entry("/usr/src/redmine/files", List.of("redmine")),
            Map.entry("/var/lib/cassandra", List.of("cassandra")),
            Map.entry("/var/lib/ghost/content", List.of("ghost")),
            Map.entry("/var/lib/mysql", List.of("mysql", "mariadb")),
            Map.entry("/var/lib/rabbitmq", List.of("rabbitmq")),
            Map.entry("/var/lib/registry", List.of("registry")),
            Map.entry("/var/www/html", List.of("wordpress", "nextcloud", "joomla", "matomo")));

    private KnownImageVolumes() {}

    /** Returns an image's paths, or none if the image is not known or {@link #isUndecided}. */
    public static List<String> of(ImageName image) {
        return lookUp(image).orElse(List.of());
    }

    /** Returns whether the paths differ between the releases of a known image, and the reference does not tell which it is. */
    public static boolean isUndecided(ImageName image) {
        return lookUp(image).isEmpty();
    }

    private static Optional<List<String>> lookUp(ImageName image) {
        String repository = image.repository().replaceFirst("^((index\\.)?docker\\.io/)?(library/)?", "");
        // Beside a digest, "latest" may be any release.
        Optional<String> tag = Optional.of(image.tag()).filter(name -> !(image.hasDigest() && name.equals("latest")));
        return switch (repository) {
            // These two tags have passed 18, and never go back. Others, such as "bullseye", have stayed behind.
            case "postgres" ->
                !image.hasDigest() && Set.of("latest", "alpine").contains(image.tag())
                        ? Optional.of(ofPostgres(18))
                        : major(VERSION, image).map(KnownImageVolumes::ofPostgres);
            case "postgis/postgis" -> major(VERSION, image).map(KnownImageVolumes::ofPostgres);
            case "pgvector/pgvector" -> major(PG_VERSION, image).map(KnownImageVolumes::ofPostgres);
            // Redis dropped its VOLUME within version 8, and Valkey within all of its versions.
            case "redis" -> major(VERSION, image).filter(major -> major < 8).map(_ -> List.of("/data"));
            case "valkey/valkey" -> Optional.empty();
            case "couchdb" ->
                tag.map(name -> List.of(name.contains("nouveau") ? "/opt/nouveau/data" : "/opt/couchdb/data"));
            case "gitea/gitea" -> tag.filter(name -> !name.contains("rootless")).map(_ -> List.of("/data"));
            default ->
                Optional.of(IMAGES_BY_PATH.entrySet().stream()
                        .filter(path -> path.getValue().contains(repository))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList());
        };
    }

    private static Optional<Integer> major(Pattern version, ImageName image) {
        Matcher tag = version.matcher(image.tag());
        return tag.matches() ? Optional.of(Integer.parseInt(tag.group(1))) : Optional.empty();
    }

    private static List<String> ofPostgres(int major) {
        return List.of(major < 18 ? "/var/lib/postgresql/data" : "/var/lib/postgresql");
    }
}
