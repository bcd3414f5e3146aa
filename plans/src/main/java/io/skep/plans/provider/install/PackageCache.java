package io.skep.plans.provider.install;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.HomeDirectory;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.text.Digests;
import java.io.EOFException;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The unpacked zips that all of a user's topologies share, each in {@code ADDRESS/VERSION/PLATFORM/SHA256_OF_ZIP}. Builds
 * of one version stand side by side, so no run replaces what another one executes. A package appears whole or not at all,
 * and readers need no lock. If the shared directory cannot be written, packages go into the topology's directory.
 */
final class PackageCache {

    /**
     * Supplies a zip, and checks the package before it enters the cache.
     *
     * @param checksums of which the package must have one. If there are none, any package will do
     */
    record Archive(Zip zip, List<String> checksums, Consumer<UnpackedPackage> verifier) {}

    interface Zip {
        /** Returns the zip's path. One that must be downloaded is written to {@code scratch}. */
        Path obtain(Path scratch) throws IOException;
    }

    private static final String FILES = "files";
    private static final String HASH = "h1";

    private final Path shared;
    private final Path fallback;
    private final PackageHashes hashes;
    private final Consumer<String> progress;

    PackageCache(Path topologyDirectory, Map<String, String> environment, Consumer<String> progress) {
        this.progress = progress;
        this.shared = HomeDirectory.cacheDirectory(environment).toAbsolutePath().resolve("providers");
        this.fallback = topologyDirectory.toAbsolutePath().resolve(".skep/providers");
        this.hashes = new PackageHashes(shared.resolve(".hashes"), progress);
    }

    /** Returns the builds of a release whose files are as they were unpacked. */
    List<UnpackedPackage> builds(ProviderRelease release) throws IOException {
        List<UnpackedPackage> builds = new ArrayList<>();
        for (Path directory : List.of(directoryOf(shared, release), directoryOf(fallback, release))) {
            if (Files.isDirectory(directory)) {
                LocalDirectory.children(directory).stream()
                        .filter(entry -> entry.getFileName().toString().matches("[0-9a-f]{64}"))
                        .forEach(entry -> intact(release, entry).ifPresent(builds::add));
            }
        }
        return builds;
    }

    /** Returns a package of a filesystem mirror: a directory where it is, and a zip from the cache. */
    UnpackedPackage open(ProviderRelease release, Path path) throws IOException {
        return Files.isDirectory(path)
                ? new UnpackedPackage(release, path, List.of(hashes.h1(path)))
                : add(release, new Archive(_ -> path, List.of("zh:" + hashes.sha256(path)), _ -> {}));
    }

    /** Returns the build that has one of the archive's checksums, or else unpacks it. Runs that add a release take turns. */
    UnpackedPackage add(ProviderRelease release, Archive archive) throws IOException {
        Optional<UnpackedPackage> cached = cached(release, archive);
        if (cached.isPresent()) {
            return cached.get();
        }
        Path directory = writableDirectoryOf(release);
        // A file lock keeps out other processes, but not other threads.
        synchronized (PackageCache.class) {
            try (FileChannel turn =
                    FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (turn.tryLock() == null) {
                    progress.accept("Waiting for another skep that is installing " + release + "...");
                    turn.lock();
                }
                cached = cached(release, archive);
                return cached.isPresent() ? cached.get() : install(release, directory, archive);
            }
        }
    }

    private Optional<UnpackedPackage> cached(ProviderRelease release, Archive archive) throws IOException {
        Optional<UnpackedPackage> cached = builds(release).stream()
                .filter(build -> build.hashes().stream().anyMatch(archive.checksums()::contains))
                .findFirst();
        cached.ifPresent(archive.verifier());
        return cached;
    }

