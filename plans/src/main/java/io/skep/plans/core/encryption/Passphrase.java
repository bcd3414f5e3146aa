package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.crypto.SecretKey;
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

    private final byte[] passphrase;
    private final Supplier<Argon2> newParameters;
    private final Map<String, SecretKey> derivedKeys = new TreeMap<>();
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
        return derivedKeys.computeIfAbsent(parameters.toString(), _ -> parameters.deriveKey(passphrase));
    }

    /** Returns a fixed description that reveals nothing about the passphrase. */
    @Override
    public String toString() {
        return "a passphrase";
    }
}
