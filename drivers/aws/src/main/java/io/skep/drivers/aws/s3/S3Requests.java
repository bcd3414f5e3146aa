package io.skep.drivers.aws.s3;

import io.skep.plans.apply.Pace;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.s3.S3Settings;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Sends requests to a bucket. A failure that a retry may fix is an {@link IOException}, and any other is a {@link
 * UserError}. No message quotes the server's own, which may repeat the session token.
 */
record S3Requests(S3Client client, BucketCredentials credentials, S3Settings settings, Pace clock) {
    static final String CONDITIONAL_PUT = "conditional PUT";
    static final String NO_CONDITIONAL_WRITES = "so two processes could change the state at the same time."
            + " Use a server that supports it, or store the state in PostgreSQL.";

    private static final Set<String> EXPIRED_CODES = Set.of("ExpiredToken", "TokenRefreshRequired");
    /** After {@code RequestTimeTooSkewed}, the SDK signs with the server's time. */
    private static final Set<String> TRANSIENT_CODES = Set.of("RequestTimeout", "RequestTimeTooSkewed");

    /** Sends a request and returns its result. */
    <T> T send(String method, Function<S3Client, T> request) throws IOException {
        return sendExpecting(Set.of(), method, request).orElseThrow();
    }

    /** Sends a request, and returns empty if the server refuses it with one of the expected statuses. */
    <T> Optional<T> sendExpecting(Set<Integer> expected, String method, Function<S3Client, T> request)
            throws IOException {
        for (boolean replaced = false; ; replaced = true) {
            AwsCredentials used = credentials.resolve();
            try {
                return Optional.of(request.apply(client));
            } catch (AwsServiceException refusal) {
                if (code(refusal).equals("NoSuchBucket")) {
                    throw new UserError("The bucket " + settings.bucket()
                            + " does not exist. Create it with versioning disabled, then run the command again.");
                } else if (expected.contains(refusal.statusCode())) {
                    return Optional.empty();
                } else if (replaced || !EXPIRED_CODES.contains(code(refusal)) || !credentials.replace(used)) {
                    throw failure(method, refusal);
                }
            } catch (SdkException e) {
                throw e.getCause() instanceof IOException network
                        ? network
                        : new IOException(method + " failed: " + e.getMessage(), e);
            }
        }
    }

    private IOException failure(String method, AwsServiceException refusal) {
        int status = refusal.statusCode();
        String code = code(refusal);
        String message = method + " returned HTTP " + status + (code.isEmpty() ? "" : " " + code);
        if (method.equals(CONDITIONAL_PUT) && (status == 501 || code.equals("NotImplemented"))) {
            throw new UserError("The S3 server for " + settings.location() + " does not implement If-None-Match ("
                    + message + "), " + NO_CONDITIONAL_WRITES);
        }
        // 409 answers concurrent writes of one object, and does not show whether either succeeded.
        if (HttpTransport.isTransient(status) || status == 409 || TRANSIENT_CODES.contains(code)) {
            return RemoteBackend.transientFailure(message, header(refusal, "Retry-After"), clock.now());
        }
        throw new UserError("The S3 server for " + settings.location() + " rejected the request: " + message + ". "
                + advice(refusal));
    }

    private String advice(AwsServiceException refusal) {
        if (EXPIRED_CODES.contains(code(refusal))) {
            return "The credentials have expired. Get new ones and run the command again. skep renews credentials"
                    + " itself if they come from a role, SSO or a web identity.";
        }
        String region = client.serviceClientConfiguration().region().id();
        return header(refusal, "x-amz-bucket-region")
                .filter(actual -> !actual.equals(region))
                .map(actual -> "The bucket is in " + actual + ", not " + region + ". Set region = \"" + actual
                        + "\" in the s3 block.")
                .orElse("Check the credentials, the region and the bucket policy. skep needs permission to list,"
                        + " read, write and delete objects.");
    }

    private static String code(AwsServiceException refusal) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        return details == null ? "" : Objects.requireNonNullElse(details.errorCode(), "");
    }

    private static Optional<String> header(AwsServiceException refusal, String name) {
        return Optional.ofNullable(refusal.awsErrorDetails())
                .map(AwsErrorDetails::sdkHttpResponse)
                .flatMap(response -> response.firstMatchingHeader(name));
    }
}
