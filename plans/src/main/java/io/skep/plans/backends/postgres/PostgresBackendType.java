package io.skep.plans.backends.postgres;

import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.RemoteBackend;
import java.util.Set;

/** The backend type for a block such as {@code postgres { url = "postgresql://db.example.org/skep" }}. */
public final class PostgresBackendType implements BackendType {
    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public Set<String> attributes() {
        return Set.of("url", "schema", "key");
    }

    @Override
    public Set<String> requiredAttributes() {
        return Set.of("url");
    }

    @Override
    public RemoteBackend createBackend(BackendContext context) {
        PostgresSettings settings =
                new PostgresSettings(context.attribute("url"), context.attribute("schema", "skep"), context.key());
        return new PostgresBackend(settings, context.environment());
    }
}
