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

/** An archive of an engine's programs, laid out as Docker's static ones, read only to find out which hosts can run them. */
final class EngineArchive {

    private EngineArchive() {}

    /** What its {@code docker/dockerd} is made for; IOException says in words what is wrong with the file. */
    static Architecture architecture(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("there is no file " + file);
        }
        byte[] program = {};
        try (TarArchiveInputStream tar = new TarArchiveInputStream(
                new GZIPInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16), 1 << 16))) {
            // To its end: one that was not fetched whole is to be found out here, where it can be fetched again.
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getName().matches("[^/]+/dockerd")) {
                    program = tar.readNBytes(Architecture.HEAD);
                }
            }
        } catch (ZipException uncompressed) {
            throw new IOException(file + " is no archive that gzip has packed", uncompressed);
        } catch (EOFException cut) {
            throw new IOException(file + " ends too early: fetch it again", cut);
        }
        if (program.length == 0) {
            throw new IOException(file + " is none of Docker's static archives: there is no docker/dockerd in it");
        }
        return Architecture.ofProgram(program)
                .orElseThrow(() ->
                        new IOException(file + ": its dockerd is no program for Linux on a processor that skep knows"));
    }
}
