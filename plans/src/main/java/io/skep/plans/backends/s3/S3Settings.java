package io.skep.plans.backends.s3;

import java.net.URI;
import java.util.Optional;

/**
 * The settings of an S3 backend.
 *
 * @param prefix the prefix of all object keys, without leading or trailing slashes; may be empty
 * @param endpoint the URL of an S3-compatible server, which is addressed path-style: {@code https://host/bucket/key}
 */
public record S3Settings(String bucket, String prefix, String region, Optional<URI> endpoint) {

    URI address() {
        return endpoint.orElseGet(() -> URI.create("https://" + bucket + ".s3." + region + ".amazonaws.com"));
    }

    /** Returns the prefix of every request path, which is empty if the bucket is part of the host name. */
    String bucketPath() {
        return endpoint.isPresent() ? endpoint.get().getPath().replaceAll("/+$", "") + "/" + bucket : "";
    }

    String key(String name) {
        return prefix.isEmpty() ? name : prefix + "/" + name;
    }
}
