package io.skep.swarm.image;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.RetryPolicy;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** Looks up images in their registries through an engine. */
public final class Registry {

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

        /** The registry does not have the image, denied access or did not respond to the engine of {@code host}. */
        record Unresolved(String host, PullFailure failure) implements LookupResult {

            /** Returns the engine and the registry's answer. */
            public String reason() {
                return host + ": " + failure.answer();
            }

            /** Returns whether the registry said that it has no such image. */
            public boolean isMissing() {
                return failure.cause() == PullFailure.Cause.MISSING;
            }
        }
    }

    /** What registries have answered during one refresh. */
    private record Answers(
            Map<Question, Answer<LookupResult>> lookups, Map<Question, Answer<Optional<String>>> digests) {
        static Answers of(ReadContext context) {
            return context.cache()
                    .computeIfAbsent(
                            Answers.class, () -> new Answers(new ConcurrentHashMap<>(), new ConcurrentHashMap<>()));
        }
    }

    private record Question(String host, ImageName image, boolean isAnonymous) {}

    /** Services are read in parallel, so the others wait for the first one that asks. */
    private static final class Answer<T> {
        private Optional<T> value = Optional.empty();

        synchronized T get(RetryPolicy.Probe<T, RuntimeException> ask) throws InterruptedException {
            if (value.isEmpty()) {
                value = Optional.of(ask.run());
            }
            return value.orElseThrow();
        }
    }

    /** Looks up an image once for each refresh, however many services run it. Docker Hub counts each lookup as a pull. */
    public static LookupResult lookUp(ReadContext context, EngineReader engine, ImageName image, RegistryAuth auth)
            throws InterruptedException {
        return Answers.of(context)
                .lookups()
                .computeIfAbsent(
                        new Question(engine.host(), image, auth.equals(RegistryAuth.NONE)), _ -> new Answer<>())
                .get(() -> lookUp(engine, image, auth));
    }

    /** Returns the digest of a tag if a host can learn it without using up a pull. See {@link DockerHub}. */
    public static Optional<String> freeDigest(ReadContext context, Address host, ImageName tag, boolean isAnonymous)
            throws InterruptedException {
        return Answers.of(context)
                .digests()
                .computeIfAbsent(new Question(host.label(), tag, isAnonymous), _ -> new Answer<>())
                .get(() -> tag.isOnDockerHub() ? askDockerHub(context, host, tag, isAnonymous) : Optional.empty());
    }

    private static Optional<String> askDockerHub(ReadContext context, Address host, ImageName tag, boolean isAnonymous)
            throws InterruptedException {
        try {
            // A mirror answers in place of Docker Hub, which the host may not even reach.
            if (HostEngines.reader(context, host).info().hasRegistryMirror()) {
                return Optional.empty();
            }
            Optional<RegistryCredentials> login =
                    isAnonymous ? Optional.empty() : context.registryCredentials(tag.server());
            return DockerHub.digestIn(context.connectReadOnly(host).query(DockerHub.PUBLIC.digestQuery(tag, login)));
        } catch (RemoteException _) {
            // The engine's lookup follows, and reports what is wrong.
            return Optional.empty();
        }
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
            return new LookupResult.Unresolved(engine.host(), PullFailure.of(image, e));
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
