package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.MotoServer;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.StateStoreContract;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

@Tag("lab")
class MotoStateTest extends StateStoreContract {
    private static MotoServer server;
    private static int bucketCount;

    private String bucket = "";

    @BeforeAll
    static void start() throws Exception {
        server = MotoServer.shared();
    }

    @BeforeEach
    void createBucket() throws IOException {
        bucket = "states-" + bucketCount++;
        MotoTest.createBucket(server, bucket);
    }

    @Override
    protected Backend backend() {
        EagerPace eagerPace = new EagerPace();
        return new RemoteBackendAdapter(TestBuckets.client(bucket, server.port()), eagerPace, _ -> {});
    }
}
