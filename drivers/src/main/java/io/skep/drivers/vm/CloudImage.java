package io.skep.drivers.vm;

import io.skep.drivers.LocalMutex;
import io.skep.drivers.Site;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The disk image that virtual machines start from: a file of the user's, or one that is downloaded once into a folder of this machine.
 * Safe for several threads and processes.
 *
 * @param source a file, or a URL with http or https
 * @param checksum SHA-256 or SHA-512 in hexadecimal, or the URL or file of a list such as {@code SHA512SUMS}; empty: not checked
 */
public record CloudImage(String source, Optional<String> checksum) {

    private static final String DEBIAN = "https://cloud.debian.org/images/cloud/trixie/latest/";

    /** Debian 13 for Intel and AMD. */
    public static CloudImage debian() {
        return new CloudImage(DEBIAN + "debian-13-genericcloud-amd64.qcow2", Optional.of(DEBIAN + "SHA512SUMS"));
    }

    /** Skep's folder for what is made once for all topologies of a user: {@code ~/.cache/skep}, or as XDG_CACHE_HOME says. */
    public static Path cache() {
        return Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .orElseGet(() -> LocalPaths.home().resolve(".cache"))
                .resolve("skep");
    }

    /** A short name for what the image is made of, for files that are made from it; another one once the user's file has changed. */
    public String id(Site site) {
        try {
            if (isRemote(source)) {
                // What was fetched with another checksum, or with none, was never checked against this one.
                return Checksum.of("SHA-256", source + checksum.orElse("")).substring(0, 12);
            }
            Path file = existing(site);
            String state = file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
            return Checksum.of("SHA-256", state).substring(0, 12);
        } catch (IOException failed) {
            throw new UserError("The image " + source + " cannot be read: " + failed.getMessage(), failed);
        }
    }

    /** The image as a file, whole and as its checksum says; downloaded into {@code folder} where it is not there yet. */
    public Path file(Site site, Path folder) throws RemoteException, InterruptedException {
        try {
            if (!isRemote(source)) {
                Path file = existing(site);
                expected(site).ifPresent(sum -> sum.check(file, source));
                return file;
            }
            Path file = folder.resolve(id(site) + "-" + name());
            Files.createDirectories(folder);
            return LocalMutex.in(folder.resolve(file.getFileName() + ".lock"), () -> {
                if (!Files.exists(file)) {
                    new Download(URI.create(source), file, site::say).run(expected(site));
                }
                return file;
            });
        } catch (IOException failed) {
            throw new RemoteException("The image " + source + " could not be fetched: " + reason(failed), true, failed);
        }
    }

    private Optional<Checksum> expected(Site site) throws IOException, InterruptedException {
        if (checksum.isEmpty() || Checksum.isOne(checksum.get())) {
            return checksum.map(Checksum::new);
        }
        String list = checksum.get();
        String lines = isRemote(list) ? Download.text(URI.create(list)) : Files.readString(site.path(list));
        return Optional.of(Checksum.listed(lines, name())
                .orElseThrow(() -> new UserError("The list " + list + " has no checksum for " + name()
                        + "; write the one of the image itself, or another image.")));
    }

    private Path existing(Site site) {
        Path file = site.path(source);
        if (!Files.isRegularFile(file)) {
            throw new UserError("There is no image " + file
                    + "; write image = with the path or URL of a cloud image, or leave it out for Debian's.");
        }
        return file;
    }

    private String name() {
        return source.substring(source.lastIndexOf('/') + 1).replaceAll("[^A-Za-z0-9._-].*", "");
    }

    private static boolean isRemote(String place) {
        return place.startsWith("http://") || place.startsWith("https://");
    }

    private static String reason(IOException failed) {
        return Optional.ofNullable(failed.getMessage())
                .orElseGet(() -> failed.getClass().getSimpleName());
    }
}
