package io.skep.drivers.aws.credentials;

import java.io.IOException;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;

/**
 * One source of credentials, and what to tell the user if it fails.
 *
 * @param failure the words before the reason
 * @param advice the sentence after the reason
 */
record CredentialOrigin(String failure, String advice, Supplier<AwsCredentialsProvider> provider) {

    /** Returns the failure to report. It has no cause, because a cause may quote a secret. */
    SdkClientException explain(RuntimeException error) {
        return SdkClientException.create((failure + ": " + reason(error) + ". " + advice).strip());
    }

    private static String reason(Throwable error) {
        String reason = error.getClass().getSimpleName();
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause.getClass().getName().contains(".jackson.")) {
                // The parser's message quotes its input, which is a token or a key.
                return "its credentials are not valid JSON";
            }
            String message = cause.getMessage();
            if (message != null && !message.isBlank()) {
                reason = cause instanceof IOException ? cause.getClass().getSimpleName() + ": " + message : message;
            }
        }
        return reason.strip()
                .replaceAll("\\s+", " ")
                .replaceFirst(
                        "^Command returned non-zero exit value \\((\\d+)\\)", "its credential_process exited with $1")
                .replaceFirst(" with error message:$", "")
                .replaceFirst("\\.$", "");
    }
}
