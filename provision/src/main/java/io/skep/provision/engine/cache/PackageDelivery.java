package io.skep.provision.engine.cache;

import static io.skep.plans.warning.ProgressWarnings.HOST_STEP_INCOMPLETE;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.bundle.BundlePart;
import io.skep.provision.bundle.FileDigest;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives a host its engine packages from the {@link PackageCache}, if it reaches skep faster than its mirror. The first
 * host that needs a package downloads it for all, so skep itself never contacts a mirror. The package manager downloads
 * whatever was not delivered, so a failure here is only a warning.
 */
public final class PackageDelivery {

    /** A download that is this short leaves nothing to gain. */
    private static final Duration SHORT_DOWNLOAD = Duration.ofSeconds(2);

    private static final int SAMPLE_BYTES = 2_000_000;
    private static final Duration LONGEST_SAMPLE = Duration.ofSeconds(5);

    /** Discards its input. The connection is not compressed, so a sample of zeros is as slow as any other. */
    static final Command RECEIVE_SAMPLE = Command.readOnly("sh", "-c", "cat > /dev/null");

    /** apt checks only the size of a package that it finds in its directory, so the checksum is checked here. */
    static final String VERIFY_AND_RENAME = """
            cd "$1" || exit 1
            shift
            status=0
            while [ $# -gt 0 ]; do
              if [ "$(sha256sum < "skep-$1")" = "$1  -" ]; then
                chmod 644 "skep-$1" && mv -f "skep-$1" "$2" || status=1
              else
                rm -f "skep-$1"
                echo "$2 does not have the checksum that the package index lists" >&2
                status=1
              fi
              shift 2
            done
            exit $status
            """;

    /** The downloads in progress in this process, by the cache file of their largest package. */
    private static final Map<Path, CountDownLatch> DOWNLOADS = new ConcurrentHashMap<>();

    /** Makes the host's package manager download the packages that it lacks. */
    public interface HostDownload {
        void run() throws RemoteException, InterruptedException;
    }

    private final EngineHost host;
    private final PackageCache cache;
    private final PendingDownloads pending;

    private PackageDelivery(EngineHost host, PackageCache cache, PendingDownloads pending) {
        this.host = host;
        this.cache = cache;
        this.pending = pending;
    }

    /**
     * Delivers the packages, or does nothing if the host is better off with its mirror.
     *
     * @param listDownloads see {@link io.skep.provision.engine.installer.EngineInstaller.Cacheable#listDownloads}
     */
    public static void deliver(EngineHost host, Command listDownloads, HostDownload download)
            throws RemoteException, InterruptedException {
        Optional<Path> directory = host.context().cacheDirectory();
        if (directory.isEmpty()) {
            return;
        }
        Optional<PendingDownloads> pending =
                PendingDownloads.parse(host.connection().query(listDownloads).stdout());
        if (pending.isPresent()) {
            PackageCache cache = new PackageCache(
                    directory.get().resolve("packages"), host.context().now());
            PackageDelivery delivery = new PackageDelivery(host, cache, pending.get());
            if (delivery.isFasterThanMirror()) {
                delivery.share(download);
            }
        }
    }

    /** Sends a sample, and gives it as long as the mirror would take for it. */
    private boolean isFasterThanMirror() throws InterruptedException {
        if (pending.mirrorTime(pending.totalSize()).compareTo(SHORT_DOWNLOAD) <= 0) {
            return false;
        }
        Duration limit = Collections.min(List.of(pending.mirrorTime(SAMPLE_BYTES), LONGEST_SAMPLE));
        try {
            return host.connection()
                    .query(RECEIVE_SAMPLE.withInput(new byte[SAMPLE_BYTES]).withTimeout(TimeLimits.exactly(limit)))
                    .isSuccess();
        } catch (RemoteException _) {
            // The sample timed out. If the connection is broken instead, the installation reports that.
            return false;
        }
    }

    private void share(HostDownload download) throws RemoteException, InterruptedException {
        Path key = cache.directory().resolve(pending.files().getFirst().sha256());
        CountDownLatch own = new CountDownLatch(1);
        try {
            if (!findCached().keySet().containsAll(pending.files())) {
                CountDownLatch other = DOWNLOADS.putIfAbsent(key, own);
                if (other != null) {
                    host.context().progress("waiting for another host to download the engine packages");
                    other.await();
                }
            }
            Map<PackageFile, Path> cached = findCached();
            upload(cached);
            if (own.equals(DOWNLOADS.get(key)) && !cached.keySet().containsAll(pending.files())) {
                download.run();
                collect(pending.files().stream()
                        .filter(file -> !cached.containsKey(file))
                        .toList());
            }
        } catch (IOException e) {
            host.context()
                    .warnNow(
                            HOST_STEP_INCOMPLETE,
                            "cannot use the package cache in " + cache.directory() + ": " + e.getMessage());
        } finally {
            DOWNLOADS.remove(key, own);
            own.countDown();
        }
    }

    private Map<PackageFile, Path> findCached() throws IOException {
        Map<PackageFile, Path> cached = new LinkedHashMap<>();
        for (PackageFile file : pending.files()) {
            cache.find(file).ifPresent(path -> cached.put(file, path));
        }
        return cached;
    }

