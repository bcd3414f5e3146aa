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

/** Google's client with the credentials that Google's own programs use too; they are only ever handed to the client. */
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
            throw new RemoteException("Google's client does not start: " + failed.getMessage(), false, failed);
        }
    }

    private static CredentialsProvider own() throws RemoteException {
        try {
            return FixedCredentialsProvider.create(
                    GoogleCredentials.getApplicationDefault().createScoped(SCOPE));
        } catch (IOException missing) {
            // The cause may quote the file it read, and that is secret.
            throw new MissingCredentialsException("There are no Google credentials here, or they cannot be read. Type:"
                    + " gcloud auth application-default login, or, with a service account's key file:"
                    + " export GOOGLE_APPLICATION_CREDENTIALS=/path/to/key.json");
        }
    }
}
