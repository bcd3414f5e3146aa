package io.skep.drivers.google;

import com.google.api.gax.core.CredentialsProvider;
import com.google.api.gax.core.FixedCredentialsProvider;
import com.google.api.gax.core.NoCredentialsProvider;
import com.google.auth.oauth2.GoogleCredentials;
import io.skep.drivers.DriverUnavailableException;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates and caches SDK clients that use Application Default Credentials, as Google's own tools do. The credentials
 * are passed only to the SDK.
 */
final class SdkComputeApiFactory {

    /** The variable with which gcloud selects another API URL, such as a Private Service Connect endpoint. */
    static final String ENDPOINT_VARIABLE = "CLOUDSDK_API_ENDPOINT_OVERRIDES_COMPUTE";

    private static final List<String> SCOPES = List.of("https://www.googleapis.com/auth/compute");
    private static final List<String> CREDENTIALS_VARIABLES =
            List.of("GOOGLE_APPLICATION_CREDENTIALS", "CLOUDSDK_CONFIG", "HOME");

    private record ClientKey(String project, Optional<String> emulator) {}

    private final Map<ClientKey, ComputeApi> clients = new HashMap<>();
    private final Map<String, String> environment;
    private final Pace clock;

    SdkComputeApiFactory(Map<String, String> environment, Pace clock) {
        this.environment = environment;
        this.clock = clock;
    }

    /**
     * Returns a client for the project. All clients of a project share its rate limit.
     *
     * @param emulator the URL of a Compute Engine emulator to use instead of Google; no credentials are sent to it
     * @param progress receives a message before each wait for the rate limit
     */
    synchronized ComputeApi forProject(String project, Optional<String> emulator, Consumer<String> progress)
            throws RemoteException {
        ClientKey key = new ClientKey(project, emulator);
        ComputeApi api = clients.get(key);
        if (api == null) {
            api = new GoogleApiConfig(credentials(emulator), emulator.or(this::endpointOverride), clock).open(project);
            clients.put(key, api);
        }
        return api.reportingTo(progress);
    }

    /** Returns the overriding URL without the API's path, which gcloud expects and the SDK appends itself. */
    private Optional<String> endpointOverride() {
        return Optional.ofNullable(environment.get(ENDPOINT_VARIABLE))
                .filter(url -> !url.isEmpty())
                .map(url -> url.replaceFirst("(/compute/[^/]+)?/?$", ""));
    }

    /**
     * Loads the credentials, of which an emulator needs none.
     *
     * @throws DriverUnavailableException if none are configured
     * @throws InvalidCredentialsException if the configured ones cannot be read
     */
    CredentialsProvider credentials(Optional<String> emulator) throws RemoteException {
        if (emulator.isPresent()) {
            return NoCredentialsProvider.create();
        }
        try {
            return FixedCredentialsProvider.create(loadCredentials().createScoped(SCOPES));
        } catch (IOException | IllegalArgumentException e) {
            // Omit the cause: it may quote the credentials file, which is secret.
            String message = "Google credentials are missing or cannot be read."
                    + " Run `gcloud auth application-default login`. To use a service account key instead, run"
                    + " `export GOOGLE_APPLICATION_CREDENTIALS=/path/to/key.json`.";
            throw hasCredentialsFile()
                    ? new InvalidCredentialsException(message)
                    : new DriverUnavailableException(message);
        }
    }

    /** Returns whether a credentials file is named explicitly or exists in gcloud's directory. */
    private boolean hasCredentialsFile() {
        Map<String, String> variables = new HashMap<>(environment);
        if (usesProcessEnvironment()) {
            // The SDK takes the home directory from the JVM.
            variables.put("HOME", System.getProperty("user.home"));
        }
        return !variables.getOrDefault("GOOGLE_APPLICATION_CREDENTIALS", "").isEmpty()
                || Files.exists(new DefaultProject(variables).credentialsFile());
    }

    private boolean usesProcessEnvironment() {
        return CREDENTIALS_VARIABLES.stream()
                .allMatch(name -> Objects.equals(environment.get(name), System.getenv(name)));
    }

    /** The SDK's own lookup reads the process's environment, so it could find another identity than the one selected. */
    @SuppressWarnings("deprecation") // The replacements each read one type of file, and the user's may have any type.
    private GoogleCredentials loadCredentials() throws IOException {
        if (usesProcessEnvironment()) {
            return GoogleCredentials.getApplicationDefault();
        }
        try (InputStream file = Files.newInputStream(new DefaultProject(environment).credentialsFile())) {
            return GoogleCredentials.fromStream(file);
        }
    }

    /** Thrown when the configured Google credentials cannot be read. */
    static final class InvalidCredentialsException extends RemoteException {
        private static final long serialVersionUID = 1L;

        InvalidCredentialsException(String message) {
            super(message, false);
        }
    }
}
