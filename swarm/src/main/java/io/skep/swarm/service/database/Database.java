package io.skep.swarm.service.database;

import java.util.List;
import java.util.stream.Stream;

/**
 * A database whose usual images read some variables only while the data directory is empty. Images have many names, and
 * applications often get the same variables, so a service is recognized by where it keeps its data.
 */
enum Database {
    POSTGRES(
            "PostgreSQL",
            "/var/lib/postgresql /bitnami/postgresql /home/postgres/pgdata",
            "ALTER ROLE name PASSWORD '...' in psql",
            "POSTGRES_PASSWORD POSTGRESQL_PASSWORD",
            "POSTGRES_USER POSTGRESQL_USERNAME",
            "POSTGRES_DB POSTGRESQL_DATABASE"),
    MYSQL(
            "MySQL or MariaDB",
            "/var/lib/mysql /bitnami/mysql /bitnami/mariadb",
            "ALTER USER name IDENTIFIED BY '...' in its SQL client",
            "MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD",
            "MARIADB_PASSWORD MYSQL_PASSWORD",
            "MARIADB_USER MYSQL_USER",
            "MARIADB_DATABASE MYSQL_DATABASE"),
    MONGODB(
            "MongoDB",
            "/data/db /bitnami/mongodb",
            "db.changeUserPassword(...) in mongosh",
            "MONGO_INITDB_ROOT_PASSWORD MONGODB_ROOT_PASSWORD",
            "MONGO_INITDB_ROOT_USERNAME MONGODB_ROOT_USER"),
    RABBITMQ(
            "RabbitMQ",
            "/var/lib/rabbitmq",
            "rabbitmqctl change_password",
            "RABBITMQ_DEFAULT_PASS",
            "RABBITMQ_DEFAULT_USER",
            "RABBITMQ_DEFAULT_VHOST"),
    INFLUXDB(
            "InfluxDB",
            "/var/lib/influxdb2",
            "influx user password",
            "DOCKER_INFLUXDB_INIT_PASSWORD",
            "DOCKER_INFLUXDB_INIT_USERNAME",
            "DOCKER_INFLUXDB_INIT_BUCKET",
            "DOCKER_INFLUXDB_INIT_ADMIN_TOKEN"),
    SQL_SERVER(
            "SQL Server",
            "/var/opt/mssql",
            "ALTER LOGIN sa WITH PASSWORD = '...' in sqlcmd",
            "MSSQL_SA_PASSWORD SA_PASSWORD"),
    ELASTICSEARCH(
            "Elasticsearch or OpenSearch",
            "/usr/share/elasticsearch/data /usr/share/opensearch/data",
            "its security API",
            "OPENSEARCH_INITIAL_ADMIN_PASSWORD"),
    NEO4J("Neo4j", "/data", "ALTER USER name SET PASSWORD '...' in cypher-shell", "NEO4J_AUTH"),
    REDIS("Redis", "/data", "ACL SETUSER in redis-cli");

    private final String title;
    private final String directories;
    private final String remedy;
    private final String settings;

    /** The directories, and the synonyms of each setting, are separated by spaces. */
    Database(String title, String directories, String remedy, String... settings) {
        this.title = title;
        this.directories = directories;
        this.remedy = remedy;
        this.settings = String.join(",", settings);
    }

    String title() {
        return title;
    }

    List<String> directories() {
        return List.of(directories.split(" "));
    }

    /** Returns whether many other programs keep their files in the same directory, so that a mount there says nothing. */
    boolean hasCommonDirectory() {
        return directories.equals("/data");
    }

    /** Returns how to change a password in the running database. */
    String remedy() {
        return remedy;
    }

    /** Returns the variables of each first-start setting. Each may also have a form that ends in {@code _FILE}. */
    List<List<String>> settings() {
        return Stream.of(settings.split(","))
                .filter(setting -> !setting.isEmpty())
                .map(setting -> List.of(setting.split(" ")))
                .toList();
    }
}
