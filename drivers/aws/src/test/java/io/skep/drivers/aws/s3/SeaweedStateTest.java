package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.StateStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("backends")
class SeaweedStateTest extends StateStoreContract {
    private static SeaweedServer server;
    private static int stateCount;

    private String prefix = "";

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = SeaweedServer.start(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        server.stop();
    }

    @BeforeEach
    void useNewState() {
        prefix = "shop-" + stateCount++;
    }

    @Override
    protected Backend backend() {
        return new RemoteBackendAdapter(server.client(prefix), new EagerPace(), _ -> {});
    }
}
