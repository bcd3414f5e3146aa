package io.skep.drivers.aws.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.backends.Backends;
import io.skep.plans.backends.remote.BackendServices;
import io.skep.plans.backends.remote.EagerPace;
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
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3WorkspacesTest {
    @TempDir
    Path directory;

    private BackendStateStore store(StrictBucket bucket, String workspace, Map<String, String> key) {
        TreeMap<String, String> attributes = new TreeMap<>(key);
        attributes.put("bucket", bucket.settings().bucket());
        attributes.put("region", "eu-west-1");
        attributes.put("endpoint", bucket.address().toString());
        return Backends.createStore(
                new StateSettings(
                        workspace.equals("default") ? "shop" : "shop-" + workspace,
                        workspace,
                        Optional.of(new StateSettings.BackendConfig("s3", attributes)),
                        StateSettings.Encryption.NONE),
                directory,
                new StateCodec(new ResourceTypes(List.of()), StateEncryption.NONE),
                Backends.baseContext(StrictBucket.CREDENTIALS, new ClassPathServices(), new EagerPace(), _ -> {}));
    }

    private static final class ClassPathServices implements BackendServices {
        @Override
        public <T> T load(String module, Class<T> service) {
            return ServiceLoader.load(service).findFirst().orElseThrow();
        }
    }

    @ParameterizedTest
    @CsvSource({"/hives/one/, hives/one, hives/one-staging", ", shop, shop-staging"})
    void workspaces_with_one_key_do_not_share_a_state(String key, String defaultPrefix, String stagingPrefix)
            throws IOException {
        Map<String, String> keyAttribute = key == null ? Map.of() : Map.of("key", key);
        try (StrictBucket bucket = new StrictBucket()) {
            store(bucket, "default", keyAttribute).create("shop", "first");
            assertThat(store(bucket, "staging", keyAttribute).load()).isEmpty();
            store(bucket, "staging", keyAttribute).create("shop-staging", "second");

            assertThat(store(bucket, "default", keyAttribute)
                            .load()
                            .orElseThrow()
                            .lineage())
                    .isEqualTo("first");
            assertThat(store(bucket, "staging", keyAttribute)
                            .load()
                            .orElseThrow()
                            .lineage())
                    .isEqualTo("second");
            assertThat(bucket.objects().keySet())
                    .anyMatch(name -> name.contains(defaultPrefix + "/state"))
                    .anyMatch(name -> name.contains(stagingPrefix + "/state"));
        }
    }
}
