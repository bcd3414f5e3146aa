package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.ProviderLock.Pin;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the provider packages that are on this machine. It never uses the network. Thread-safe. */
public final class ProviderPackages {

    private final Path directory;
    private final FilesystemMirror mirror;
    private final PackageCache cache;

    /**
     * Creates a finder that reports slow work.
     *
     * @param progress is told when a large package of the filesystem mirror is first hashed or
     *     unpacked, which can take many seconds
     */
    public ProviderPackages(Path topologyDirectory, Map<String, String> environment, Consumer<String> progress) {
        this.directory = topologyDirectory;
        this.mirror = FilesystemMirror.of(topologyDirectory, environment);
        this.cache = new PackageCache(topologyDirectory, environment, progress);
    }

    /**
     * Returns the locked version of a provider, with a verified checksum. If the provider is not locked, returns the
     * newest allowed version in the filesystem mirror, or else a cached version that the constraint names exactly.
     *
     * @throws UserError if there is no such package
     */
    public ProviderPackage find(ProviderSource source, VersionConstraint constraint) {
        Optional<Pin> pin = ProviderLock.read(directory).pin(source);
        try {
            Optional<ProviderVersion> version = pin.isPresent()
                    ? Optional.of(lockedVersion(source, pin.get(), constraint))
                    : constraint
                            .newestOf(mirror.packages(source).keySet())
                            .or(() -> constraint.exact().filter(constraint::allows));
            List<UnpackedPackage> builds = new ArrayList<>();
            if (version.isPresent()) {
                ProviderRelease release = new ProviderRelease(source, version.get());
                builds.addAll(mirror.builds(release, cache));
                builds.addAll(cache.builds(release));
            }
            // If no build matches the lock file, look among those that Terraform or OpenTofu
            // installed.
            if (pin.isPresent()
                    && builds.stream()
                            .noneMatch(build -> build.matches(pin.get().hashes()))) {
                FilesystemMirror.ofTerraform(directory)
                        .locked(source, pin.get(), cache)
                        .ifPresent(builds::add);
            }
            if (builds.isEmpty()) {
                String wanted = version.map(String::valueOf).orElse(constraint.toString());
                throw new UserError(
                        "Provider " + (source + " " + wanted).strip() + " is not installed."
                                + source.suggestion(known(directory, mirror)) + mirror.describe(source),
                        pin.isPresent() || constraint.exact().isEmpty()
                                ? List.of(NextStep.skep("init"))
                                : List.of(
                                        NextStep.manual("If only the state still uses " + source
                                                + ", add it to required_providers."),
                                        NextStep.skep("init")));
            }
            return builds.stream()
                    .filter(build -> build.matches(pin.map(Pin::hashes).orElse(List.of())))
                    .findFirst()
                    .orElseThrow(() -> new UserError(
                            builds.getFirst().mismatch(builds.getFirst().directory()), NextStep.skep("init")))
                    .runnable();
        } catch (IOException e) {
            throw failure("read", source, e);
        }
    }

    /** Returns a map from each checksum in a provider's lock file entry to the locked version. */
    public static SortedMap<String, String> lockedHashes(Path directory, ProviderSource source) {
        SortedMap<String, String> versions = new TreeMap<>();
        ProviderLock.read(directory)
                .pin(source)
                .ifPresent(pin -> pin.hashes()
                        .forEach(hash -> versions.put(hash, pin.version().toString())));
        return versions;
    }

    /** Returns the providers that are locked or in the mirror. */
    static List<ProviderSource> known(Path directory, FilesystemMirror mirror) {
        return ProviderSource.at(Stream.concat(ProviderLock.read(directory).addresses().stream(), mirror.addresses()));
    }

    /** Returns the locked version, or fails if the constraint does not allow it. */
    static ProviderVersion lockedVersion(ProviderSource source, Pin pin, VersionConstraint constraint) {
        // An empty constraint allows no pre-release. It is not checked, so that a locked
        // pre-release stays usable.
        if (!constraint.toString().isEmpty() && !constraint.allows(pin.version())) {
            throw new UserError(
                    ProviderLock.FILE + " locks provider " + source + " at " + pin.version()
                            + ", which the version constraint \"" + constraint + "\" does not allow.",
                    NextStep.skep("init", "-upgrade"));
        }
        return pin.version();
    }

    static UserError failure(String verb, ProviderSource source, IOException cause) {
        String file = cause instanceof FileSystemException failed ? failed.getFile() + ": " : "";
        return new UserError(
                "Cannot " + verb + " provider " + source + ": " + file + UserFiles.reason(cause) + ".", cause);
    }
}
