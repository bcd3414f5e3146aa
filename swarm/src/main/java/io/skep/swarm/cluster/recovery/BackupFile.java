package io.skep.swarm.cluster.recovery;

import io.skep.plans.core.encryption.EncryptionContext;
import io.skep.plans.core.encryption.EncryptionEnvelope;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * A swarm backup file, encrypted in the same way as a state. The header is followed by one record with the metadata and
 * then by the archive in ordered chunks. A backup that was read successfully contains exactly the archive that was
 * written, with all the files that an engine needs to start from it.
 */
public final class BackupFile {

    private static final String KIND = "swarm-backup";
    private static final int CHUNK_SIZE = 512 * 1024;
    private static final List<String> REQUIRED_ENTRIES = List.of(
            "swarm/docker-state.json",
            "swarm/state.json",
            "swarm/certificates/swarm-node.crt",
            "swarm/certificates/swarm-node.key",
            "swarm/certificates/swarm-root-ca.crt");
    private static final int BLOCK_SIZE = 512;
    private static final int NAME_LENGTH = 100;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_LENGTH = 12;

    private final BackupMetadata metadata;
    private final byte[] archive;

    /**
     * Creates a backup from its metadata and a compressed tar archive of the engine's {@code swarm} directory. The
     * caller must not modify the array afterward.
     */
    public BackupFile(BackupMetadata metadata, byte[] archive) {
        this.metadata = metadata;
        this.archive = archive;
    }

    /** Returns the metadata of the backup. */
    public BackupMetadata metadata() {
        return metadata;
    }

    /** Returns the compressed tar archive. */
    public byte[] archive() {
        return archive;
    }

    /**
     * Validates the archive.
     *
     * @param name the name of the backup in error messages
     * @throws UserError if the archive is truncated, is not an archive, or is missing a file that an engine needs
     */
    public void validate(String name) {
        List<String> entries;
        try {
            entries = entryNames(archive);
        } catch (IOException e) {
            throw new UserError(name + " is damaged: its archive cannot be read to the end (" + e.getMessage() + ").");
        }
        for (String entry : REQUIRED_ENTRIES) {
            if (!entries.contains(entry)) {
                throw new UserError(name + " is not a complete backup: " + entry + " is missing.");
            }
        }
        if (entries.stream().noneMatch(entry -> entry.startsWith("swarm/raft/wal") && entry.endsWith(".wal"))) {
            throw new UserError(name + " is not a complete backup: it contains no Raft log.");
        }
    }

    /**
     * Checks that the file does not exist, so that a backup never overwrites another.
     *
     * @throws UserError if the file exists
     */
    public static void requireAbsent(Path file) {
        if (Files.exists(file)) {
            throw new UserError(file + " already exists. Choose another name with -out, or move the existing file.");
        }
    }

    /** Writes the backup to a new file that only its owner can read. The encryption must have a key. */
    public void write(Path file, StateEncryption encryption) {
        requireAbsent(file);
        EncryptionEnvelope envelope = encryption.envelope(new EncryptionContext(KIND, metadata.lineage(), 0));
        StringBuilder text = new StringBuilder(envelope.header()).append('\n');
        long recordNumber = 0;
        text.append(envelope.encrypt(++recordNumber, metadata.toJson())).append('\n');
        for (int start = 0; start < archive.length; start += CHUNK_SIZE) {
            byte[] chunk = Arrays.copyOfRange(archive, start, Math.min(archive.length, start + CHUNK_SIZE));
            text.append(envelope.encrypt(++recordNumber, Base64.getEncoder().encodeToString(chunk)))
                    .append('\n');
        }
        createParentDirectories(file);
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void createParentDirectories(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            return;
        }
        try {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the parent directory of " + file, e);
        }
    }

    /**
     * Reads and validates a backup.
     *
     * @throws UserError if the file is unreadable or invalid; the message names the file
     */
    public static BackupFile read(Path file, StateEncryption encryption) {
        String name = String.valueOf(file.getFileName());
        List<String> lines = readLines(file);
        if (lines.size() < 2 || !StateEncryption.isEncrypted(lines.getFirst())) {
            throw new UserError(
                    name
                            + " is not a swarm backup, or it is truncated. Use another backup: `skep swarm backups` lists the complete ones.");
        }
        EncryptionEnvelope envelope = encryption.envelope(lines.getFirst(), name);
        if (!envelope.context().kind().equals(KIND)) {
            throw new UserError(name + " is not a swarm backup. It is a "
                    + envelope.context().kind() + " file.");
        }
        BackupMetadata metadata = BackupMetadata.fromJson(envelope.decrypt(1, lines.get(1), name));
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        for (int recordNumber = 2; recordNumber < lines.size(); recordNumber++) {
            archive.writeBytes(
                    Base64.getDecoder().decode(envelope.decrypt(recordNumber, lines.get(recordNumber), name)));
        }
        BackupFile backup = new BackupFile(metadata, archive.toByteArray());
        if (!Sha256.hex(backup.archive).equals(metadata.sha256())) {
            throw new UserError(name + " is truncated: it contains " + backup.archive.length + " of " + metadata.bytes()
                    + " bytes. Use another backup.");
        }
        backup.validate(name);
        return backup;
    }

    private static List<String> readLines(Path file) {
        try (InputStream input = Files.newInputStream(file)) {
            // ISO 8859-1 decodes every byte. Another file, which may be huge, is rejected by its start.
            String start = new String(input.readNBytes(1 << 16), StandardCharsets.ISO_8859_1);
            return StateEncryption.isEncrypted(start.lines().findFirst().orElse(""))
                    ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
                    : List.of();
        } catch (IOException e) {
            throw new UserError(file + " cannot be read: " + e.getClass().getSimpleName() + ".");
        }
    }

    /** Returns whether the other object is a backup with the same metadata and archive. */
    @Override
    public boolean equals(Object other) {
        return other instanceof BackupFile file
                && metadata.equals(file.metadata)
                && Arrays.equals(archive, file.archive);
    }

    @Override
    public int hashCode() {
        return metadata.hashCode();
    }

    @Override
    public String toString() {
        return metadata.toString();
    }

    /** Returns the entry names of a compressed ustar archive, as GNU tar writes it. Reads the archive to its end, so that the gzip checksum is verified too. */
    static List<String> entryNames(byte[] archive) throws IOException {
        List<String> names = new ArrayList<>();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(archive))) {
            boolean sawEndMarker = false;
            for (byte[] header = in.readNBytes(BLOCK_SIZE); header.length > 0; header = in.readNBytes(BLOCK_SIZE)) {
                if (header.length < BLOCK_SIZE) {
                    throw new EOFException("a tar header is truncated");
                }
                if (header[0] == 0) {
                    sawEndMarker = true;
                    continue;
                }
                names.add(readField(header, 0, NAME_LENGTH));
                String octalSize =
                        "0" + readField(header, SIZE_OFFSET, SIZE_LENGTH).strip();
                if (!octalSize.matches("[0-7]+")) {
                    throw new IOException("a tar header is invalid");
                }
                long size = Long.parseLong(octalSize, 8);
                in.skipNBytes((size + BLOCK_SIZE - 1) / BLOCK_SIZE * BLOCK_SIZE);
            }
            if (!sawEndMarker) {
                throw new EOFException("the end-of-archive marker is missing");
            }
        }
        return names;
    }

    private static String readField(byte[] header, int start, int length) {
        int end = start;
        while (end < start + length && header[end] != 0) {
            end++;
        }
        return new String(header, start, end - start, StandardCharsets.UTF_8);
    }
}
