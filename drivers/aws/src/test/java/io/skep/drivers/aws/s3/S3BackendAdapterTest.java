package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendContract;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

@Tag("long")
class S3BackendAdapterTest extends BackendContract {
    private StrictBucket bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new StrictBucket();
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    @Override
    protected Backend backend() {
        EagerPace clock = new EagerPace();
        return new RemoteBackendAdapter(bucket.client(), clock, _ -> {});
    }
}
