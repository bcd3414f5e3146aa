package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.RemoteBackendContract;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the contract on a mock of a server that stores keys as files in directories. */
class S3DirectoriesTest extends RemoteBackendContract {
    private StrictBucket bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new StrictBucket();
        bucket.keepDirectories();
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    @Override
    protected RemoteBackend newClient() {
        return bucket.client();
    }
}
