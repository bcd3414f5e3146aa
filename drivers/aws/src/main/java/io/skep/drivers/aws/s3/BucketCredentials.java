package io.skep.drivers.aws.s3;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Keeps the credentials of a state bucket valid for the length of a run. Thread-safe. */
final class BucketCredentials {

    private final Supplier<AwsCredentialsProvider> source;
    private AwsCredentialsProvider provider;
    private @Nullable AwsCredentials latest;

    BucketCredentials(Supplier<AwsCredentialsProvider> source) {
        this.source = source;
        this.provider = source.get();
    }

    /**
     * Returns the credentials for the next request, renewing them if they are about to expire.
     *
     * @throws UserError if there have never been usable credentials
     * @throws IOException if a source that has worked fails, which may be a short outage of STS or SSO
     */
    synchronized AwsCredentials resolve() throws IOException {
        try {
            latest = provider.resolveCredentials();
            return latest;
        } catch (SdkClientException e) {
            String reason = String.valueOf(e.getMessage());
            if (latest == null) {
                throw new UserError("Cannot authenticate to the state bucket. " + reason);
            }
            throw new IOException("the credentials cannot be renewed. " + reason.replaceFirst("\\.$", ""), e);
        }
    }

    /** Returns the last result of {@link #resolve}. */
    synchronized AwsCredentials latest() {
        return Objects.requireNonNull(latest);
    }

    /**
     * Reads the source again after the server has called credentials expired, and returns whether it has others. A
     * session in {@code ~/.aws/credentials} has no expiry time, and another program may have replaced it.
     */
    synchronized boolean replace(AwsCredentials expired) throws IOException {
        if (expired.equals(latest)) {
            provider = source.get();
        }
        return !resolve().equals(expired);
    }
}
