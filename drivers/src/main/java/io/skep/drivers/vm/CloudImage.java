package io.skep.drivers.vm;

import io.skep.drivers.LocalMutex;
import io.skep.drivers.Site;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.HomeDirectory;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The disk image that virtual machines boot from: a local file, or a URL that is downloaded once into a local cache.
 * Safe for concurrent use by threads and processes.
 *
 * @param source a file path, or an http or https URL
 * @param checksum a SHA-256 or SHA-512 checksum in hexadecimal, or the URL or path of a list such as {@code
 *     SHA512SUMS}; if empty, the image is not verified
 */
public record CloudImage(String source, Optional<String> checksum) {

    private static final String DEBIAN = "https://cloud.debian.org/images/cloud/trixie/latest/";

    /** Returns the Debian 13 image for amd64. */
    public static CloudImage debian() {
        return new CloudImage(DEBIAN + "debian-13-genericcloud-amd64.qcow2", Optional.of(DEBIAN + "SHA512SUMS"));
    }

    /**
     * Returns skep's cache directory, which all of a user's topologies share: {@code skep} in XDG_CACHE_HOME, or {@code
     * ~/.cache/skep}.
     */
    public static Path cacheDirectory() {
        return HomeDirectory.cacheDirectory(System.getenv());
    }

    /**
     * Returns a short ID of the image, for naming files that are derived from it. The ID changes when a local image
     * file changes.
     */
    public String id(Site site) {
        try {
            if (isRemote(source)) {
                // Include the checksum: a file downloaded with another checksum, or with none, was never verified
                // against this one.
                return Sha256.hex(source + checksum.orElse("")).substring(0, 12);
            }
            Path file = requireLocalFile(site);
            String fingerprint = file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
            return Sha256.hex(fingerprint).substring(0, 12);
        } catch (IOException e) {
            throw new UserError("Cannot read the image " + source + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the complete, verified image file. A remote image is downloaded into {@code directory} unless it is
     * already there.
     */
    public Path fetch(Site site, Path directory) throws RemoteException, InterruptedException {
        try {
            if (!isRemote(source)) {
                Path file = requireLocalFile(site);
                expectedChecksum(site).ifPresent(sum -> sum.verify(file, source));
                return file;
            }
            Path file = directory.resolve(id(site) + "-" + fileName());
            Files.createDirectories(directory);
            return LocalMutex.withLock(directory.resolve(file.getFileName() + ".lock"), () -> {
                if (!Files.exists(file)) {
                    new Download(URI.create(source), file, site::progress).run(expectedChecksum(site));
                }
                return file;
            });
        } catch (IOException e) {
            throw new RemoteException("Cannot download the image " + source + ": " + FailureMessage.of(e), true, e);
        }
    }

    private Optional<Checksum> expectedChecksum(Site site) throws IOException, InterruptedException {
        if (checksum.isEmpty() || Checksum.isValid(checksum.get())) {
            return checksum.map(Checksum::new);
        }
        String list = checksum.get();
        String lines = isRemote(list) ? Download.fetchText(URI.create(list)) : UserFiles.readText(site.path(list));
        return Optional.of(Checksum.findInList(lines, fileName())
                .orElseThrow(() -> new UserError("The checksum list " + list + " has no entry for " + fileName()
                        + ". Set checksum to the image's own checksum, or use another image.")));
    }

    private Path requireLocalFile(Site site) {
        Path file = site.path(source);
        if (!Files.isRegularFile(file)) {
            throw new UserError("The image " + file
                    + " does not exist. Set image = to the path or URL of a cloud image, or omit it to use Debian's.");
        }
        return file;
    }

    private String fileName() {
        return source.substring(source.lastIndexOf('/') + 1).replaceAll("[^A-Za-z0-9._-].*", "");
    }

    private static boolean isRemote(String location) {
        return location.startsWith("http://") || location.startsWith("https://");
    }
}
