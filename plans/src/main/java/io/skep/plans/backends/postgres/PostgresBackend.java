package io.skep.plans.backends.postgres;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.core.store.Backend;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A backend that stores objects as rows of one PostgreSQL table. Each object is added by an {@code INSERT} in its own
 * transaction, and the primary key rejects a duplicate name. A process lock is an advisory lock on a dedicated session,
 * which the server releases when that session ends for any reason.
 */
public final class PostgresBackend implements RemoteBackend {
    private final PostgresSettings settings;
    private final Map<String, String> environment;
    private final PostgresSession session;
    private final String table;

    /** Creates a backend that authenticates with {@code PGUSER} and {@code PGPASSWORD} from the environment. */
    public PostgresBackend(PostgresSettings settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = Map.copyOf(environment);
        this.session = newSession();
        this.table = settings.schema() + ".kept";
    }

    @Override
    public String location() {
        return settings.location();
    }

    @Override
    public boolean create(String name, byte[] content) throws IOException {
        return executeUpdate(
                        "INSERT INTO " + table + " (state, name, content) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                        name,
                        content)
                == 1;
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        return Optional.ofNullable(
                queryObjects("SELECT name, content FROM " + table + " WHERE state = ? AND name = ?", name)
                        .get(name));
    }

    @Override
    public SortedMap<String, byte[]> readAll(String prefix) throws IOException {
        return queryObjects(
                "SELECT name, content FROM " + table + " WHERE state = ? AND starts_with(name, ?) ORDER BY name",
                prefix);
    }

    @Override
    public SortedSet<String> list(String prefix) throws IOException {
        return session.execute("LIST " + prefix + "*", connection -> {
            String sql = "SELECT name FROM " + table + " WHERE state = ? AND starts_with(name, ?)";
            try (PreparedStatement statement = prepare(connection, sql, prefix);
                    ResultSet rows = statement.executeQuery()) {
                SortedSet<String> names = new TreeSet<>();
                while (rows.next()) {
                    names.add(rows.getString(1));
                }
                return names;
            }
        });
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        executeUpdate(
                "INSERT INTO " + table + " AS old (state, name, content) VALUES (?, ?, ?) ON CONFLICT (state, name) DO"
                        + " UPDATE SET content = EXCLUDED.content, since = now()",
                name,
                content);
    }

    @Override
    public void remove(Collection<String> names) throws IOException {
        session.execute("DELETE " + String.join(" ", names), connection -> {
            try (PreparedStatement statement =
                    connection.prepareStatement("DELETE FROM " + table + " WHERE state = ? AND name = ANY (?)")) {
                statement.setString(1, settings.state());
                statement.setArray(2, connection.createArrayOf("text", names.toArray()));
                return statement.executeUpdate();
            }
        });
    }

    @Override
    public Optional<Backend.ProcessLock> tryProcessLock(String name) throws IOException {
        PostgresSession lockSession = newSession();
        boolean locked = lockSession.execute("LOCK " + name, connection -> {
            String sql = "SELECT pg_try_advisory_lock(hashtextextended(?, 0))";
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.setString(1, settings.schema() + "/" + settings.state() + "/" + name);
                try (ResultSet rows = statement.executeQuery()) {
                    return rows.next() && rows.getBoolean(1);
                }
            }
        });
        if (!locked) {
            lockSession.close();
            return Optional.empty();
        }
        return Optional.of(() -> unlock(lockSession));
    }

    /**
     * Unlocks explicitly so that the next process can lock at once. The server notices a closed connection only after a
     * delay.
     */
    private static void unlock(PostgresSession lockSession) {
        try {
            lockSession.execute("UNLOCK", connection -> {
                try (Statement statement = connection.createStatement()) {
                    return statement.execute("SELECT pg_advisory_unlock_all()");
                }
            });
        } catch (IOException connectionLost) {
            // The lock is released when the connection ends.
        } finally {
            lockSession.close();
        }
    }

    private PostgresSession newSession() {
        return new PostgresSession(settings, PostgresSettings.connectionProperties(environment));
    }

    private int executeUpdate(String sql, String name, byte[] content) throws IOException {
        return session.execute("INSERT " + name, connection -> {
            try (PreparedStatement statement = prepare(connection, sql, name)) {
                statement.setBytes(3, content);
                return statement.executeUpdate();
            }
        });
    }

    private SortedMap<String, byte[]> queryObjects(String sql, String name) throws IOException {
        return session.execute("SELECT " + name, connection -> {
            try (PreparedStatement statement = prepare(connection, sql, name);
                    ResultSet rows = statement.executeQuery()) {
                SortedMap<String, byte[]> objects = new TreeMap<>();
                while (rows.next()) {
                    objects.put(rows.getString(1), rows.getBytes(2));
                }
                return objects;
            }
        });
    }

    private PreparedStatement prepare(Connection connection, String sql, String name) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        statement.setString(1, settings.state());
        statement.setString(2, name);
        return statement;
    }
}
