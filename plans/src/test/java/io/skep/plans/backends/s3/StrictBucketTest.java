package io.skep.plans.backends.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.RemoteBackendContract;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StrictBucketTest extends RemoteBackendContract {
    private StrictBucket bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new StrictBucket();
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    private RemoteBackend depot(S3Settings settings, S3Credentials credentials) {
        return new S3Backend(settings, credentials, JdkHttpTransport.forBackend(Duration.ofSeconds(20)), new EagerPace());
    }

    @Override
    protected RemoteBackend depot() {
        return depot(bucket.settings(), StrictBucket.CREDENTIALS);
    }

    @Test
    void stores_objects_under_the_prefix() throws Exception {
        depot().add("state-1.json", new byte[] {1});

        assertThat(bucket.objects()).containsKeys("shop one/state-1.json", "shop one/conditional-writes");
        assertThat(bucket.asked()).contains("PUT /hives/shop%20one/state-1.json");
    }

    @Test
    void rejects_a_server_that_ignores_conditions_before_writing_state() {
        bucket.ignoreConditions();

        assertThatThrownBy(() -> depot().add("state-1.json", new byte[0]))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("If-None-Match")
                .hasMessageContaining("PostgreSQL");
        assertThat(bucket.objects()).doesNotContainKey("shop one/state-1.json");
    }

    @Test
    void distinguishes_transient_failures_from_permanent_ones() throws Exception {
        RemoteBackend depot = depot();
        depot.add("first", new byte[0]);
        for (StrictBucket.Fault fault : StrictBucket.Fault.values()) {
            bucket.fail(fault);
            assertThatThrownBy(() -> depot.add("a", new byte[0]))
                    .as(fault.name())
                    .isInstanceOf(IOException.class);
            depot.remove(java.util.List.of("a"));
        }
        S3Credentials wrong = new S3Credentials("id", "CANARY", Optional.empty());

        assertThatThrownBy(() -> depot(bucket.settings(), wrong).names(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("SignatureDoesNotMatch")
                .hasMessageContaining("credentials")
                .hasMessageNotContaining("CANARY");
    }

    @Test
    void does_not_treat_a_missing_bucket_as_an_empty_state() {
        S3Settings elsewhere =
                new S3Settings("nowhere", "", "eu-west-1", bucket.settings().endpoint());
        RemoteBackend depot = depot(elsewhere, StrictBucket.CREDENTIALS);

        assertThatThrownBy(() -> depot.names(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("bucket nowhere does not exist");
        assertThatThrownBy(() -> depot.read("x"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("bucket nowhere does not exist");
    }

    @Test
    void addresses_aws_buckets_by_host_name() {
        S3Settings own = new S3Settings("hives", "shop", "eu-west-1", Optional.empty());

        assertThat(own.address()).hasToString("https://hives.s3.eu-west-1.amazonaws.com");
        assertThat(own.bucketPath() + "/" + own.key("lock-1.json")).isEqualTo("/shop/lock-1.json");
    }
}
