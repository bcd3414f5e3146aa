package io.skep.cli.acceptance.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.Await;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Inserts numbered rows into PostgreSQL at whichever address answers, and remembers those that were acknowledged. */
final class RowWriter {

    private final List<String> addresses;
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Thread thread = Thread.ofVirtual().unstarted(this::write);
    private volatile boolean stopped;
    private volatile String lastError = "";

    RowWriter(List<String> addresses) {
        this.addresses = addresses;
        thread.start();
    }

    private static Connection connect(String address) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://" + address
                + "/postgres?user=nobody&sslmode=disable&connectTimeout=1&socketTimeout=20");
    }

    private void write() {
        long next = 1;
        for (int turn = 0; !stopped; turn++) {
            try (Connection connection = connect(addresses.get(turn % addresses.size()));
                    Statement statement = connection.createStatement()) {
                statement.execute("create table if not exists rows (id bigint primary key, filler text)");
                while (!stopped) {
                    long id = next++;
                    statement.execute("insert into rows values (" + id + ", repeat('x', 1000))");
                    acknowledged.add(id);
                    pause();
                }
            } catch (SQLException e) {
                lastError = e.toString();
                pause();
            }
        }
    }

    private static void pause() {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }

    /** Waits until more rows were acknowledged, and returns all of them. */
    Set<Long> awaitWrites() throws Exception {
        int before = acknowledged.size();
        Await.that("the database takes writes")
                .untilAsserted(() -> assertThat(acknowledged.size())
                        .as("rows; the last error was %s", lastError)
                        .isGreaterThanOrEqualTo(before + 3));
        return Set.copyOf(acknowledged);
    }

    static Set<Long> rowsAt(String address) throws SQLException {
        Set<Long> rows = new HashSet<>();
        try (Connection connection = connect(address);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("select id from rows")) {
            while (result.next()) {
                rows.add(result.getLong(1));
            }
        }
        return rows;
    }

    void stop() throws InterruptedException {
        stopped = true;
        thread.join();
    }
}
