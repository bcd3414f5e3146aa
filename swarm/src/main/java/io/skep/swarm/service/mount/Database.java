package io.skep.swarm.service.mount;

import io.skep.swarm.service.spec.ServiceSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A database whose usual images read some variables only while the data directory is empty. Images have many names, and
 * applications often get the same variables, so a service is recognized by where it keeps its data.
 *
 * @param variables the first-start variables, each of which may also have a form that ends in {@code _FILE}
 * @param remedy how to change a password in the running database
 */
public record Database(String name, String directory, List<String> variables, String remedy) {
    public static final Database POSTGRES = new Database(
            "PostgreSQL",
            "/var/lib/postgresql",
            List.of("POSTGRES_PASSWORD", "POSTGRES_USER", "POSTGRES_DB"),
            "ALTER ROLE name PASSWORD '...' in psql");

    public static final List<Database> ALL = List.of(
            POSTGRES,
            new Database(
                    "MySQL or MariaDB",
                    "/var/lib/mysql",
                    List.of(
                            "MYSQL_ROOT_PASSWORD",
                            "MYSQL_PASSWORD",
                            "MYSQL_USER",
                            "MYSQL_DATABASE",
                            "MARIADB_ROOT_PASSWORD",
                            "MARIADB_PASSWORD",
                            "MARIADB_USER",
                            "MARIADB_DATABASE"),
                    "ALTER USER name IDENTIFIED BY '...' in its SQL client"),
            new Database(
                    "MongoDB",
                    "/data/db",
                    List.of("MONGO_INITDB_ROOT_PASSWORD", "MONGO_INITDB_ROOT_USERNAME", "MONGO_INITDB_DATABASE"),
                    "db.changeUserPassword(...) in mongosh"),
            new Database(
                    "RabbitMQ",
                    "/var/lib/rabbitmq",
                    List.of("RABBITMQ_DEFAULT_PASS", "RABBITMQ_DEFAULT_USER", "RABBITMQ_DEFAULT_VHOST"),
                    "rabbitmqctl change_password"),
            new Database(
                    "InfluxDB",
                    "/var/lib/influxdb2",
                    List.of(
                            "DOCKER_INFLUXDB_INIT_PASSWORD",
                            "DOCKER_INFLUXDB_INIT_USERNAME",
                            "DOCKER_INFLUXDB_INIT_BUCKET",
                            "DOCKER_INFLUXDB_INIT_ADMIN_TOKEN"),
                    "influx user password"),
            new Database(
                    "SQL Server",
                    "/var/opt/mssql",
                    List.of("MSSQL_SA_PASSWORD", "SA_PASSWORD"),
                    "ALTER LOGIN sa WITH PASSWORD = '...' in sqlcmd"),
            new Database(
                    "Neo4j", "/data", List.of("NEO4J_AUTH"), "ALTER USER name SET PASSWORD '...' in cypher-shell"));

    /** Returns the first-start variables, each in both of its forms. */
    public Stream<String> variablesWithFileForms() {
        return variables.stream().flatMap(variable -> Stream.of(variable, variable + "_FILE"));
    }

    /** Returns the named volumes and the paths on the host in which a service keeps this database's files. */
    public Set<String> dataSourcesOf(ServiceSpec service) {
        Set<String> sources = new HashSet<>();
        for (ServiceSpec.Mount mount : service.mounts()) {
            Optional<String> target = mount.target().known();
            if (!mount.readOnly().is(true) && target.isPresent() && holdsData(target.get(), service)) {
                mount.source().known().ifPresent(sources::add);
            }
        }
        return sources;
    }

    /** PostgreSQL's files may also be wherever {@code PGDATA} says. */
    private boolean holdsData(String target, ServiceSpec service) {
        String pgData = equals(POSTGRES) ? service.env().known().get("PGDATA") : null;
        return isWithin(target, directory) || (pgData != null && isWithin(pgData, target));
    }

    private static boolean isWithin(String path, String outer) {
        return (path + "/").startsWith(outer.replaceFirst("/*$", "/"));
    }
}
