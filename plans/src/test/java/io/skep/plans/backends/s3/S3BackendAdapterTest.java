package io.skep.plans.backends.s3;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendContract;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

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
        return new RemoteBackendAdapter(
                new S3Backend(
                        bucket.settings(),
                        StrictBucket.CREDENTIALS,
                        JdkHttpTransport.forBackend(Duration.ofSeconds(20)),
                        clock),
                clock);
    }
}
