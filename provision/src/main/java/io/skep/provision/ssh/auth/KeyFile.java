package io.skep.provision.ssh.auth;

import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.Buffer;

/** Inspects an SSH key file without needing its passphrase. */
record KeyFile(Path path) {

    private static final Pattern PUBLIC_KEY = Pattern.compile("\\s*(?:ssh|ecdsa|sk)-\\S+\\s+([A-Za-z0-9+/]+=*)");
    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN OPENSSH PRIVATE KEY-----([^-]+)-----END");
    private static final String MAGIC = "openssh-key-v1\0";

    /** Returns whether the file holds a public key or a certificate instead of a private key. */
    boolean isPublic() {
        return PUBLIC_KEY.matcher(readText(path)).lookingAt();
    }

    /** Returns whether the private key is on a FIDO token, so that only an agent can sign with it. */
    boolean isOnToken() {
        return publicKey().filter(key -> decodeLatin1(key).startsWith("sk-", 4)).isPresent();
    }

    /**
     * Returns whether a public key or certificate in wire format belongs to this key file. It searches for the key's
     * fields without the leading type name, because a certificate has a different type name.
     */
    boolean matches(byte[] blob) {
        return publicKey()
                .filter(key -> key.length > 4 && 4 + Byte.toUnsignedInt(key[3]) < key.length)
                .map(key -> Arrays.copyOfRange(key, 4 + Byte.toUnsignedInt(key[3]), key.length))
                .filter(fields -> decodeLatin1(blob).contains(decodeLatin1(fields)))
                .isPresent();
    }

    /** Returns the public key in wire format, from the file itself or from the {@code .pub} file next to it. */
    Optional<byte[]> publicKey() {
        String text = readText(path);
        try {
            Matcher privateKey = PRIVATE_KEY.matcher(text);
            if (privateKey.find()) {
                return Optional.of(extractPublicKey(Base64.getMimeDecoder().decode(privateKey.group(1))));
            }
            Matcher line = PUBLIC_KEY.matcher(isPublic() ? text : readText(Path.of(path + ".pub")));
            return line.lookingAt() ? Optional.of(Base64.getDecoder().decode(line.group(1))) : Optional.empty();
        } catch (Buffer.BufferException | IllegalArgumentException e) {
            // Loading the private key will fail too, and the error is reported there.
            return Optional.empty();
        }
    }

    /**
     * Extracts the public key, which OpenSSH stores unencrypted after the cipher, the KDF, its options and the number
     * of keys (PROTOCOL.key).
     */
    private static byte[] extractPublicKey(byte[] content) throws Buffer.BufferException {
        Buffer.PlainBuffer buffer = new Buffer.PlainBuffer(content);
        buffer.readRawBytes(new byte[MAGIC.length()]);
        for (int field = 0; field < 3; field++) {
            buffer.readBytes();
        }
        buffer.readUInt32();
        return buffer.readBytes();
    }

    private static String readText(Path file) {
        try {
            return Files.isRegularFile(file) ? decodeLatin1(UserFiles.readBytes(file)) : "";
        } catch (IOException e) {
            // Loading the private key will fail too, and the error is reported there.
            return "";
        }
    }

    private static String decodeLatin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
