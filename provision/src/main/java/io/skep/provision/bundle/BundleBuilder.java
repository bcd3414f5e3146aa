package io.skep.provision.bundle;

import io.skep.plans.failure.UserError;
import io.skep.provision.archive.ImageArchive;
import io.skep.provision.bundle.BundlePart.PartKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Creates a bundle on a machine that has, or can download, all of its parts.
 *
 * @param file the bundle to write; an existing file is kept until the new one is complete
 * @param images the names of the images to include
 */
public record BundleBuilder(Path file, EngineSelection engine, SortedSet<String> images) {

    /** Selects the engine to include. */
    public sealed interface EngineSelection {
        /** No engine, because the hosts already have one. */
        record None() implements EngineSelection {}

        /** One of Docker's static binary archives. */
        record Archive(Path file) implements EngineSelection {}

        /** A directory of packages for Debian or Ubuntu. */
        record Packages(Path directory) implements EngineSelection {}

        /** Packages downloaded with this machine's apt. */
        record DownloadedPackages() implements EngineSelection {}
    }

    public BundleBuilder {
        images = new TreeSet<>(images);
    }

    /** Writes all parts in sequence and returns the bundle's manifest. */
    public BundleManifest build(LocalPrograms programs) throws InterruptedException {
        if (!Files.isDirectory(parentDirectory())) {
            throw new UserError("Cannot create the bundle: directory " + parentDirectory() + " does not exist.");
        }
        // Stage the parts next to the bundle, because the temporary directory may not have enough space.
        try (StagingDirectory staging =
                        StagingDirectory.recreate(parentDirectory().resolve(file.getFileName() + ".parts"));
                BundleWriter writer = new BundleWriter(file)) {
            Architecture architecture = switch (engine) {
                case EngineSelection.None _ -> new LocalImages(programs).architecture();
                case EngineSelection.Archive(Path archive) -> {
                    Architecture archiveArchitecture = EngineArchive.detectArchitecture(archive);
                    addPart(writer, programs, PartKind.ARCHIVE, String.valueOf(archive.getFileName()), archive);
                    yield archiveArchitecture;
                }
                case EngineSelection.Packages(Path directory) -> addPackages(writer, programs, directory, staging);
                case EngineSelection.DownloadedPackages _ -> {
                    new LocalPackages(programs).download(staging.path());
                    yield addPackages(writer, programs, staging.path(), staging);
                }
            };
            for (String image : images) {
                Path imageFile = staging.path().resolve("image.tar");
                new LocalImages(programs).save(image, architecture, imageFile);
                addPart(writer, programs, PartKind.IMAGE, image, imageFile);
                Files.delete(imageFile);
            }
            return writer.finish(architecture);
        } catch (IOException e) {
            throw new UserError("Failed to create bundle " + file + ": " + e.getMessage(), e);
        }
    }

    private static Architecture addPackages(
            BundleWriter writer, LocalPrograms programs, Path directory, StagingDirectory staging) throws IOException {
        PackageDirectory packages = PackageDirectory.scan(directory);
        Path tar = staging.path().resolve("packages.tar");
        packages.writeTar(tar);
        addPart(writer, programs, PartKind.PACKAGES, packages.engine(), tar);
        Files.delete(tar);
        return packages.architecture();
    }

    private static void addPart(BundleWriter writer, LocalPrograms programs, PartKind kind, String name, Path content)
            throws IOException {
        programs.progress().accept("packing " + name + ", " + BundlePart.formatMegabytes(Files.size(content)));
        writer.add(
                kind,
                name,
                content,
                kind == PartKind.IMAGE ? ImageArchive.read(content).images() : List.of());
    }

    private Path parentDirectory() {
        return file.toAbsolutePath().resolveSibling("");
    }
}
