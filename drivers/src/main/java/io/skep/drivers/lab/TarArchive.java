package io.skep.drivers.lab;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Builds a small in-memory tar archive whose entries are owned by root. It gets files into a
 * container without writing them to disk or putting them on a command line.
 */
final class TarArchive {

    private final Map<TarArchiveEntry, byte[]> contents = new LinkedHashMap<>();

    /** Adds a directory. {@code path} must not end with a slash. */
    TarArchive addDirectory(String path, int mode) {
        return addFile(path + "/", mode, new byte[0]);
    }

    TarArchive addFile(String path, int mode, byte[] content) {
        TarArchiveEntry entry = new TarArchiveEntry(path);
        entry.setMode(mode);
        entry.setSize(content.length);
        contents.put(entry, content);
        return this;
    }

    /** Returns the finished archive. */
    byte[] toBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (Map.Entry<TarArchiveEntry, byte[]> file : contents.entrySet()) {
                tar.putArchiveEntry(file.getKey());
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot build a tar archive in memory", e);
        }
        return bytes.toByteArray();
    }
}
