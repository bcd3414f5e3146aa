package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.PackageOrigin.Offer;
import io.skep.plans.provider.install.RegistryClient.Link;
import java.io.IOException;
import java.net.URI;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Brings providers from their registries, or from the network mirror, into the cache. Nothing unverified enters it. */
final class ProviderDownloads {

    static final String UNSIGNED_VARIABLE = "SKEP_UNSIGNED_PROVIDERS";

    /**
     * A package that is ready to be locked.
     *
     * @param checksums the checksums of the release's files for all platforms, if a trusted origin listed them
     * @param origin where it came from, for the user
     */
    record Obtained(UnpackedPackage build, List<String> checksums, String origin) {}

    private final Map<String, String> environment;
    private final Consumer<String> progress;
    private final RegistryClient client;
    private final URI defaultRegistry;
    private final Map<ProviderSource, PackageOrigin> origins = new HashMap<>();

    ProviderDownloads(
            Map<String, String> environment, Consumer<String> progress, RegistryClient client, URI defaultRegistry) {
        this.environment = environment;
        this.progress = progress;
        this.client = client;
        this.defaultRegistry = defaultRegistry;
    }

    ProviderVersion newest(ProviderSource source, VersionConstraint constraint) throws IOException {
        PackageOrigin origin = originOf(source);
        List<ProviderVersion> versions = origin.versions();
        String wanted =
                constraint.toString().isEmpty() ? "is usable" : "meets the version constraint \"" + constraint + "\"";
        String newest = versions.stream()
                .max(Comparator.naturalOrder())
                .map(version -> " The newest version is " + version + ".")
                .orElse("");
        return constraint
                .newestOf(versions)
                .orElseThrow(
                        () -> new UserError(
                                "No release of provider " + source + " in " + origin + " " + wanted + "." + newest,
                                NextStep.manual(
                                        "Change the provider's version in required_providers. The constraints of all modules apply.")));
    }

    /**
     * Downloads a release, unless the cache has the very package that its origin offers.
     *
     * @param locked the lock file's checksums, if it has any
     * @param signatureSuffices whether a signed package is accepted although it has none of them
     */
    Obtained obtain(ProviderRelease release, List<String> locked, boolean signatureSuffices, PackageCache cache)
            throws IOException {
        PackageOrigin origin = originOf(release.source());
        Offer offer = origin.offer(release);
        boolean isOriginTrusted =
                offer.signer().isPresent() || origin instanceof NetworkMirror || mayBeUnsigned(release.source());
        if (!isOriginTrusted && locked.isEmpty()) {
            throw new UserError(
                    "Provider " + release + " has no signature that skep can verify: " + origin
                            + " lists no key for it.",
                    NextStep.manual("If you trust it, run `skep init` once with " + UNSIGNED_VARIABLE + "="
                            + release.source() + ". The lock file then guards against changes."));
        }
        PackageCache.Archive archive =
                new PackageCache.Archive(scratch -> client.download(offer.zip(), scratch), offer.checksums(), build -> {
                    if (!build.matches(locked)
                            && !(signatureSuffices && offer.signer().isPresent())) {
                        throw new UserError(build.mismatch(origin), UnpackedPackage.TRUST);
                    }
                });
        return new Obtained(
                cache.add(release, archive),
                isOriginTrusted ? offer.allPlatforms() : List.of(),
                origin + offer.signer().map(key -> ", signed with key " + key).orElse(", without a signature"));
    }

    private boolean mayBeUnsigned(ProviderSource source) {
        return Stream.of(environment.getOrDefault(UNSIGNED_VARIABLE, "").split(",", -1))
                .filter(name -> !name.isBlank())
                .anyMatch(name -> ProviderSource.parse(name.strip()).equals(source));
    }

    private PackageOrigin originOf(ProviderSource source) throws IOException {
        PackageOrigin origin = origins.get(source);
        if (origin == null) {
            String mirror = environment.getOrDefault(NetworkMirror.VARIABLE, "").strip();
            String host = source.host();
            URI server = host.equals(ProviderSource.DEFAULT_HOST) ? defaultRegistry : RegistryClient.serverOf(host);
            origin = mirror.isEmpty()
                    ? ProviderRegistry.discover(server, client, source, progress)
                    : new NetworkMirror(client, Link.ofMirror(NetworkMirror.VARIABLE, mirror), source);
            origins.put(source, origin);
        }
        return origin;
    }
}
