package io.skep.plans.backends.s3;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * AWS credentials for signing requests. As in the AWS tools, they come from {@code AWS_ACCESS_KEY_ID}, {@code
 * AWS_SECRET_ACCESS_KEY} and {@code AWS_SESSION_TOKEN}, or else from the profile {@code AWS_PROFILE} or {@code default}
 * in {@code ~/.aws/credentials}.
 */
record S3Credentials(String accessKeyId, String secretAccessKey, Optional<String> sessionToken) {

    static S3Credentials find(Map<String, String> environment, Path home) {
        Map<String, String> properties = new TreeMap<>();
        String environmentKeyId = environment.get("AWS_ACCESS_KEY_ID");
        if (environmentKeyId != null && !environmentKeyId.isEmpty()) {
            properties.put("aws_access_key_id", environmentKeyId);
            properties.put("aws_secret_access_key", environment.getOrDefault("AWS_SECRET_ACCESS_KEY", ""));
            properties.put("aws_session_token", environment.getOrDefault("AWS_SESSION_TOKEN", ""));
        } else {
            Path file = Optional.ofNullable(environment.get("AWS_SHARED_CREDENTIALS_FILE"))
                    .map(Path::of)
                    .orElse(home.resolve(".aws/credentials"));
            properties.putAll(readProfile(file, environment.getOrDefault("AWS_PROFILE", "default")));
        }
        String keyId = properties.getOrDefault("aws_access_key_id", "");
        String secret = properties.getOrDefault("aws_secret_access_key", "");
        if (keyId.isEmpty() || secret.isEmpty()) {
            throw new UserError(
                    "No credentials were found for the state bucket. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,"
                            + " or add them to ~/.aws/credentials. To use another credential source, run:"
                            + " eval \"$(aws configure export-credentials --format env)\"");
        }
        String session = properties.getOrDefault("aws_session_token", "");
        return new S3Credentials(keyId, secret, Optional.of(session).filter(token -> !token.isEmpty()));
    }

    private static Map<String, String> readProfile(Path file, String name) {
        Map<String, String> properties = new TreeMap<>();
        if (!Files.isRegularFile(file)) {
            return properties;
        }
        boolean inProfile = false;
        try {
            for (String line : Files.readAllLines(file)) {
                String text = line.strip();
                int separator = text.indexOf('=');
                if (text.startsWith("[")) {
                    inProfile = text.equals("[" + name + "]");
                } else if (inProfile && separator > 0) {
                    properties.put(
                            text.substring(0, separator).strip(),
                            text.substring(separator + 1).strip());
                }
            }
        } catch (IOException e) {
            throw new UserError("Cannot read the credentials in " + file + ": " + e.getMessage(), e);
        }
        return properties;
    }

    /** Omits the secret key and the session token. */
    @Override
    public String toString() {
        return "credentials of " + accessKeyId;
    }
}
