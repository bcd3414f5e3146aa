package io.skep.provision.bundle;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Detects the CPU architecture of an engine archive that has the layout of Docker's static binary archives. */
final class EngineArchive {

    private EngineArchive() {}

    /**
     * Returns the architecture of the archive's {@code docker/dockerd}.
     *
     * @throws IOException with a user-facing message if the file is not a valid engine archive
     */
    static Architecture detectArchitecture(Path file) throws IOException {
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
}
