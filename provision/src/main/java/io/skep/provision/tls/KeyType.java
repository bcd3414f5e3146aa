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

/** The key types that skep issues certificates for. The first is the default. */
public enum KeyType {

    /** ECDSA on curve P-256: small, fast and supported by every engine. */
    EC("ec", "SHA256withECDSA"),

    /** 3072-bit RSA, for programs that support nothing else. */
    RSA("rsa", "SHA256withRSA");

    /** The valid values of {@code key_type} in a topology. */
    public static final List<String> CONFIG_NAMES =
            Arrays.stream(values()).map(type -> type.configName).toList();

    private final String configName;
    private final String signatureAlgorithm;

    KeyType(String configName, String signatureAlgorithm) {
        this.configName = configName;
        this.signatureAlgorithm = signatureAlgorithm;
    }

    /** Returns the {@code key_type} value for a key, or the name of its algorithm if the type is not supported. */
    public static String configNameOf(PublicKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> EC.configName;
            case "RSA" -> RSA.configName;
            default -> key.getAlgorithm();
        };
    }

    /** Generates a key pair. */
    KeyPair generateKeyPair(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(name());
            generator.initialize(parameters(), random);
            return generator.generateKeyPair();
        } catch (NoSuchAlgorithmException | InvalidAlgorithmParameterException e) {
            throw new IllegalStateException("this Java runtime does not support key type " + configName, e);
        }
    }

    private AlgorithmParameterSpec parameters() {
        return switch (this) {
            case EC -> new ECGenParameterSpec("secp256r1");
            case RSA -> new RSAKeyGenParameterSpec(3072, RSAKeyGenParameterSpec.F4);
        };
    }

    /** Returns the JDK's name of the signature algorithm for a key algorithm. */
    static String signatureAlgorithm(String algorithm) {
        return algorithm.equals(RSA.name())
                ? RSA.signatureAlgorithm
                : algorithm.equals(EC.name()) ? EC.signatureAlgorithm : algorithm;
    }

    /** Returns this type's {@code key_type} value. */
    public String configName() {
        return configName;
    }
}
