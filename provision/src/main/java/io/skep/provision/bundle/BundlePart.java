package io.skep.provision.bundle;

import io.skep.provision.archive.ImageArchive.Image;
import java.util.List;
import java.util.Locale;

/**
 * One part of a bundle.
 *
 * @param name by which plans call it: {@code docker-28.5.2.tgz}, {@code redis:7}
 * @param path inside the bundle
 * @param size in bytes, once it is read
 * @param sha256 of it, 64 digits
 * @param images what an engine has once the part is loaded; none of an engine's programs
 */
public record BundlePart(Kind kind, String name, String path, long size, String sha256, List<Image> images) {

    /** What a part is. */
    public enum Kind {
        /** An engine's programs as Docker packs them. */
        ARCHIVE,
        /** An engine's packages for Debian or Ubuntu with all that they need, {@code .deb} files in a tar. */
        PACKAGES,
        /** An image as {@code docker save} writes it. */
        IMAGE;

        /** The word for it in manifests and plans. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public BundlePart {
        images = List.copyOf(images);
    }

    /** A size for people. */
    public static String megabytes(long bytes) {
        return (bytes + 999_999) / 1_000_000 + " MB";
    }
}
