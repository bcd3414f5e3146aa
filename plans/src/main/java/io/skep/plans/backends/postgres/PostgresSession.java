package io.skep.plans.backends.postgres;

import io.skep.plans.failure.UserError;
import io.skep.plans.log.DebugLog;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;
import org.postgresql.Driver;

/** One database connection, opened on first use and reopened after a failure. Concurrent calls are serialized. */
final class PostgresSession {
    private static final String UNDEFINED_TABLE = "42P01";
    private static final String INVALID_SCHEMA_NAME = "3F000";

    private final PostgresSettings settings;
    private final Properties properties;
    private final ReentrantLock lock = new ReentrantLock();
    private Optional<Connection> connection = Optional.empty();

    PostgresSession(PostgresSettings settings, Properties properties) {
        this.settings = settings;
        this.properties = properties;
    }

    @FunctionalInterface
    interface SqlAction<T> {
        T execute(Connection connection) throws SQLException;
    }

    /**
     * Runs the action and returns its result, creating the schema and the table if they are missing. A failure closes
     * the connection.
     *
     * @param description the statement's verb and object, for the debug log
     */
    <T> T execute(String description, SqlAction<T> action) throws IOException {
        try (DebugLog.Call call =
                DebugLog.start("sql", settings.url().replaceFirst(".*?//([^/?]*).*", "$1"), description)) {
            T result = run(action);
            call.ended("ok");
            return result;
        }
    }

    private <T> T run(SqlAction<T> action) throws IOException {
        lock.lock();
        try {
            Connection openConnection = connect();
            try {
                return action.execute(openConnection);
            } catch (SQLException queryFailure) {
                if (!UNDEFINED_TABLE.equals(queryFailure.getSQLState())
                        && !INVALID_SCHEMA_NAME.equals(queryFailure.getSQLState())) {
                    throw queryFailure;
                }
                createTable(openConnection);
                return action.execute(openConnection);
            }
        } catch (SQLException e) {
            close();
            throw translate(e);
        } finally {
            lock.unlock();
        }
    }

    /** Closes the connection if it is open. */
    void close() {
        lock.lock();
        try {
            if (connection.isPresent()) {
                connection.get().close();
            }
        } catch (SQLException alreadyLost) {
            connection.ifPresent(PostgresSession::abort);
        } finally {
            connection = Optional.empty();
            lock.unlock();
        }
    }

    private static void abort(Connection brokenConnection) {
        try {
            brokenConnection.abort(Runnable::run);
        } catch (SQLException e) {
            throw new IllegalStateException("the JDBC driver cannot abort the connection", e);
        }
    }

    private Connection connect() throws SQLException {
        if (connection.isEmpty()) {
            Connection newConnection = new Driver().connect(settings.url(), properties);
            if (newConnection == null) {
                throw new UserError("The URL of the state database is invalid: " + settings.location());
            }
            connection = Optional.of(newConnection);
            try (Statement statement = newConnection.createStatement()) {
                // An acknowledged write must survive a server crash, regardless of the server's default.
                statement.execute("SET synchronous_commit = on");
            }
        }
        return connection.get();
    }

    private void createTable(Connection openConnection) throws SQLException {
        try (Statement statement = openConnection.createStatement()) {
            // Even with IF NOT EXISTS, CREATE SCHEMA needs the CREATE privilege on the database.
            if (!schemaExists(openConnection)) {
                statement.execute("CREATE SCHEMA IF NOT EXISTS " + settings.schema());
            }
            statement.execute(
                    "CREATE TABLE IF NOT EXISTS " + settings.schema() + ".kept (state text NOT NULL, name text"
                            + " COLLATE \"C\" NOT NULL, content bytea NOT NULL, since timestamptz NOT NULL DEFAULT now(),"
                            + " PRIMARY KEY (state, name))");
        }
    }

    private boolean schemaExists(Connection openConnection) throws SQLException {
        try (PreparedStatement statement =
                openConnection.prepareStatement("SELECT 1 FROM pg_catalog.pg_namespace WHERE nspname = ?")) {
            statement.setString(1, settings.schema());
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next();
            }
        }
    }

    /**
     * Converts a failure to a retryable exception.
     *
     * @throws UserError for the SQLSTATE classes that a retry cannot fix: syntax error or missing privilege (42),
     *     failed authentication (28), unknown database (3D) and unsupported feature (0A)
     */
    private IOException translate(SQLException e) {
        String sqlState = Optional.ofNullable(e.getSQLState()).orElse("");
        if (sqlState.startsWith("42")
                || sqlState.startsWith("28")
                || sqlState.startsWith("3D")
                || sqlState.startsWith("0A")) {
            throw new UserError(
                    "The state database " + settings.location() + " rejected the request: " + firstLineOf(e)
                            + ". Check PGUSER, PGPASSWORD and the user's privileges: skep needs USAGE and CREATE on the schema "
                            + settings.schema() + ", or CREATE on the database if that schema does not exist.",
                    e);
        }
        return new IOException(firstLineOf(e), e);
    }

    private static String firstLineOf(SQLException e) {
        return Optional.ofNullable(e.getMessage())
                .orElse("?")
                .lines()
                .findFirst()
                .orElse("?");
    }
}
