package io.skep.swarm.image;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Looks up images in their registries through an engine. */
public final class Registry {

    private Registry() {}

    /** The result of an image lookup. */
    public sealed interface Answer {

        /**
         * The registry has the image.
         *
         * @param digest the image's digest, or an empty string if the registry does not report it
         * @param platforms the platforms that the image supports, or an empty list if the registry does not report them
         */
        record Known(String digest, List<Platform> platforms) implements Answer {}

        /**
         * The registry does not have the image, denied access or did not respond. {@code reason} names the engine and
         * the cause.
         */
        record Unknown(String why) implements Answer {}
    }

    /** Looks up an image in its registry through an engine, using the given credentials. */
    public static Answer ask(EngineReader engine, ImageName image, RegistryAuth auth) throws InterruptedException {
        try {
            JsonNode told = engine.get(image.distribution(), auth);
            List<Platform> platforms = new ArrayList<>();
            told.path("Platforms").forEach(each -> platforms.add(Platform.of(each)));
            return new Answer.Known(
                    told.path("Descriptor").path("digest").asString(""),
                    platforms.stream().filter(Platform::known).distinct().toList());
        } catch (RemoteException refused) {
            return new Answer.Unknown(ErrorText.of(refused));
        }
    }

    /** Returns this machine's credentials for an image's registry, or {@link RegistryAuth#NONE} if it has none. */
    public static RegistryAuth auth(ReadContext window, ImageName image) throws RemoteException, InterruptedException {
        String server = image.server();
        Optional<RegistryCredentials> login = window.login(server);
        return login.map(known -> RegistryAuth.of(server, known)).orElse(RegistryAuth.NONE);
    }
}
