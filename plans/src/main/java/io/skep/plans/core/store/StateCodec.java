package io.skep.plans.core.store;

import io.skep.plans.core.encryption.EncryptionContext;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.ChecksummedDocument;
import io.skep.plans.core.format.FormatMigration;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Converts snapshots, journal lines and lock records to and from bytes. No other class serializes them, and this class
 * does not store them.
 *
 * <p>Thread-safe.
 */
public final class StateCodec {
    private static final List<FormatMigration> UPGRADES = List.of(FormatMigration.SAME_CONTENT);
    private static final ChecksummedDocument DOCUMENT = new ChecksummedDocument(
            "state", UPGRADES, "Nothing was changed. Run `skep recover` to continue with what is still readable.");

    private final ResourceTypes types;
    private final StateEncryption sealing;
    private final Map<String, StoredJson> forms = new ConcurrentHashMap<>();

    /** Creates a codec without encryption for a state with these resource types. */
    public StateCodec(ResourceTypes types) {
        this(types, StateEncryption.NONE);
    }

    /** Creates a codec that encrypts snapshots and journals. Lock records are never encrypted. */
    public StateCodec(ResourceTypes types, StateEncryption sealing) {
        this.types = types;
        this.sealing = sealing;
    }

    /** Returns a copy without encryption, for documents that users exchange. */
    public StateCodec inClear() {
        return new StateCodec(types);
    }

    /** Serializes a state as a snapshot. */
    public byte[] snapshot(State state) {
        EncryptionContext place = new EncryptionContext(DOCUMENT.content(), state.lineage(), state.serial());
        return sealing.sealed(place, DOCUMENT.write(state, form(state.lineage())));
    }

    /**
     * Parses a snapshot of any supported format.
     *
     * @throws UserError naming the snapshot, if it is damaged or has a newer format
     */
    public State snapshot(byte[] bytes, String name) {
        byte[] document = sealing.opened(DOCUMENT.content(), bytes, name);
        return DOCUMENT.read(document, name, State.class, form(""));
    }

    /** Returns the codec for the journals of a lineage. */
    public JournalCodec journal(String lineage) {
        return new JournalCodec(form(lineage), sealing, lineage);
    }

    /** Serializes a lock record. */
    public byte[] lock(LockRecord lock) {
        return (form("").readable(lock) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Parses a lock record.
     *
     * @throws UserError if it is damaged or has a newer format
     */
    public LockRecord lock(byte[] bytes, String name) {
        try {
            JsonNode tree = form("").parse(new String(bytes, StandardCharsets.UTF_8));
            if (tree.path("format").asInt(0) > LockRecord.FORMAT) {
                throw new UserError(
                        name + " was written by a newer skep, which may still be running. Upgrade skep.");
            }
            return form("").read(tree, LockRecord.class);
        } catch (JacksonException wrong) {
            throw new UserError(
                    name + " is damaged, so the holder of the lock is unknown: " + wrong.getOriginalMessage() + ". Make sure that no other skep process is using this state, then remove the file.",
                    wrong);
        }
    }

    private StoredJson form(String lineage) {
        return forms.computeIfAbsent(lineage, salt -> new StoredJson(new SecretDigest(salt), types));
    }
}
