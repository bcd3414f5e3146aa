package io.skep.swarm.service.database;

import io.skep.swarm.image.ImageName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A program whose files have a version, and how its images tell theirs. */
enum DatabaseProduct {
    POSTGRES("PostgreSQL", Database.POSTGRES, "PG_MAJOR", "postgres|postgresql|postgis"),
    MARIADB("MariaDB", Database.MYSQL, "MARIADB_VERSION", "mariadb"),
    MYSQL("MySQL", Database.MYSQL, "MYSQL_VERSION", "mysql|mysql-server|percona-server"),
    MONGODB("MongoDB", Database.MONGODB, "MONGO_VERSION", "mongo|mongodb|mongodb-community-server"),
    RABBITMQ("RabbitMQ", Database.RABBITMQ, "RABBITMQ_VERSION", "rabbitmq"),
    INFLUXDB("InfluxDB", Database.INFLUXDB, "INFLUXDB_VERSION", "influxdb"),
    SQL_SERVER("SQL Server", Database.SQL_SERVER, "", "mssql/server"),
    ELASTICSEARCH("Elasticsearch", Database.ELASTICSEARCH, "", "elasticsearch"),
    OPENSEARCH("OpenSearch", Database.ELASTICSEARCH, "", "opensearch"),
    NEO4J("Neo4j", Database.NEO4J, "", "neo4j"),
    REDIS("Redis", Database.REDIS, "REDIS_VERSION", "redis");

    /** The version of PostgreSQL in a tag such as {@code 0.8.0-pg17}. */
    private static final Pattern EXTENSION_TAG = Pattern.compile("(?:.*-)?pg(\\d+).*");

    /** These tags have passed 18, and never go back. */
    private static final Set<String> NEWEST_POSTGRES = Set.of("postgres:latest", "postgres:alpine");

    private final String title;
    private final Database database;
    private final String variable;
    private final String repositories;

    DatabaseProduct(String title, Database database, String variable, String repositories) {
        this.title = title;
        this.database = database;
        this.variable = variable;
        this.repositories = "(.*/)?(" + repositories + ")";
    }

    String title() {
        return title;
    }

    Database database() {
        return database;
    }

    /** Returns the version that an image's own variables state. Images that are built on it inherit them. */
    static Optional<DatabaseVersion> inImage(Database database, Map<String, String> variables) {
        return of(database)
                .flatMap(product -> Stream.ofNullable(variables.get(product.variable))
                        // A Debian package's version may start with an epoch.
                        .flatMap(text -> DatabaseVersion.parse(product, text.replaceFirst("^\\d+:", "")).stream()))
                .findFirst();
    }

    /** Returns the version that a tag names, for an image that no engine can describe. */
    static Optional<DatabaseVersion> inTag(Database database, ImageName image) {
        Matcher extension = EXTENSION_TAG.matcher(image.tag());
        if (database == Database.POSTGRES && extension.matches()) {
            return DatabaseVersion.parse(POSTGRES, extension.group(1));
        }
        return of(database)
                .filter(product -> image.repository().matches(product.repositories))
                .flatMap(product -> DatabaseVersion.parse(product, image.tag()).stream())
                // A smaller number counts the releases of a custom image.
                .filter(version -> version.product() != POSTGRES || version.major() >= 9)
                .findFirst();
    }

    /** Returns whether a tag names Docker Hub's newest PostgreSQL, which is newer than all of these versions. */
    static boolean isNewerPostgres(ImageName image, List<DatabaseVersion> versions) {
        String repository = image.repository().replaceFirst("^((index\\.)?docker\\.io/)?(library/)?", "");
        return NEWEST_POSTGRES.contains(repository + ":" + image.tag())
                && versions.stream().allMatch(version -> version.product() == POSTGRES && version.major() < 18);
    }

    private static Stream<DatabaseProduct> of(Database database) {
        return Stream.of(values()).filter(product -> product.database == database);
    }
}
