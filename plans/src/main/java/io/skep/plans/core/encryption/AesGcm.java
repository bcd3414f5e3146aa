package io.skep.plans.core.encryption;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and decrypts with AES-256-GCM (NIST SP 800-38D). A message is a random 12-byte nonce, the ciphertext, and a
 * 16-byte tag.
 */
final class AesGcm {
    static final int KEY_BYTES = 32;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private AesGcm() {}

    static byte[] randomBytes(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return random;
    }

    static SecretKey key(byte[] bytes) {
        if (bytes.length != KEY_BYTES) {
            throw new IllegalArgumentException("a key must have " + KEY_BYTES + " bytes, not " + bytes.length);
        }
        return new SecretKeySpec(bytes, "AES");
    }

    static byte[] encrypt(SecretKey key, byte[] plaintext, String associatedData) {
        byte[] nonce = randomBytes(NONCE_BYTES);
        try {
            byte[] ciphertext =
                    newCipher(Cipher.ENCRYPT_MODE, key, nonce, associatedData).doFinal(plaintext);
            byte[] message = Arrays.copyOf(nonce, NONCE_BYTES + ciphertext.length);
            System.arraycopy(ciphertext, 0, message, NONCE_BYTES, ciphertext.length);
            return message;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform supports AES-256-GCM", e);
        }
    }

    /** Returns the plaintext, or empty if the key is wrong or the message or its associated data was modified. */
    static Optional<byte[]> decrypt(SecretKey key, byte[] message, String associatedData) {
        if (message.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            return Optional.empty();
        }
        try {
            return Optional.of(newCipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(message, NONCE_BYTES), associatedData)
                    .doFinal(message, NONCE_BYTES, message.length - NONCE_BYTES));
        } catch (AEADBadTagException authenticationFailed) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform supports AES-256-GCM", e);
        }
    }

    private static Cipher newCipher(int mode, SecretKey key, byte[] nonce, String associatedData)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(associatedData.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
