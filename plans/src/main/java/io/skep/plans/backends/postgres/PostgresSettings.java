package io.skep.plans.backends.postgres;

import io.skep.plans.failure.UserError;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The validated location of a state in PostgreSQL.
 *
 * @param url a URL such as {@code postgresql://host:5432/database?sslmode=verify-full}, without a user or password
 * @param schema the schema, which is created if it does not exist
 * @param state the key that distinguishes this state from others in the schema
 */
public record PostgresSettings(String url, String schema, String state) {
    private static final Pattern SCHEMA_NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}");

    public PostgresSettings {
        if (url.contains("@") || url.contains("password=")) {
            throw new UserError(
                    "The URL of the state database must not contain a user or password, because it is stored in a file."
                            + " Set PGUSER and PGPASSWORD, or use ~/.pgpass.");
        }
        url = url.replaceFirst("^(jdbc:)?postgres(ql)?:", "jdbc:postgresql:");
        if (!url.startsWith("jdbc:postgresql://")) {
            throw new UserError("The URL of the state database must have the form postgresql://host:5432/database.");
        }
        if (!SCHEMA_NAME.matcher(schema).matches()) {
            throw new UserError("\"" + schema
                    + "\" is not a valid schema name. Use only lowercase letters, digits and underscores.");
        }
    }

    /** Returns the location for messages, without the {@code jdbc:} prefix. */
    String location() {
        return url.substring("jdbc:".length()) + " (" + state + ")";
    }

    /** Returns the JDBC connection properties. Without a password, the driver reads {@code ~/.pgpass}. */
    static Properties connectionProperties(Map<String, String> environment) {
        Properties properties = new Properties();
        String user = environment.get("PGUSER");
        String password = environment.get("PGPASSWORD");
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
        properties.setProperty("connectTimeout", "10");
        properties.setProperty("socketTimeout", "60");
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("ApplicationName", "skep");
        return properties;
    }
}
