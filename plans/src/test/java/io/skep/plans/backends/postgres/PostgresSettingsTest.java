package io.skep.plans.backends.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.NoServices;
import io.skep.plans.failure.UserError;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PostgresSettingsTest {

    @Test
    void accepts_all_common_url_schemes() {
        for (String scheme : new String[] {"postgres", "postgresql", "jdbc:postgresql"}) {
            PostgresSettings settings = new PostgresSettings(scheme + "://db:5432/skep", "skep", "shop");
            assertThat(settings.url()).isEqualTo("jdbc:postgresql://db:5432/skep");
            assertThat(settings.location()).isEqualTo("postgresql://db:5432/skep (shop)");
        }
    }

    @Test
    void workspaces_with_one_key_do_not_share_a_state() {
        assertThat(location("default", Map.of("key", "hive"))).endsWith("(hive)");
        assertThat(location("staging", Map.of("key", "hive"))).endsWith("(hive-staging)");
        assertThat(location("default", Map.of())).endsWith("(shop)");
        assertThat(location("staging", Map.of())).endsWith("(shop-staging)");
    }

    private static String location(String workspace, Map<String, String> key) {
        TreeMap<String, String> attributes = new TreeMap<>(key);
        attributes.put("url", "postgresql://db/skep");
        String topology = workspace.equals("default") ? "shop" : "shop-" + workspace;
        return new PostgresBackendType()
                .createBackend(new BackendType.BackendContext(
                        attributes, topology, workspace, Map.of(), new NoServices(), new EagerPace(), _ -> {}))
                .location();
    }

    @Test
    void rejects_a_url_with_a_password_without_printing_it() {
        for (String url : new String[] {"postgres://bee:CANARY@db/skep", "postgres://db/skep?password=CANARY"}) {
            assertThatThrownBy(() -> new PostgresSettings(url, "skep", "shop"))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("PGPASSWORD")
                    .hasMessageNotContaining("CANARY");
        }
    }

    @Test
    void rejects_an_invalid_schema_name_or_url_scheme() {
        for (String schema : new String[] {"", "a b", "x; DROP TABLE kept", "\"quoted\""}) {
            assertThatThrownBy(() -> new PostgresSettings("postgres://db/skep", schema, "shop"))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("not a valid schema name");
        }
        assertThatThrownBy(() -> new PostgresSettings("mysql://db/skep", "skep", "shop"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("postgresql://host");
    }

    @Test
    void reads_credentials_from_the_environment() {
        assertThat(PostgresSettings.connectionProperties(Map.of("PGUSER", "bee", "PGPASSWORD", "secret")))
                .containsEntry("user", "bee")
                .containsEntry("password", "secret");
        assertThat(PostgresSettings.connectionProperties(Map.of())).doesNotContainKeys("user", "password");
    }
}
