package io.skep.swarm.service.rules;

import java.util.List;

/**
 * A database whose usual images read some variables only while the data directory is empty. Images have many names, and
 * applications often get the same variables, so a service is recognized by where it keeps its data.
 *
 * @param variables the first-start variables, each of which may also have a form that ends in {@code _FILE}
 * @param remedy how to change a password in the running database
 */
record Database(String name, String directory, List<String> variables, String remedy) {
    static final Database POSTGRES = new Database(
            "PostgreSQL",
            "/var/lib/postgresql",
            List.of("POSTGRES_PASSWORD", "POSTGRES_USER", "POSTGRES_DB"),
            "ALTER ROLE name PASSWORD '...' in psql");

    static final List<Database> ALL = List.of(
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
}
