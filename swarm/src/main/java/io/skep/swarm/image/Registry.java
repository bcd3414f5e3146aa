package io.skep.swarm.image;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.ErrorText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Looks up images in their registries through an engine. */
public final class Registry {

    /**
     * The errors with which a registry says that it has no such image, from the distribution
     * specification. The message is matched because the engine's HTTP status for these errors
     * differs by version.
     */
    private static final Pattern MISSING = Pattern.compile("manifest unknown|name unknown");

    private Registry() {}

    /** The result of an image lookup. */
    public sealed interface LookupResult {

        /**
         * The registry has the image.
         *
         * @param digest the image's digest, or an empty string if the registry does not report it
         * @param platforms the platforms that the image supports, or an empty list if the registry does not report them
         */
        record Resolved(String digest, List<Platform> platforms) implements LookupResult {}

        /**
         * The registry does not have the image, denied access or did not respond. {@code reason} names the engine and
         * the cause. {@code isMissing} is true only if the registry said that it has no such image.
         */
        record Unresolved(String reason, boolean isMissing) implements LookupResult {}
    }

    /** Looks up an image in its registry through an engine, using the given credentials. */
    public static LookupResult lookUp(EngineReader engine, ImageName image, RegistryAuth auth)
            throws InterruptedException {
        try {
            JsonNode response = engine.get(image.distributionPath(), auth);
            List<Platform> platforms = new ArrayList<>();
            response.path("Platforms").forEach(platform -> platforms.add(Platform.of(platform)));
            return new LookupResult.Resolved(
                    response.path("Descriptor").path("digest").asString(""),
                    platforms.stream().filter(Platform::isKnown).distinct().toList());
        } catch (RemoteException e) {
            return new LookupResult.Unresolved(
                    ErrorText.of(e),
                    e instanceof EngineError error
                            && MISSING.matcher(error.engineMessage()).find());
        }
    }

    /** Returns this machine's credentials for an image's registry, or {@link RegistryAuth#NONE} if it has none. */
    public static RegistryAuth authFor(ReadContext context, ImageName image)
            throws RemoteException, InterruptedException {
        String server = image.server();
        Optional<RegistryCredentials> credentials = context.registryCredentials(server);
        return credentials.map(found -> RegistryAuth.of(server, found)).orElse(RegistryAuth.NONE);
    }
}
