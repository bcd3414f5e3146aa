package io.skep.drivers.google;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the project to use when the topology sets none. Environment variables take precedence over the credentials
 * file.
 */
record DefaultProject(Map<String, String> environment) {

    private static final List<String> PROJECT_VARIABLES =
            List.of("GOOGLE_CLOUD_PROJECT", "GOOGLE_PROJECT", "GCLOUD_PROJECT", "CLOUDSDK_CORE_PROJECT");

    private static final Pattern PROJECT_ID_FIELD = Pattern.compile("\"(?:quota_)?project_id\"\\s*:\\s*\"([^\"]+)\"");

    Optional<String> find() {
        for (String variable : PROJECT_VARIABLES) {
            String value = environment.getOrDefault(variable, "");
            if (!value.isEmpty()) {
                return Optional.of(value);
            }
        }
        return readFromCredentials();
    }

    /**
     * Returns the default project.
     *
     * @throws UserError if there is none; the message explains how to set one
     */
    String require() {
        return find().orElseThrow(() ->
                new UserError("No Google Cloud project is set. Add project = \"my-project\" to the driver block, or run"
                        + " `export GOOGLE_CLOUD_PROJECT=my-project`."));
    }

    /** Reads the project ID, and nothing else, from the credentials file. */
    private Optional<String> readFromCredentials() {
        Path file = credentialsFile();
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            Matcher matcher = PROJECT_ID_FIELD.matcher(Files.readString(file));
            return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
        } catch (IOException e) {
            throw new UserError("Cannot read the Google credentials file " + file + ": " + e.getMessage());
        }
    }

    Path credentialsFile() {
        String explicitPath = environment.getOrDefault("GOOGLE_APPLICATION_CREDENTIALS", "");
        String home = environment.getOrDefault("HOME", "");
        String configDirectory = environment.getOrDefault("CLOUDSDK_CONFIG", home + "/.config/gcloud");
        return Path.of(
                explicitPath.isEmpty() ? configDirectory + "/application_default_credentials.json" : explicitPath);
    }
}
