package io.skep.plans.backends.postgres;

import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.RemoteBackend;
import java.util.Set;

/** {@code postgres { url = "postgresql://db.example.org/skep" }}. */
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
    public Set<String> required() {
        return Set.of("url");
    }

    @Override
    public RemoteBackend depot(Asked asked) {
        PostgresSettings settings = new PostgresSettings(asked.word("url"), asked.word("schema", "skep"), asked.key());
        return new PostgresBackend(settings, asked.environment());
    }
}
