package io.skep.plans.backends.local;

import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.StateStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class LocalStateTest extends StateStoreContract {
    @TempDir
    Path directory;

    @Override
    protected Backend backend() {
        return new LocalBackend(directory.resolve("state"));
    }
}
