package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.RegistryClient.Link;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** A server from which one provider is downloaded. Its {@code toString()} names it in messages. */
sealed interface PackageOrigin permits ProviderRegistry, NetworkMirror {

    /**
     * A zip for this platform.
     *
     * @param checksums the package must have one of them, unless there are none
     * @param allPlatforms the checksums of the release's other files, which a lock file may take over
     * @param signer the ID of the key whose signature of all these checksums was verified
     */
    record Offer(Link zip, List<String> checksums, List<String> allPlatforms, Optional<String> signer) {}

    List<ProviderVersion> versions() throws IOException;

    Offer offer(ProviderRelease release) throws IOException;

    default UserError noProvider(ProviderSource source) {
        return new UserError(
                "Provider " + source + " is not in " + this + ".",
                NextStep.manual("Check the provider's source in required_providers."
                        + " Without a source, skep looks in the namespace hashicorp."));
    }

    default UserError noPackage(ProviderRelease release, Collection<String> platforms) {
        return platforms.isEmpty()
                ? new UserError("Provider " + release + " is not in " + this + ".", NextStep.skep("init", "-upgrade"))
                : new UserError(
                        "Provider " + release + " has no package for " + ProviderRelease.PLATFORM + " in " + this
                                + ", only for " + String.join(", ", platforms) + ".",
                        NextStep.manual("Require another version, or put a build for this platform in "
                                + FilesystemMirror.VARIABLE + "."));
    }
}
