package io.skep.plans.backends.http;

import io.skep.plans.backends.remote.RemoteBackendContract;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class LockingHttpBackendTest extends RemoteBackendContract {
    private StateServer server;

    @BeforeEach
    void start() throws IOException {
        server = new StateServer(false, true);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Override
    protected HttpBackend newClient() {
        return new HttpBackend(
                server.settings(),
                Map.of("authorization", "Bearer token"),
                JdkHttpTransport.forBackend(Duration.ofSeconds(20)));
    }
}
