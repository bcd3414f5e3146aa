package io.skep.plans.core.plan;

import io.skep.plans.core.encryption.EncryptionContext;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.ChecksummedDocument;
import io.skep.plans.core.format.FormatMigration;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A saved plan: one JSON file that needs no other to be applied. It holds no secret, no time and no path of this machine, so that the
 * same plan is the same bytes. Only its owner may read it.
 */
public final class PlanFile {
    private static final List<FormatMigration> UPGRADES = List.of(new PlanMigrationV1());
    private static final ChecksummedDocument DOCUMENT =
            new ChecksummedDocument("plan", UPGRADES, "A saved plan cannot be mended: run plan again.");

    private PlanFile() {}

    /** Saves a plan. */
    public static void write(Path file, Plan plan, ResourceTypes types) {
        AtomicFile.write(file, bytes(plan, types));
    }

    /** The bytes that {@link #write} saves. */
    public static byte[] bytes(Plan plan, ResourceTypes types) {
        return DOCUMENT.write(plan, new StoredJson(new SecretDigest(plan.lineage()), types));
    }

    /** The {@code checksum} that stands in its file, by which a journal names it; the form is that of the plan's own lineage. */
    public static String checksum(Plan plan, StoredJson form) {
        return DOCUMENT.checksum(plan, form);
    }

    /** Saves a plan, sealed. */
    public static void write(Path file, Plan plan, ResourceTypes types, StateEncryption sealing) {
        EncryptionContext place = new EncryptionContext(DOCUMENT.content(), plan.lineage(), plan.serial());
        AtomicFile.write(file, sealing.sealed(place, bytes(plan, types)));
    }

    /** Reads a saved plan; a damaged one, or one of a newer skep, is a {@link UserError}. */
    public static Plan read(Path file, ResourceTypes types) {
        return read(file, types, StateEncryption.NONE);
    }

    /** Reads a saved plan that may be sealed; the same, and one in clear where there is a key is refused. */
    public static Plan read(Path file, ResourceTypes types, StateEncryption sealing) {
        try {
            String name = file.toString();
            byte[] document = sealing.opened(DOCUMENT.content(), Files.readAllBytes(file), name);
            return DOCUMENT.read(document, name, Plan.class, new StoredJson(new SecretDigest(""), types));
        } catch (IOException failed) {
            throw new UserError("Cannot read the plan " + file + ": " + failed.getMessage(), failed);
        }
    }
}
