package io.skep.drivers.aws.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.FaultInjectingProxy;
import io.skep.plans.backends.remote.MotoServer;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.RemoteBackendContract;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lab")
class MotoTest extends RemoteBackendContract {
    private static final HttpTransport TRANSPORT = JdkHttpTransport.forBackend(Duration.ofSeconds(20));

    private static MotoServer server;
    private static int bucketCount;

    private String bucket = "";

    @BeforeAll
    static void start() throws Exception {
        server = MotoServer.shared();
    }

    @BeforeEach
    void createFreshBucket() throws IOException {
        bucket = "hives-" + bucketCount++;
        createBucket(server, bucket);
    }

    static void createBucket(MotoServer server, String bucket) throws IOException {
        URI address = URI.create(server.address() + "/" + bucket);
        byte[] region = ("<CreateBucketConfiguration><LocationConstraint>eu-west-1</LocationConstraint>"
                        + "</CreateBucketConfiguration>")
                .getBytes(java.nio.charset.StandardCharsets.UTF_8);
        String authorization = "AWS4-HMAC-SHA256 Credential=id/20260101/eu-west-1/s3/aws4_request";
        assertThat(TRANSPORT
                        .send("PUT", address, Map.of("authorization", authorization), region)
                        .statusCode())
                .isEqualTo(200);
    }

    @Override
    protected RemoteBackend newClient() {
        return TestBuckets.client(bucket, server.port());
    }

    @Test
    void an_entry_exists_after_its_response_was_lost() throws Exception {
        try (FaultInjectingProxy proxy = new FaultInjectingProxy(server.port())) {
            RemoteBackend proxied = TestBuckets.client(bucket, proxy.port());
            proxied.create("state-0.json", new byte[0]);
            proxy.dropNextResponse();

            assertThatThrownBy(() -> proxied.create("state-1.json", new byte[] {1}))
                    .isInstanceOf(IOException.class);
            assertThat(proxied.create("state-1.json", new byte[] {1})).isFalse();
            assertThat(proxied.read("state-1.json")).hasValue(new byte[] {1});
        }
    }

    @Test
    void reports_a_missing_bucket() {
        RemoteBackend backend = TestBuckets.client("nowhere", server.port());

        assertThatThrownBy(() -> backend.list("")).isInstanceOf(UserError.class).hasMessageContaining("nowhere");
    }
}
