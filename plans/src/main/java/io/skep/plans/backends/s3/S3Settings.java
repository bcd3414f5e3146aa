package io.skep.plans.backends.s3;

import java.net.URI;
import java.util.Optional;

/**
 * The settings of an S3 backend.
 *
 * @param prefix the prefix of all object keys, without leading or trailing slashes; may be empty
 * @param region the bucket's region, if the block names it
 * @param endpoint the URL of an S3-compatible server, which is addressed path-style: {@code https://host/bucket/key}
 * @param profile the AWS profile to use instead of the credentials that the environment selects
 */
public record S3Settings(
        String bucket, String prefix, Optional<String> region, Optional<URI> endpoint, Optional<String> profile) {

    /** Returns the key of the object that stores an entry. */
    public String key(String name) {
        return prefix.isEmpty() ? name : prefix + "/" + name;
    }

    /** Returns the location for messages. */
    public String location() {
        return "s3://" + bucket + "/" + prefix;
    }
}
