package io.skep.drivers.aws.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.s3.S3Settings;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Inspects requests on a transport that sends nothing. */
class S3AddressTest {
    private static final byte[] CONTENT = {1, 2, 3};

    private static HttpRequest writeRequest(String bucket, String region, Optional<URI> endpoint) {
        List<HttpRequest> requests = new ArrayList<>();
        RemoteBackend backend = new SdkS3Connector(request -> {
                    requests.add(request);
                    throw new IOException("not sent");
                })
                .createBackend(
                        new S3Settings(bucket, "shop", Optional.of(region), endpoint, Optional.empty()),
                        TestBuckets.keys("id", "secret"),
                        new EagerPace());

        assertThatThrownBy(() -> backend.put("beat-1", CONTENT))
                .isInstanceOf(IOException.class)
                .hasMessage("not sent");
        assertThat(requests).as("the SDK must not retry").hasSize(1);
        return requests.getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "hives, eu-west-1, , https://hives.s3.eu-west-1.amazonaws.com/shop/beat-1",
        "hives, us-east-1, , https://hives.s3.us-east-1.amazonaws.com/shop/beat-1",
        "hives, cn-north-1, , https://hives.s3.cn-north-1.amazonaws.com.cn/shop/beat-1",
        "state.example.org, eu-west-1, , https://s3.eu-west-1.amazonaws.com/state.example.org/shop/beat-1",
        "hives, auto, https://s3.example.org, https://s3.example.org/hives/shop/beat-1",
        "hives, my_rack, https://s3.example.org/, https://s3.example.org/hives/shop/beat-1",
        "Old_Name, local, http://example.org:9000/s3/, http://example.org:9000/s3/Old_Name/shop/beat-1"
    })
    void addresses_a_bucket(String bucket, String region, @Nullable URI endpoint, URI expected) {
        assertThat(writeRequest(bucket, region, Optional.ofNullable(endpoint)).uri())
                .isEqualTo(expected);
    }

    @Test
    void signs_the_content_over_https_and_sends_no_checksum_trailer() {
        HttpRequest request = writeRequest("hives", "eu-west-1", Optional.empty());

        assertThat(request.headers().firstValue("x-amz-content-sha256")).hasValue(Sha256.hex(CONTENT));
        assertThat(request.headers().map().keySet())
                .noneMatch(name -> name.matches("(?i).*(checksum|trailer|encoding).*"));
    }

    @Test
    void an_endpoint_that_is_configured_for_the_sdk_does_not_move_the_state() {
        System.setProperty("aws.endpointUrlS3", "http://elsewhere.invalid");
        try {
            assertThat(writeRequest("hives", "eu-west-1", Optional.empty()).uri())
                    .hasHost("hives.s3.eu-west-1.amazonaws.com");
        } finally {
            System.clearProperty("aws.endpointUrlS3");
        }
    }

    @Test
    void rejects_a_region_that_cannot_be_part_of_a_host_name() {
        assertThatThrownBy(() -> writeRequest("hives", "EU (Ireland)", Optional.empty()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("is not an AWS region");
    }
}