    private void upload(Map<PackageFile, Path> cached) throws IOException, InterruptedException {
        if (cached.isEmpty()) {
            return;
        }
        long size = cached.keySet().stream().mapToLong(PackageFile::size).sum();
        host.context().progress("copying the engine packages from the cache, " + BundlePart.formatMegabytes(size));
        List<String> args = new ArrayList<>(List.of("sh", "-c", VERIFY_AND_RENAME, "sh", pending.directory()));
        try {
            for (Map.Entry<PackageFile, Path> entry : cached.entrySet()) {
                PackageFile file = entry.getKey();
                host.connection().upload(entry.getValue(), pending.directory() + "skep-" + file.sha256());
                args.addAll(List.of(file.sha256(), file.name()));
            }
            EngineFiles.requireSuccess(host.connection().run(Command.mutating(args.toArray(String[]::new))));
        } catch (RemoteException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** A package that the host failed to download is skipped, because the installation reports why. */
    private void collect(List<PackageFile> files) throws IOException, InterruptedException {
        try {
            for (PackageFile file : files) {
                Optional<byte[]> content = host.connection().download(pending.directory() + file.name());
                if (content.isPresent()) {
                    cache.store(file, content.get());
                    cache.removeUnused();
                }
            }
        } catch (RemoteException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * A directory of packages, each named after its SHA-256. A host asks only for checksums from its own signed index, so
     * no host can make another install anything else. Several processes may share the directory.
     */
    private record PackageCache(Path directory, Instant now) {

        private static final Duration RETENTION = Duration.ofDays(30);

        /** The modification times of the files that this process has hashed. Every host checks its own copy as well. */
        private static final Map<Path, FileTime> VERIFIED = new HashMap<>();

        /** Returns a package's file, or empty if it is missing or damaged. */
        Optional<Path> find(PackageFile file) throws IOException {
            Path path = directory.resolve(file.sha256());
            synchronized (VERIFIED) {
                if (!Files.isRegularFile(path)) {
                    return Optional.empty();
                }
                if (!Files.getLastModifiedTime(path).equals(VERIFIED.get(path))) {
                    if (!isIntact(path, file)) {
                        return Optional.empty();
                    }
                    Files.setLastModifiedTime(path, FileTime.from(now));
                    VERIFIED.put(path, Files.getLastModifiedTime(path));
                }
                return Optional.of(path);
            }
        }

        /** Adds a package atomically. Fails if the content is not what the index describes. */
        void store(PackageFile file, byte[] content) throws IOException {
            Path partial = Files.createTempFile(Files.createDirectories(directory), "partial-", "");
            try {
                Files.write(partial, content);
                if (!isIntact(partial, file)) {
                    throw new IOException(file.name() + " does not have the checksum that the package index lists");
                }
                Files.setLastModifiedTime(partial, FileTime.from(now));
                AtomicFile.moveIntoPlace(partial, directory.resolve(file.sha256()));
            } finally {
                Files.deleteIfExists(partial);
            }
        }

        /** Deletes the packages that no host has needed for a month. */
        void removeUnused() throws IOException {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    if (isUnused(file)) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }

        private boolean isUnused(Path file) throws IOException {
            try {
                return Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(RETENTION));
            } catch (NoSuchFileException _) {
                // Another download has just renamed or deleted it.
                return false;
            }
        }

        private static boolean isIntact(Path path, PackageFile file) throws IOException {
            return FileDigest.of(path).equals(new FileDigest(file.size(), file.sha256()));
        }
    }

    /**
     * The packages that a host still has to download, as {@link
     * io.skep.provision.engine.installer.EngineInstaller.Cacheable#listDownloads} reports them.
     *
     * @param directory where the package manager looks for downloaded packages, with a trailing slash
     * @param files the packages, largest first
     * @param mirrorRate the bytes per second at which the host received a sample from its mirror; at least 1
     */
    private record PendingDownloads(String directory, List<PackageFile> files, long mirrorRate) {

        private static final Pattern DIRECTORY = Pattern.compile("(?m)^directory (/\\S*/)$");
        private static final Pattern PACKAGE =
                Pattern.compile("(?m)^package (\\w[\\w.+~%-]*) (\\d{1,9}) ([0-9a-f]{64})$");
        private static final Pattern MIRROR = Pattern.compile("(?m)^mirror (\\d{1,10}) (\\d{1,9})$");

        /** Returns empty if there is nothing to download. */
        static Optional<PendingDownloads> parse(String output) {
            Matcher directory = DIRECTORY.matcher(output);
            Matcher mirror = MIRROR.matcher(output);
            List<PackageFile> files = PACKAGE.matcher(output)
                    .results()
                    .map(line -> new PackageFile(line.group(1), Long.parseLong(line.group(2)), line.group(3)))
                    .sorted(Comparator.comparingLong(PackageFile::size).reversed())
                    .toList();
            if (files.isEmpty() || !directory.find() || !mirror.find()) {
                return Optional.empty();
            }
            long rate = Long.parseLong(mirror.group(1)) * 1000 / Math.max(1, Long.parseLong(mirror.group(2)));
            return Optional.of(new PendingDownloads(directory.group(1), files, Math.max(1, rate)));
        }

        /** Returns how long the mirror would take to deliver this many bytes. */
        Duration mirrorTime(long bytes) {
            return Duration.ofMillis(bytes * 1000 / mirrorRate);
        }

        long totalSize() {
            return files.stream().mapToLong(PackageFile::size).sum();
        }
    }

    /** A package, with the size and checksum that the host's signed package index gives for it. */
    private record PackageFile(String name, long size, String sha256) {}
}