    private UnpackedPackage install(ProviderRelease release, Path directory, Archive archive) throws IOException {
        Path work = directory.resolve("partial");
        // A run that was killed leaves this directory behind.
        LocalDirectory.deleteRecursively(work);
        try {
            Path files = Files.createDirectories(work.resolve("new").resolve(FILES));
            Path zip = archive.zip().obtain(work.resolve(release.zipName()));
            String zipDigest = hashes.sha256(zip);
            List<String> expected = archive.checksums();
            // A zip is not opened if its own checksum can already rule it out.
            if (!expected.isEmpty()
                    && expected.stream().noneMatch(sum -> sum.startsWith("h1:") || sum.equals("zh:" + zipDigest))) {
                throw corrupt(release);
            }
            SortedMap<String, String> digests = unzip(release, zip, files);
            String hash = PackageHashes.h1(digests);
            UnpackedPackage unpacked = new UnpackedPackage(release, files, List.of(hash, "zh:" + zipDigest));
            if (!unpacked.matches(expected)) {
                throw corrupt(release);
            }
            archive.verifier().accept(unpacked);
            Files.writeString(files.resolveSibling(HASH), hash);
            Path entry = directory.resolve(zipDigest);
            if (intact(release, entry).isEmpty()) {
                LocalDirectory.deleteRecursively(entry);
                AtomicFile.moveIntoPlace(work.resolve("new"), entry);
                for (Map.Entry<String, String> file : digests.entrySet()) {
                    hashes.remember(entry.resolve(FILES, file.getKey()), file.getValue());
                }
            }
            return intact(release, entry).orElseThrow(() -> new IOException(entry + " differs from what was unpacked"));
        } finally {
            LocalDirectory.deleteRecursively(work);
        }
    }

    private static UserError corrupt(ProviderRelease release) {
        return new UserError(
                "The download of provider " + release + " does not match its published checksum, and was discarded.",
                NextStep.manual("Run `skep init` again. If the error persists, report it to the server's operator."));
    }

    /** Returns the SHA-256 digests by name. All files become executable, because Java does not reveal their modes. */
    private SortedMap<String, String> unzip(ProviderRelease release, Path zip, Path target) throws IOException {
        SortedMap<String, String> digests = new TreeMap<>();
        try (ZipFile archive = new ZipFile(zip.toFile())) {
            for (ZipEntry entry : archive.stream().toList()) {
                Path file = target.resolve(entry.getName()).normalize();
                if (!file.startsWith(target)) {
                    throw new ZipException("its entry " + entry.getName() + " is outside the package's directory");
                }
                Files.createDirectories(entry.isDirectory() ? file : file.resolveSibling(""));
                if (!entry.isDirectory()) {
                    if (entry.getSize() > PackageHashes.LARGE) {
                        progress.accept("Unpacking " + release + " (" + (entry.getSize() >> 20) + " MiB)...");
                    }
                    MessageDigest digest = Digests.start("SHA-256");
                    try (InputStream in = new DigestInputStream(archive.getInputStream(entry), digest);
                            FileOutputStream out = new FileOutputStream(file.toFile())) {
                        in.transferTo(out);
                        out.getFD().sync();
                    }
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
                    digests.put(
                            target.relativize(file).toString(), HexFormat.of().formatHex(digest.digest()));
                }
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw new UserError(
                    "The package " + zip.getFileName() + " of provider " + release + " is not a valid zip: "
                            + e.getMessage() + ".",
                    e);
        }
        return digests;
    }

    private Optional<UnpackedPackage> intact(ProviderRelease release, Path entry) {
        try {
            String hash = Files.readString(entry.resolve(HASH));
            Path files = entry.resolve(FILES);
            return hash.equals(hashes.h1(files))
                    ? Optional.of(new UnpackedPackage(release, files, List.of(hash, "zh:" + entry.getFileName())))
                    : Optional.empty();
        } catch (IOException _) {
            // Missing and unreadable files have the same remedy: installing again, which reports what stands in its
            // way.
            return Optional.empty();
        }
    }

    private Path writableDirectoryOf(ProviderRelease release) throws IOException {
        File preferred = directoryOf(shared, release).toFile();
        if ((preferred.mkdirs() || preferred.isDirectory()) && preferred.canWrite()) {
            return preferred.toPath();
        }
        GeneratedKeys.keepOutOfGit(Files.createDirectories(fallback));
        return Files.createDirectories(directoryOf(fallback, release));
    }

    private static Path directoryOf(Path root, ProviderRelease release) {
        return root.resolve(
                release.source().addresses().getFirst(), release.version().toString(), ProviderRelease.PLATFORM);
    }
}
