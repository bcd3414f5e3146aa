package io.skep.provision.bundle;

import io.skep.plans.image.ImageArchive.Image;
import java.util.List;
import java.util.Locale;

/**
 * One file in a bundle.
 *
 * @param name the name shown in plans, such as {@code docker-28.5.2.tgz} or {@code redis:7}
 * @param path the path inside the bundle
 * @param size the extracted size in bytes
 * @param sha256 the checksum, as 64 hex digits
 * @param images the images that loading this part adds to an engine; empty for an engine part
 */
public record BundlePart(PartKind kind, String name, String path, long size, String sha256, List<Image> images) {

    /** The type of a part. */
    public enum PartKind {
        /** Docker's static archive of the engine binaries. */
        ARCHIVE,
        /** A tar of {@code .deb} files: the engine's packages for Debian or Ubuntu and all their dependencies. */
        PACKAGES,
        /** An image archive written by {@code docker save}. */
        IMAGE,
        /** An archive of restic. */
        RESTIC;

        /** Returns the name used in manifests and plans. */
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public BundlePart {
        images = List.copyOf(images);
    }

    /** Formats a size in megabytes, rounded up. */
    public static String formatMegabytes(long bytes) {
        return (bytes + 999_999) / 1_000_000 + " MB";
    }
}
