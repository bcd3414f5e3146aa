package io.skep.drivers.aws.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.FaultInjectingProxy;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.RemoteBackendContract;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("backends")
class SeaweedBackendTest extends RemoteBackendContract {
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
        // These characters must be encoded alike in the request and in its signature.
        prefix = "teams/caf\u00e9 a+b&c=" + stateCount++;
    }

    @Override
    protected RemoteBackend newClient() {
        return server.client(prefix);
    }

    @Test
    void an_entry_exists_after_its_response_was_lost() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(server.port())) {
            RemoteBackend proxied =
                    TestBuckets.client(SeaweedServer.settings(prefix, proxy.port()), SeaweedServer.CREDENTIALS);
            proxied.create("state-0.json", new byte[0]);
            proxy.dropNextResponse();

            assertThatThrownBy(() -> proxied.create("state-1.json", new byte[] {1}))
                    .isInstanceOf(IOException.class);
            assertThat(proxied.create("state-1.json", new byte[] {1})).isFalse();
            assertThat(proxied.read("state-1.json")).hasValue(new byte[] {1});
        }
    }

    @Test
    void reports_a_wrong_secret_without_printing_it() {
        RemoteBackend backend =
                TestBuckets.client(SeaweedServer.settings(prefix, server.port()), TestBuckets.keys("id", "CANARY"));

        assertThatThrownBy(() -> backend.list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("SignatureDoesNotMatch", "credentials")
                .hasMessageNotContaining("CANARY");
    }

    @Test
    void reports_a_missing_bucket() {
        RemoteBackend backend = TestBuckets.client(
                TestBuckets.settings("nowhere", "", URI.create("http://127.0.0.1:" + server.port())),
                SeaweedServer.CREDENTIALS);

        assertThatThrownBy(() -> backend.list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("bucket nowhere does not exist");
    }
}
