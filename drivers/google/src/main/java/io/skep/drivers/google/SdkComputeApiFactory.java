package io.skep.drivers.google;

import com.google.api.gax.core.CredentialsProvider;
import com.google.api.gax.core.FixedCredentialsProvider;
import com.google.api.gax.core.NoCredentialsProvider;
import com.google.auth.oauth2.GoogleCredentials;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates and caches SDK clients that use Application Default Credentials, as Google's own tools do. The credentials
 * are passed only to the SDK.
 */
final class SdkComputeApiFactory implements ComputeApiFactory {

    private static final List<String> SCOPES = List.of("https://www.googleapis.com/auth/compute");

    private record ClientKey(String project, Optional<String> endpoint) {}

    private final Map<ClientKey, ComputeApi> clients = new ConcurrentHashMap<>();
    private final Pace clock;

    SdkComputeApiFactory(Pace clock) {
        this.clock = clock;
    }

    @Override
    public ComputeApi forProject(String project, Optional<String> endpoint) throws RemoteException {
        ClientKey key = new ClientKey(project, endpoint);
        ComputeApi cached = clients.get(key);
        return cached == null ? open(key) : cached;
    }

    private synchronized ComputeApi open(ClientKey key) throws RemoteException {
        ComputeApi cached = clients.get(key);
        if (cached != null) {
            return cached;
        }
        CredentialsProvider credentials =
                key.endpoint().isPresent() ? NoCredentialsProvider.create() : defaultCredentials();
        try {
            ComputeApi api = new GoogleApiConfig(credentials, key.endpoint(), clock).open(key.project());
            clients.put(key, api);
            return api;
        } catch (IOException e) {
            throw new RemoteException("Cannot initialize the Compute Engine client: " + e.getMessage(), false, e);
        }
    }

    private static CredentialsProvider defaultCredentials() throws RemoteException {
        try {
            return FixedCredentialsProvider.create(
                    GoogleCredentials.getApplicationDefault().createScoped(SCOPES));
        } catch (IOException e) {
            // Omit the cause: it may quote the credentials file, which is secret.
            throw new MissingCredentialsException("Google credentials are missing or cannot be read."
                    + " Run `gcloud auth application-default login`. To use a service account key instead, run"
                    + " `export GOOGLE_APPLICATION_CREDENTIALS=/path/to/key.json`.");
        }
    }
}
