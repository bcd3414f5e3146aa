package io.skep.plans.provider.install;

import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.ProviderDownloads.Obtained;
import io.skep.plans.provider.install.ProviderLock.Pin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Selects and downloads providers, so that {@link ProviderPackages} finds them, and records them in the lock file. That file
 * changes only if every provider was installed, and never loses a block. The network is used only for what is neither in
 * the filesystem mirror, nor locked and cached or installed by Terraform.
 */
public final class ProviderInstaller {

    private final Path directory;
    private final PinPolicy policy;
    private final Consumer<String> progress;
    private final ProviderDownloads downloads;
    private final FilesystemMirror mirror;
    private final PackageCache cache;

    public ProviderInstaller(
            Path directory, Map<String, String> environment, PinPolicy policy, Consumer<String> progress) {
        this(
                directory,
                environment,
                policy,
                progress,
                new ProviderDownloads(
                        environment,
                        progress,
                        new RegistryClient(environment, progress),
                        URI.create("https://" + ProviderSource.DEFAULT_HOST)));
    }

    ProviderInstaller(
            Path directory,
            Map<String, String> environment,
            PinPolicy policy,
            Consumer<String> progress,
            ProviderDownloads downloads) {
        this.directory = directory;
        this.policy = policy;
        this.progress = progress;
        this.downloads = downloads;
        this.mirror = FilesystemMirror.of(directory, environment);
        this.cache = new PackageCache(directory, environment, progress);
    }

    /**
     * Installs providers. Without any, the lock file is not even read.
     *
     * @param required the version constraints of all modules, by source address
     */
    public void install(Map<String, ? extends List<String>> required) {
        Map<ProviderSource, List<String>> constraints = new TreeMap<>(Comparator.comparing(ProviderSource::toString));
        required.forEach((source, texts) -> constraints
                .computeIfAbsent(ProviderSource.parse(source), _ -> new ArrayList<>())
                .addAll(texts));
        List<Pin> changed = new ArrayList<>();
        constraints.forEach((source, texts) -> {
            Optional<Pin> previous = ProviderLock.read(directory).pin(source);
            try {
                Pin pin = install(source, VersionConstraint.allOf(texts), previous);
                if (!previous.equals(Optional.of(pin))) {
                    changed.add(pin);
                }
            } catch (UserError e) {
                List<ProviderSource> known = new ArrayList<>(constraints.keySet());
                known.remove(source);
                known.addAll(ProviderPackages.known(directory, mirror));
                String suggestion = source.suggestion(known);
                throw suggestion.isEmpty()
                        ? e
                        : new UserError(
                                e.getMessage() + suggestion, e, e.nextSteps().toArray(NextStep[]::new));
            }
        });
        if (policy != PinPolicy.READ_ONLY && !changed.isEmpty()) {
            write(changed);
        }
    }

    /** Returns whether the lock file has a provider besides these. If it has, the state may still use that one. */
    public boolean locksMoreThan(Set<String> required) {
        List<String> addresses = required.stream()
                .flatMap(source -> ProviderSource.parse(source).addresses().stream())
                .toList();
        return !addresses.containsAll(ProviderLock.read(directory).addresses());
    }

    /** Installs a provider that only the state uses. The lock file changes only if an upgrade finds another version there. */
    public void installForState(ProviderSource source, String version) {
        Optional<Pin> previous = ProviderLock.read(directory).pin(source);
        Pin pin = install(source, VersionConstraint.parse(version), previous);
        if (previous.filter(locked -> !locked.version().equals(pin.version())).isPresent()) {
            write(List.of(pin));
        }
    }

    private void write(List<Pin> changed) {
        ProviderLock.update(directory, changed);
        progress.accept("Wrote " + ProviderLock.FILE + ". Commit it, so that everyone uses the same providers.");
    }

    private Pin install(ProviderSource source, VersionConstraint constraint, Optional<Pin> previous) {
        try {
            return installAndPin(source, constraint, previous);
        } catch (IOException e) {
            throw ProviderPackages.failure("install", source, e);
        }
    }

