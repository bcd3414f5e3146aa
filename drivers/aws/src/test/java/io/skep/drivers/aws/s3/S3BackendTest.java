package io.skep.drivers.aws.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.backends.remote.RemoteBackendContract;
import io.skep.plans.backends.s3.S3Settings;
import io.skep.plans.failure.UserError;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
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

    @Override
    protected RemoteBackend newClient() {
        return bucket.client();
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
    void explains_a_server_without_conditional_writes_and_does_not_retry() {
        bucket.refuseConditions();
        assertThatThrownBy(() -> new RemoteBackendAdapter(newClient(), new FakePace(), _ -> {})
                        .create("state-1.json", new byte[0]))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("does not implement If-None-Match")
                .hasMessageContaining("PostgreSQL");
        assertThat(bucket.requests())
                .filteredOn(request -> request.startsWith("PUT"))
                .hasSize(1);
    }

    @Test
    void distinguishes_transient_failures_from_permanent_ones() throws Exception {
        RemoteBackend backend = newClient();
        backend.create("first", new byte[0]);
        for (StrictBucket.Fault fault : StrictBucket.Fault.values()) {
            bucket.injectFault(fault);
            assertThatThrownBy(() -> backend.create("a", new byte[0]))
                    .as(fault.name())
                    .isInstanceOf(IOException.class);
            backend.remove(java.util.List.of("a"));
        }
        Map<String, String> invalidCredentials = TestBuckets.keys("nobody", "CANARY");

        assertThatThrownBy(() -> TestBuckets.client(bucket.settings(), invalidCredentials)
                        .list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("InvalidAccessKeyId")
                .hasMessageContaining("credentials")
                .hasMessageNotContaining("CANARY");
    }

    @Test
    void does_not_treat_a_missing_bucket_as_an_empty_state() {
        S3Settings missingBucket = TestBuckets.settings("nowhere", "", bucket.address());
        RemoteBackend backend = TestBuckets.client(missingBucket, StrictBucket.CREDENTIALS);

        assertThatThrownBy(() -> backend.list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("bucket nowhere does not exist");
        assertThatThrownBy(() -> backend.read("x"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("bucket nowhere does not exist");
    }

    @Test
    void waits_as_long_as_the_server_asks() {
        FakePace clock = new FakePace();
        Instant start = clock.now();
        bucket.askToWait("90");
        bucket.injectFault(StrictBucket.Fault.SLOW_DOWN);

        assertThat(new RemoteBackendAdapter(newClient(), clock, _ -> {}).create("state-0.json", new byte[0]))
                .isTrue();
        assertThat(clock.now()).isAfterOrEqualTo(start.plusSeconds(90));
    }

    @Test
    void names_the_region_of_a_bucket_that_is_elsewhere() {
        S3Settings elsewhere =
                new S3Settings("hives", "", Optional.of("us-east-1"), Optional.of(bucket.address()), Optional.empty());

        assertThatThrownBy(() ->
                        TestBuckets.client(elsewhere, StrictBucket.CREDENTIALS).list(""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Set region = \"eu-west-1\"");
    }
}
