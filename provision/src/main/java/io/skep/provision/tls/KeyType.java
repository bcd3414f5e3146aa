package io.skep.provision.tls;

import java.security.InvalidAlgorithmParameterException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The key types that skep issues certificates for. */
public enum KeyType {

    /** ECDSA on curve P-256: small, fast and supported by every engine. */
    EC("ec", "SHA256withECDSA"),

    /** 3072-bit RSA, for programs that support nothing else. */
    RSA("rsa", "SHA256withRSA");

    /** The valid values of {@code key_type} in a topology. */
    static final List<String> WORDS =
            Arrays.stream(values()).map(each -> each.word).toList();

    private final String word;
    private final String signature;

    KeyType(String word, String signature) {
        this.word = word;
        this.signature = signature;
    }

    /** Returns the type for a {@code key_type} value, or {@link #EC} if it is not set. */
    public static KeyType of(Optional<String> word) {
        return word.filter(RSA.word::equals).isPresent() ? RSA : EC;
    }

    /** Returns the {@code key_type} value for a key, or the name of its algorithm if the type is not supported. */
    static String wordOf(PublicKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> EC.word;
            case "RSA" -> RSA.word;
            default -> key.getAlgorithm();
        };
    }

    /** Generates a key pair. */
    KeyPair pair(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(name());
            generator.initialize(size(), random);
            return generator.generateKeyPair();
        } catch (NoSuchAlgorithmException | InvalidAlgorithmParameterException missing) {
            throw new IllegalStateException("this Java runtime does not support key type " + word, missing);
        }
    }

    private AlgorithmParameterSpec size() {
        return switch (this) {
            case EC -> new ECGenParameterSpec("secp256r1");
            case RSA -> new RSAKeyGenParameterSpec(3072, RSAKeyGenParameterSpec.F4);
        };
    }

    /** Returns the JDK's name of the signature algorithm for a key algorithm. */
    static String signature(String algorithm) {
        return algorithm.equals(RSA.name()) ? RSA.signature : algorithm.equals(EC.name()) ? EC.signature : algorithm;
    }

    /** Returns this type's {@code key_type} value. */
    public String word() {
        return word;
    }
}
