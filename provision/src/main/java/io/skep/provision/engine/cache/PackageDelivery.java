package io.skep.provision.engine.cache;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.bundle.BundlePart;
import io.skep.provision.engine.cache.PendingDownloads.PackageFile;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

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
     * @param listDownloads see {@link io.skep.provision.engine.installer.EngineInstaller#listDownloads}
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
                    .progress("warning: cannot use the package cache in " + cache.directory() + ": " + e.getMessage());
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
}