    private Pin installAndPin(ProviderSource source, VersionConstraint constraint, Optional<Pin> previous)
            throws IOException {
        ProviderVersion version = select(source, constraint, previous);
        ProviderRelease release = new ProviderRelease(source, version);
        Optional<Pin> locked = previous.filter(pin -> pin.version().equals(version));
        if (locked.isPresent()
                && policy != PinPolicy.UPGRADE
                && FilesystemMirror.ofTerraform(directory)
                        .locked(source, locked.get(), cache)
                        .isPresent()) {
            progress.accept("Using " + release + " from " + FilesystemMirror.OF_TERRAFORM);
            return locked.get(); // The lock file stays as Terraform wrote it.
        }
        Obtained obtained = obtain(release, locked);
        Optional<Pin> kept = locked.filter(pin -> obtained.build().matches(pin.hashes()));
        List<String> hashes = new ArrayList<>(obtained.checksums());
        hashes.add(obtained.build().runnable().hash());
        kept.ifPresent(pin -> hashes.addAll(pin.hashes()));
        String replaced = previous.filter(_ -> locked.isEmpty())
                .map(pin -> " instead of " + pin.version())
                .orElse("");
        progress.accept("Using " + release + replaced + " from " + obtained.origin());
        if (!kept.equals(locked)) {
            progress.accept(
                    "This is the version that Terraform locked, but OpenTofu's build, which has other checksums.");
        }
        return new Pin(
                kept.map(Pin::address).orElse(source.addresses().getFirst()), version, constraint.toString(), hashes);
    }

    private ProviderVersion select(ProviderSource source, VersionConstraint constraint, Optional<Pin> previous)
            throws IOException {
        if (previous.isPresent() && policy != PinPolicy.UPGRADE) {
            return ProviderPackages.lockedVersion(source, previous.get(), constraint);
        }
        if (policy == PinPolicy.READ_ONLY) {
            throw new UserError(
                    ProviderLock.FILE + " does not lock provider " + source
                            + ", and -lockfile=readonly forbids changing it.",
                    NextStep.skep("init"));
        }
        Optional<ProviderVersion> mirrored =
                constraint.newestOf(mirror.packages(source).keySet());
        if (mirrored.isPresent()) {
            return mirrored.get();
        }
        progress.accept("Finding " + (source + " " + constraint).strip() + "..." + mirror.describe(source));
        return downloads.newest(source, constraint);
    }

    private Obtained obtain(ProviderRelease release, Optional<Pin> locked) throws IOException {
        List<String> trusted = locked.map(Pin::hashes).orElse(List.of());
        List<UnpackedPackage> mirrored = mirror.builds(release, cache);
        for (UnpackedPackage build : mirrored) {
            if (build.matches(trusted)) {
                return new Obtained(build, List.of(), FilesystemMirror.VARIABLE);
            }
        }
        for (UnpackedPackage build : cache.builds(release)) {
            // Without checksums in the lock file, only its origin can vouch for a cached package.
            if (!trusted.isEmpty() && build.matches(trusted)) {
                return new Obtained(build, List.of(), "the cache");
            }
        }
        // OpenTofu builds HashiCorp's providers itself, so they cannot match what Terraform has locked.
        boolean rebuilt = policy != PinPolicy.READ_ONLY
                && locked.filter(pin -> pin.address().startsWith(ProviderSource.TERRAFORM_HOST + "/hashicorp/"))
                        .isPresent();
        progress.accept("Installing " + release + "...");
        try {
            return downloads.obtain(release, trusted, rebuilt, cache);
        } catch (UserError e) {
            throw mirrored.isEmpty()
                    ? e
                    : new UserError(
                            mirrored.getFirst().mismatch(FilesystemMirror.VARIABLE) + " " + e.getMessage(),
                            e,
                            UnpackedPackage.TRUST);
        }
    }
}
