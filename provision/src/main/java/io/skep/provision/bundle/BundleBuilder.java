package io.skep.provision.bundle;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.failure.UserError;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.image.ImageArchive.Image;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.bundle.BundlePart.PartKind;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Creates a bundle on a machine that has, or can download, all of its parts.
 *
 * @param file the bundle to write; an existing file is kept until the new one is complete
 * @param images the names of the images to include
 * @param restic the archive of restic to include
 */
public record BundleBuilder(Path file, EngineSelection engine, SortedSet<String> images, Optional<Path> restic) {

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
                    Architecture archiveArchitecture = detectArchitecture(archive);
                    addPart(writer, programs, PartKind.ARCHIVE, String.valueOf(archive.getFileName()), archive);
                    yield archiveArchitecture;
                }
                case EngineSelection.Packages(Path directory) -> addPackages(writer, programs, directory, staging);
                case EngineSelection.DownloadedPackages _ -> {
                    new LocalPackages(programs).download(staging.path());
                    yield addPackages(writer, programs, staging.path(), staging);
                }
            };
            if (restic.isPresent()) {
                checkRestic(restic.get(), architecture);
                addPart(
                        writer,
                        programs,
                        PartKind.RESTIC,
                        String.valueOf(restic.get().getFileName()),
                        restic.get());
            }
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

    private static void checkRestic(Path archive, Architecture architecture) throws IOException {
        try (LocalFile local = LocalFile.open(archive, archive.toAbsolutePath().toString())) {
            if (!ResticArchive.architecture(local.path()).equals(Optional.of(architecture))) {
                throw new IOException("it is not for the bundle's architecture, " + architecture.dockerName());
            }
        } catch (IOException e) {
            throw new IOException("cannot use " + archive + ": " + e.getMessage(), e);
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

    /**
     * Returns the architecture of the archive's {@code docker/dockerd}.
     *
     * @throws IOException with a user-facing message if the file is not a valid engine archive
     */
    private static Architecture detectArchitecture(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " does not exist");
        }
        byte[] header = {};
        try (TarArchiveInputStream tar = new TarArchiveInputStream(
                new GZIPInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16), 1 << 16))) {
            // Read the whole archive to detect a truncated download now, while it can still be downloaded again.
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getName().matches("[^/]+/dockerd")) {
                    header = tar.readNBytes(Architecture.ELF_HEADER_BYTES);
                }
            }
        } catch (ZipException e) {
            throw new IOException(file + " is not a gzip archive", e);
        } catch (EOFException e) {
            throw new IOException(file + " is truncated; download it again", e);
        }
        if (header.length == 0) {
            throw new IOException(file + " is not a Docker static binary archive: it does not contain docker/dockerd");
        }
        return Architecture.ofElfHeader(header)
                .orElseThrow(() ->
                        new IOException(file + ": dockerd is not a Linux binary for a supported CPU architecture"));
    }

    /**
     * A temporary directory for parts that are downloaded before they are added to a bundle. Closing it deletes it. Its
     * name is fixed so that the next run cleans up after a killed one. Not thread-safe.
     */
    private record StagingDirectory(Path path) implements AutoCloseable {

        /** Creates an empty directory, deleting any existing one first. */
        static StagingDirectory recreate(Path path) throws IOException {
            LocalDirectory.deleteRecursively(path);
            return new StagingDirectory(Files.createDirectory(path));
        }

        @Override
        public void close() throws IOException {
            LocalDirectory.deleteRecursively(path);
        }
    }

    /** Exports images with the local {@code docker} CLI, pulling them first if necessary. */
    private record LocalImages(LocalPrograms programs) {

        /** Returns the architecture of the engine that the {@code docker} CLI is connected to. */
        Architecture architecture() throws InterruptedException {
            String architectureName = programs.runOrThrow(List.of("docker", "version", "--format", "{{.Server.Arch}}"));
            return Architecture.of(architectureName)
                    .orElseThrow(() ->
                            new UserError("The docker CLI is connected to an engine with the unsupported architecture "
                                    + architectureName + "."));
        }

        /** Saves an image in the format that {@code docker load} reads. Pulls the image if the engine does not have it. */
        void save(String image, Architecture architecture, Path file) throws InterruptedException {
            String platform = "linux/" + architecture.dockerName();
            List<String> inspectCommand =
                    List.of("docker", "image", "inspect", "--format", "{{.Os}}/{{.Architecture}}", image);
            CommandResult inspectResult = programs.run(inspectCommand);
            if (!inspectResult.isSuccess()) {
                programs.progress().accept("pulling " + image);
                programs.runOrThrow(List.of("docker", "pull", "--platform", platform, image));
            }
            String actualPlatform =
                    inspectResult.isSuccess() ? inspectResult.stdout().strip() : programs.runOrThrow(inspectCommand);
            if (!actualPlatform.equals(platform)) {
                throw new UserError(
                        "The local image " + image + " is for " + actualPlatform + ", but the bundle is for " + platform
                                + ". Pull the right image first: docker pull --platform " + platform + " " + image);
            }
            programs.progress().accept("saving " + image);
            programs.runOrThrow(List.of("docker", "save", "--output", file.toString(), image));
        }
    }

    /**
     * Downloads the distribution's engine packages with the local apt, for hosts that run the same operating system. It
     * installs nothing and does not require root.
     */
    private record LocalPackages(LocalPrograms programs) {

        private static final String CLI_PACKAGE = "docker-cli";

        /**
         * Downloads the engine packages and all their dependencies. Packages that are installed locally are included,
         * because a host may be missing any of them.
         */
        void download(Path directory) throws InterruptedException {
            List<String> args = new ArrayList<>(List.of(
                    "apt-get",
                    "-q",
                    "-y",
                    "-o",
                    "Dir::State::status=/dev/null",
                    "-o",
                    "Dir::Cache::archives=" + directory + "/",
                    "-o",
                    "Dir::Cache::pkgcache=",
                    "-o",
                    "Dir::Cache::srcpkgcache=",
                    "-o",
                    "Debug::NoLocking=true",
                    "-o",
                    "APT::Install-Recommends=false",
                    "install",
                    "--download-only",
                    "docker.io",
                    "apparmor",
                    "iptables",
                    "ca-certificates"));
            // Since Debian 13, the CLI is a separate package.
            if (!programs.runOrThrow(List.of("apt-cache", "madison", CLI_PACKAGE))
                    .isEmpty()) {
                args.add(CLI_PACKAGE);
            }
            programs.progress().accept("downloading docker.io and its dependencies");
            programs.runOrThrow(args);
        }
    }

    /**
     * Writes a bundle part by part to a temporary file, so that an existing bundle is kept until the new one is complete.
     * The output is reproducible: the same parts produce the same bytes.
     *
     * <p>Not thread-safe.
     */
    private static final class BundleWriter implements AutoCloseable {

        /** An arbitrary fixed timestamp that keeps the output reproducible. */
        private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

        private final Path file;
        private final Path temporaryFile;
        private final OutputStream out;
        private final ZipOutputStream zip;
        private final List<BundlePart> parts = new ArrayList<>();

        BundleWriter(Path file) throws IOException {
            this.file = file;
            this.temporaryFile = file.resolveSibling(file.getFileName() + ".part");
            this.out = new BufferedOutputStream(Files.newOutputStream(temporaryFile), 1 << 16);
            this.zip = new ZipOutputStream(out);
        }

        /** Adds a file. Only images are compressed, because engine archives and packages are compressed already. */
        void add(BundlePart.PartKind kind, String name, Path content, List<Image> images) throws IOException {
            String path = "%s/%d-%s".formatted(kind.key(), parts.size() + 1, name.replaceAll("[^\\w.-]", "_"));
            zip.setLevel(kind == BundlePart.PartKind.IMAGE ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
            startEntry(path);
            FileDigest digest = FileDigest.copyAndDigest(content, zip);
            zip.closeEntry();
            parts.add(new BundlePart(kind, name, path, digest.size(), digest.sha256(), images));
        }

        /** Writes the manifest and atomically moves the bundle to its final path. */
        BundleManifest finish(Architecture architecture) throws IOException {
            BundleManifest manifest = new BundleManifest(architecture, parts);
            startEntry(BundleManifest.PATH);
            zip.write(manifest.toJson());
            zip.close();
            AtomicFile.moveIntoPlace(temporaryFile, file);
            return manifest;
        }

        private void startEntry(String path) throws IOException {
            ZipEntry entry = new ZipEntry(path);
            entry.setTimeLocal(ENTRY_TIME);
            zip.putNextEntry(entry);
        }

        /** Deletes the temporary file if the bundle was not finished. */
        @Override
        public void close() throws IOException {
            try {
                out.close();
            } finally {
                // Closing also fails on a full disk, which is when the space most needs to be freed.
                Files.deleteIfExists(temporaryFile);
            }
        }
    }
}
