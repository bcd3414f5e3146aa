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
 * A key source that derives keys from a passphrase. A derivation takes half a second, so files that this process writes
 * reuse the salt of a file that it has read. Each file still has its own data key.
 */
public final class Passphrase implements KeySource {
    private static final String KIND = "passphrase";
    private static final int SHORTEST = 12;

    private final byte[] passphrase;
    private final Supplier<Argon2> afresh;
    private final Map<String, SecretKey> made = new TreeMap<>();
    private Optional<Argon2> current = Optional.empty();

    /**
     * Creates a key source.
     *
     * @throws UserError if the passphrase is short enough to be guessed easily
     */
    public Passphrase(String passphrase) {
        this(passphrase, Argon2::recommended);
    }

    Passphrase(String passphrase, Supplier<Argon2> afresh) {
        if (!isLongEnough(passphrase)) {
            throw new UserError("The state passphrase is too short: it must have at least " + SHORTEST + " characters. Run `openssl rand -base64 24` to generate one.");
        }
        this.passphrase = passphrase.getBytes(StandardCharsets.UTF_8);
        this.afresh = afresh;
    }

    /** Returns whether a passphrase has the minimum length. */
    public static boolean isLongEnough(String passphrase) {
        return passphrase.codePointCount(0, passphrase.length()) >= SHORTEST;
    }

    @Override
    public synchronized Wrapping forWriting() {
        Argon2 parameters = current.orElseGet(afresh);
        current = Optional.of(parameters);
        ObjectNode description = JsonNodeFactory.instance.objectNode();
        description.set(KIND, parameters.description());
        return new Wrapping(description, key(parameters));
    }

    @Override
    public synchronized Optional<SecretKey> forReading(JsonNode description) {
        JsonNode asked = description.path(KIND);
        if (!asked.isObject()) {
            return Optional.empty();
        }
        Argon2 parameters = Argon2.read(asked);
        SecretKey key = key(parameters);
        current = Optional.of(parameters);
        return Optional.of(key);
    }

    private SecretKey key(Argon2 parameters) {
        return made.computeIfAbsent(parameters.toString(), _ -> parameters.key(passphrase));
    }

    /** Reveals nothing about the passphrase. */
    @Override
    public String toString() {
        return "a passphrase";
    }
}
