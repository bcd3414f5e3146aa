package io.skep.drivers.aws.s3;

import io.skep.plans.backends.remote.EagerPace;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.s3.S3Settings;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/** Creates clients for the buckets of test servers. */
final class TestBuckets {
    private TestBuckets() {}

    static S3Settings settings(String bucket, String prefix, URI endpoint) {
        return new S3Settings(bucket, prefix, Optional.of("eu-west-1"), Optional.of(endpoint), Optional.empty());
    }

    static Map<String, String> keys(String id, String secret) {
        return Map.of("AWS_ACCESS_KEY_ID", id, "AWS_SECRET_ACCESS_KEY", secret);
    }

    /** Returns a client for a local server that does not verify signatures. */
    static RemoteBackend client(String bucket, int port) {
        return client(settings(bucket, "shop", URI.create("http://127.0.0.1:" + port)), keys("id", "secret"));
    }

    /** Returns a client that shares nothing with the others, like that of another process. */
    static RemoteBackend client(S3Settings settings, Map<String, String> environment) {
        return new SdkS3Connector().createBackend(settings, environment, new EagerPace());
    }
}
