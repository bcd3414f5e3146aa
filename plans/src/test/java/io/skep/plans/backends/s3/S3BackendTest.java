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

class S3BackendTest extends RemoteBackendContract {
    private StrictBucket bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new StrictBucket();
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    private RemoteBackend newClient(S3Settings settings, S3Credentials credentials) {
        return new S3Backend(
                settings, credentials, JdkHttpTransport.forBackend(Duration.ofSeconds(20)), new EagerPace());
    }

    @Override
    protected RemoteBackend newClient() {
        return newClient(bucket.settings(), StrictBucket.CREDENTIALS);
    }

    @Test
    void stores_objects_under_the_prefix() throws Exception {
        newClient().create("state-1.json", new byte[] {1});

        assertThat(bucket.objects()).containsKeys("shop one/state-1.json", "shop one/conditional-writes");
        assertThat(bucket.requests()).contains("PUT /hives/shop%20one/state-1.json");
    }

    @Test
    void rejects_a_server_that_ignores_conditions_before_writing_state() {
        bucket.ignoreConditions();

        assertThatThrownBy(() -> newClient().create("state-1.json", new byte[0]))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("If-None-Match")
                .hasMessageContaining("PostgreSQL");
        assertThat(bucket.objects()).doesNotContainKey("shop one/state-1.json");
    }

    @Test
    void distinguishes_transient_failures_from_permanent_ones() throws Exception {
        RemoteBackend depot = newClient();
        depot.create("first", new byte[0]);
        for (StrictBucket.Fault fault : StrictBucket.Fault.values()) {
            bucket.injectFault(fault);
            assertThatThrownBy(() -> depot.create("a", new byte[0]))
                    .as(fault.name())
                    .isInstanceOf(IOException.class);
            depot.remove(java.util.List.of("a"));
        }
        S3Credentials invalidCredentials = new S3Credentials("id", "CANARY", Optional.empty());

        assertThatThrownBy(
                        () -> newClient(bucket.settings(), invalidCredentials).list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("SignatureDoesNotMatch")
                .hasMessageContaining("credentials")
                .hasMessageNotContaining("CANARY");
    }

    @Test
    void does_not_treat_a_missing_bucket_as_an_empty_state() {
        S3Settings missingBucket =
                new S3Settings("nowhere", "", "eu-west-1", bucket.settings().endpoint());
        RemoteBackend depot = newClient(missingBucket, StrictBucket.CREDENTIALS);

        assertThatThrownBy(() -> depot.list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("bucket nowhere does not exist");
        assertThatThrownBy(() -> depot.read("x"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("bucket nowhere does not exist");
    }

    @Test
    void addresses_aws_buckets_by_host_name() {
        S3Settings aws = new S3Settings("hives", "shop", "eu-west-1", Optional.empty());

        assertThat(aws.address()).hasToString("https://hives.s3.eu-west-1.amazonaws.com");
        assertThat(aws.bucketPath() + "/" + aws.key("lock-1.json")).isEqualTo("/shop/lock-1.json");
    }
}
