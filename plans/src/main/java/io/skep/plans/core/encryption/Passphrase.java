package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.crypto.SecretKey;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A key source that derives keys from a passphrase. A derivation takes half a second, so new files reuse the salt, and
 * thus the derived key, of the last file that this process read. Each file still has its own data key.
 */
public final class Passphrase implements KeySource {
    private static final String KIND = "passphrase";
    private static final int MIN_LENGTH = 12;

    /** The keys that this process derived, by passphrase and parameters, because it may open a state many times. */
    private static final Map<Derivation, SecretKey> DERIVED_KEYS = new ConcurrentHashMap<>();

    private record Derivation(ByteBuffer passphrase, Argon2 parameters) {}

    private final byte[] passphrase;
    private final Supplier<Argon2> newParameters;
    private Optional<Argon2> currentParameters = Optional.empty();

    /**
     * Creates a key source.
     *
     * @throws UserError if the passphrase is short enough to be guessed easily
     */
    public Passphrase(String passphrase) {
        this(passphrase, Argon2::recommended);
    }

    Passphrase(String passphrase, Supplier<Argon2> newParameters) {
        if (!isLongEnough(passphrase)) {
            throw new UserError("The state passphrase is too short: it must have at least " + MIN_LENGTH
                    + " characters. Run `openssl rand -base64 24` to generate one.");
        }
        this.passphrase = passphrase.getBytes(StandardCharsets.UTF_8);
        this.newParameters = newParameters;
    }

    /** Returns whether a passphrase has the minimum length. */
    public static boolean isLongEnough(String passphrase) {
        return passphrase.codePointCount(0, passphrase.length()) >= MIN_LENGTH;
    }

    @Override
    public synchronized WrappingKey keyForWriting() {
        Argon2 parameters = currentParameters.orElseGet(newParameters);
        currentParameters = Optional.of(parameters);
        ObjectNode description = JsonNodeFactory.instance.objectNode();
        description.set(KIND, parameters.toJson());
        return new WrappingKey(description, deriveKey(parameters));
    }

    @Override
    public synchronized Optional<SecretKey> keyForReading(JsonNode description) {
        JsonNode storedParameters = description.path(KIND);
        if (!storedParameters.isObject()) {
            return Optional.empty();
        }
        Argon2 parameters = Argon2.fromJson(storedParameters);
        SecretKey key = deriveKey(parameters);
        currentParameters = Optional.of(parameters);
        return Optional.of(key);
    }

    private SecretKey deriveKey(Argon2 parameters) {
        return DERIVED_KEYS.computeIfAbsent(
                new Derivation(ByteBuffer.wrap(passphrase), parameters), _ -> parameters.deriveKey(passphrase));
    }

    /** Returns a fixed description that reveals nothing about the passphrase. */
    @Override
    public String toString() {
        return "a passphrase";
    }

    /**
     * The parameters for deriving a key from a passphrase with Argon2id, version 1.3 (RFC 9106). Parameters read from a
     * file are bounded, so a forged file cannot exhaust the machine's memory or CPU time.
     */
    record Argon2(int memoryKib, int passes, int lanes, String salt) {
        private static final String NAME = "argon2id";
        private static final int MIN_MEMORY_KIB = 8 * 1024;
        private static final int MAX_MEMORY_KIB = 1024 * 1024;
        private static final int MAX_PASSES = 16;
        private static final int MAX_LANES = 16;
        private static final int SALT_BYTES = 16;

        /**
         * Returns the second recommended option of RFC 9106, section 4, with a new salt: 64 MiB, 3 passes, 4 lanes. A
         * derivation takes about half a second.
         */
        static Argon2 recommended() {
            return new Argon2(64 * 1024, 3, 4, Base64.getEncoder().encodeToString(AesGcm.randomBytes(SALT_BYTES)));
        }

        JsonNode toJson() {
            ObjectNode description = JsonNodeFactory.instance.objectNode();
            description.put("kdf", NAME);
            description.put("memory_kib", memoryKib);
            description.put("passes", passes);
            description.put("lanes", lanes);
            description.put("salt", salt);
            return description;
        }

        /**
         * Parses the parameters in a file's header.
         *
         * @throws UserError if skep could not have written them
         */
        static Argon2 fromJson(JsonNode description) {
            Argon2 parameters = new Argon2(
                    description.path("memory_kib").asInt(0),
                    description.path("passes").asInt(0),
                    description.path("lanes").asInt(0),
                    description.path("salt").asString(""));
            boolean supported = description.path("kdf").asString("").equals(NAME)
                    && isInRange(parameters.memoryKib, MIN_MEMORY_KIB, MAX_MEMORY_KIB)
                    && isInRange(parameters.passes, 1, MAX_PASSES)
                    && isInRange(parameters.lanes, 1, MAX_LANES);
            if (!supported) {
                throw new UserError("It uses unsupported key derivation parameters: " + description
                        + ". Either a newer version of skep wrote it, or it was modified.");
            }
            parameters.saltBytes();
            return parameters;
        }

        SecretKey deriveKey(byte[] passphrase) {
            Argon2BytesGenerator generator = new Argon2BytesGenerator();
            generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                    .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                    .withMemoryAsKB(memoryKib)
                    .withIterations(passes)
                    .withParallelism(lanes)
                    .withSalt(saltBytes())
                    .build());
            byte[] key = new byte[AesGcm.KEY_BYTES];
            generator.generateBytes(passphrase, key);
            return AesGcm.key(key);
        }

        private byte[] saltBytes() {
            byte[] bytes = EncryptionEnvelope.decodeBase64(salt).orElse(new byte[0]);
            if (!isInRange(bytes.length, SALT_BYTES, 4 * SALT_BYTES)) {
                throw new UserError("Its salt is invalid. The file was modified outside skep.");
            }
            return bytes;
        }

        private static boolean isInRange(int number, int min, int max) {
            return number >= min && number <= max;
        }
    }
}
