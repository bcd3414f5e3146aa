package io.skep.provision.bundle;

import io.skep.plans.failure.UserError;
import io.skep.provision.archive.ImageArchive;
import io.skep.provision.bundle.BundlePart.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Makes a bundle on a machine that has all that belongs in it, or can fetch it.
 *
 * @param file to be written; what was there stays until the new one is whole
 * @param images their names
 */
public record BundleBuilder(Path file, Engine engine, SortedSet<String> images) {

    /** Which engine goes in. */
    public sealed interface Engine {
        /** None: hosts have one. */
        record None() implements Engine {}

        /** One of Docker's static archives. */
        record Archive(Path file) implements Engine {}

        /** A folder of packages for Debian or Ubuntu. */
        record Packages(Path folder) implements Engine {}

        /** The packages that this machine's apt has. */
        record Fetched() implements Engine {}
    }

    public BundleBuilder {
        images = new TreeSet<>(images);
    }

    /** Packs everything, one part after the other, and gives the list of them. */
    public BundleManifest make(LocalPrograms programs) throws InterruptedException {
        if (!Files.isDirectory(parent())) {
            throw new UserError("There is no folder " + parent() + " in which a bundle could be made.");
        }
        // Beside the bundle there is room for it, which a folder for temporary files may not have.
        try (StagingDirectory work = StagingDirectory.anew(parent().resolve(file.getFileName() + ".parts"));
                BundleWriter writer = new BundleWriter(file)) {
            Architecture architecture = switch (engine) {
                case Engine.None _ -> new LocalImages(programs).architecture();
                case Engine.Archive(Path archive) -> {
                    Architecture made = EngineArchive.architecture(archive);
                    pack(writer, programs, Kind.ARCHIVE, String.valueOf(archive.getFileName()), archive);
                    yield made;
                }
                case Engine.Packages(Path folder) -> packages(writer, programs, folder, work);
                case Engine.Fetched _ -> {
                    new LocalPackages(programs).fetch(work.path());
                    yield packages(writer, programs, work.path(), work);
                }
            };
            for (String image : images) {
                Path saved = work.path().resolve("image.tar");
                new LocalImages(programs).save(image, architecture, saved);
                pack(writer, programs, Kind.IMAGE, image, saved);
                Files.delete(saved);
            }
            return writer.finish(architecture);
        } catch (IOException failed) {
            throw new UserError("The bundle " + file + " was not made: " + failed.getMessage(), failed);
        }
    }

    private static Architecture packages(BundleWriter writer, LocalPrograms programs, Path folder, StagingDirectory work)
            throws IOException {
        PackageDirectory packages = PackageDirectory.of(folder);
        Path tar = work.path().resolve("packages.tar");
        packages.pack(tar);
        pack(writer, programs, Kind.PACKAGES, packages.engine(), tar);
        Files.delete(tar);
        return packages.architecture();
    }

    private static void pack(BundleWriter writer, LocalPrograms programs, Kind kind, String name, Path content)
            throws IOException {
        programs.told().accept("packing " + name + ", " + BundlePart.megabytes(Files.size(content)));
        writer.add(
                kind,
                name,
                content,
                kind == Kind.IMAGE ? ImageArchive.of(content).images() : List.of());
    }

    private Path parent() {
        return file.toAbsolutePath().resolveSibling("");
    }
}
