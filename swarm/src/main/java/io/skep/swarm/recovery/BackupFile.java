package io.skep.swarm.recovery;

import io.skep.plans.core.encryption.EncryptionContext;
import io.skep.plans.core.encryption.EncryptionEnvelope;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * A swarm backup file, encrypted in the same way as a state. The header is followed by one record with the metadata and
 * then by the archive in ordered chunks. A backup that was read successfully contains exactly the archive that was
 * written, with all the files that an engine needs to start from it.
 */
public final class BackupFile {

    private static final String KIND = "swarm-backup";
    private static final int PIECE = 512 * 1024;
    private static final List<String> MEMBERS = List.of(
            "swarm/docker-state.json",
            "swarm/state.json",
            "swarm/certificates/swarm-node.crt",
            "swarm/certificates/swarm-node.key",
            "swarm/certificates/swarm-root-ca.crt");

    private final BackupMetadata facts;
    private final byte[] archive;

    /**
     * Creates a backup from its metadata and a compressed tar archive of the engine's {@code swarm} directory. The
     * caller must not modify the array afterward.
     */
    public BackupFile(BackupMetadata facts, byte[] archive) {
        this.facts = facts;
        this.archive = archive;
    }

    /** Returns the metadata of the backup. */
    public BackupMetadata facts() {
        return facts;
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
    public void check(String name) {
        List<String> members;
        try {
            members = TarNames.in(archive);
        } catch (IOException torn) {
            throw new UserError(
                    name + " is damaged: its archive cannot be read to the end (" + torn.getMessage() + ").");
        }
        for (String each : MEMBERS) {
            if (!members.contains(each)) {
                throw new UserError(name + " is not a complete backup: " + each + " is missing.");
            }
        }
        if (members.stream().noneMatch(each -> each.startsWith("swarm/raft/wal") && each.endsWith(".wal"))) {
            throw new UserError(name + " is not a complete backup: it contains no Raft log.");
        }
    }

    /**
     * Checks that the file does not exist, so that a backup never overwrites another.
     *
     * @throws UserError if the file exists
     */
    public static void refuseExisting(Path file) {
        if (Files.exists(file)) {
            throw new UserError(file + " already exists. Choose another name with -out, or move the existing file.");
        }
    }

    /** Writes the backup to a new file that only its owner can read. The encryption must have a key. */
    public void write(Path file, StateEncryption sealing) {
        refuseExisting(file);
        EncryptionEnvelope envelope = sealing.envelope(new EncryptionContext(KIND, facts.lineage(), 0));
        StringBuilder text = new StringBuilder(envelope.header()).append('\n');
        long number = 0;
        text.append(envelope.seal(++number, facts.text())).append('\n');
        for (int start = 0; start < archive.length; start += PIECE) {
            byte[] piece = Arrays.copyOfRange(archive, start, Math.min(archive.length, start + PIECE));
            text.append(envelope.seal(++number, Base64.getEncoder().encodeToString(piece)))
                    .append('\n');
        }
        makeFolderOf(file);
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void makeFolderOf(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            return;
        }
        try {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot create the parent directory of " + file, failed);
        }
    }

    /**
     * Reads and validates a backup.
     *
     * @throws UserError if the file is unreadable or invalid; the message names the file
     */
    public static BackupFile read(Path file, StateEncryption sealing) {
        String name = String.valueOf(file.getFileName());
        List<String> lines = lines(file);
        if (lines.size() < 2 || !StateEncryption.isSealed(lines.getFirst())) {
            throw new UserError(name + " is not a swarm backup, or it is truncated.");
        }
        EncryptionEnvelope envelope = sealing.envelope(lines.getFirst(), name);
        if (!envelope.place().kind().equals(KIND)) {
            throw new UserError(
                    name + " is not a swarm backup. It is a " + envelope.place().kind() + " file.");
        }
        BackupMetadata facts = BackupMetadata.read(envelope.open(1, lines.get(1), name));
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        for (int number = 2; number < lines.size(); number++) {
            archive.writeBytes(Base64.getDecoder().decode(envelope.open(number, lines.get(number), name)));
        }
        BackupFile backup = new BackupFile(facts, archive.toByteArray());
        if (!Sha256.hex(backup.archive).equals(facts.sha256())) {
            throw new UserError(name + " is truncated: it contains " + backup.archive.length + " of " + facts.bytes() + " bytes. Use another backup.");
        }
        backup.check(name);
        return backup;
    }

    private static List<String> lines(Path file) {
        try {
            // ISO 8859-1 decodes every byte, so any file can be read and then rejected as not being a backup.
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new UserError(
                    file + " cannot be read: " + unreadable.getClass().getSimpleName() + ".");
        }
    }

    /** Returns whether the other object is a backup with the same metadata and archive. */
    @Override
    public boolean equals(Object other) {
        return other instanceof BackupFile file && facts.equals(file.facts) && Arrays.equals(archive, file.archive);
    }

    @Override
    public int hashCode() {
        return facts.hashCode();
    }

    @Override
    public String toString() {
        return facts.toString();
    }
}
