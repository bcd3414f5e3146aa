package io.skep.plans.backends.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.backends.Backends;
import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.NoServices;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.StateCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpWorkspacesTest {
    @TempDir
    Path directory;

    private BackendStateStore store(StateServer server, String workspace) {
        StateSettings settings = new StateSettings(
                "shop",
                workspace,
                Optional.of(new StateSettings.BackendConfig(
                        "http",
                        new TreeMap<>(
                                Map.of("address", server.settings().address().toString())))),
                StateSettings.Encryption.NONE);
        return Backends.createStore(
                settings,
                directory,
                new StateCodec(new ResourceTypes(List.of()), StateEncryption.NONE),
                Backends.baseContext(Map.of("SKEP_HTTP_TOKEN", "token"), new NoServices(), new EagerPace(), _ -> {}));
    }

    @Test
    void workspaces_with_one_address_do_not_share_a_state() throws IOException {
        try (StateServer server = new StateServer(true, false)) {
            store(server, "default").create("shop", "first");
            assertThat(store(server, "staging").load()).isEmpty();
            store(server, "staging").create("shop-staging", "second");

            assertThat(store(server, "default").load().orElseThrow().lineage()).isEqualTo("first");
            assertThat(store(server, "staging").load().orElseThrow().lineage()).isEqualTo("second");
            assertThat(server.paths()).containsExactly("/shop", "/shop-staging");
        }
    }
}
