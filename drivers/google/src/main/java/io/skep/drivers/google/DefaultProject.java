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

/** The project where none is written: that of the environment, else that of the credentials file. */
record DefaultProject(Map<String, String> environment) {

    private static final List<String> VARIABLES =
            List.of("GOOGLE_CLOUD_PROJECT", "GOOGLE_PROJECT", "GCLOUD_PROJECT", "CLOUDSDK_CORE_PROJECT");

    private static final Pattern IN_FILE = Pattern.compile("\"(?:quota_)?project_id\"\\s*:\\s*\"([^\"]+)\"");

    Optional<String> find() {
        for (String variable : VARIABLES) {
            String value = environment.getOrDefault(variable, "");
            if (!value.isEmpty()) {
                return Optional.of(value);
            }
        }
        return ofCredentials();
    }

    /** The project, or a message with what to write. */
    String need() {
        return find().orElseThrow(() -> new UserError("No project is known. Write project = \"my-project\", or type:"
                + " export GOOGLE_CLOUD_PROJECT=my-project"));
    }

    /** Only the project's id is taken out of the file. */
    private Optional<String> ofCredentials() {
        Path file = file();
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            Matcher project = IN_FILE.matcher(Files.readString(file));
            return project.find() ? Optional.of(project.group(1)) : Optional.empty();
        } catch (IOException unreadable) {
            throw new UserError("Cannot read Google's credentials file " + file + ": " + unreadable.getMessage());
        }
    }

    private Path file() {
        String named = environment.getOrDefault("GOOGLE_APPLICATION_CREDENTIALS", "");
        String home = environment.getOrDefault("HOME", "");
        String folder = environment.getOrDefault("CLOUDSDK_CONFIG", home + "/.config/gcloud");
        return Path.of(named.isEmpty() ? folder + "/application_default_credentials.json" : named);
    }
}
