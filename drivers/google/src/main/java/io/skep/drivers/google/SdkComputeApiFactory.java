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

    private static final List<String> SCOPE = List.of("https://www.googleapis.com/auth/compute");

    private record Place(String project, Optional<String> endpoint) {}

    private final Map<Place, ComputeApi> opened = new ConcurrentHashMap<>();
    private final Pace pace;

    SdkComputeApiFactory(Pace pace) {
        this.pace = pace;
    }

    @Override
    public ComputeApi of(String project, Optional<String> endpoint) throws RemoteException {
        Place place = new Place(project, endpoint);
        ComputeApi there = opened.get(place);
        return there == null ? open(place) : there;
    }

    private synchronized ComputeApi open(Place place) throws RemoteException {
        ComputeApi there = opened.get(place);
        if (there != null) {
            return there;
        }
        CredentialsProvider credentials = place.endpoint().isPresent() ? NoCredentialsProvider.create() : own();
        try {
            ComputeApi cloud = new GoogleApiConfig(credentials, place.endpoint(), pace).open(place.project());
            opened.put(place, cloud);
            return cloud;
        } catch (IOException failed) {
            throw new RemoteException("Cannot initialize the Compute Engine client: " + failed.getMessage(), false, failed);
        }
    }

    private static CredentialsProvider own() throws RemoteException {
        try {
            return FixedCredentialsProvider.create(
                    GoogleCredentials.getApplicationDefault().createScoped(SCOPE));
        } catch (IOException missing) {
            // Omit the cause: it may quote the credentials file, which is secret.
            throw new MissingCredentialsException("Google credentials are missing or cannot be read." + " Run `gcloud auth application-default login`. To use a service account key instead, run" + " `export GOOGLE_APPLICATION_CREDENTIALS=/path/to/key.json`.");
        }
    }
}
