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

/** What can be learned from a key file without its passphrase. */
record KeyFile(Path path) {

    private static final Pattern PUBLIC = Pattern.compile("\\s*(?:ssh|ecdsa|sk)-\\S+\\s+([A-Za-z0-9+/]+=*)");
    private static final Pattern PRIVATE = Pattern.compile("-----BEGIN OPENSSH PRIVATE KEY-----([^-]+)-----END");
    private static final String MAGIC = "openssh-key-v1\0";

    /** Whether the file holds a public key or a certificate instead of a private key. */
    boolean isPublic() {
        return PUBLIC.matcher(text(path)).lookingAt();
    }

    /** Whether the private key lives on a FIDO token, so that only an agent can sign with it. */
    boolean isOnToken() {
        return publicKey().filter(key -> latin(key).startsWith("sk-", 4)).isPresent();
    }

    /** Whether a key or certificate in wire form is for this key. A certificate contains the key's fields, without its type. */
    boolean matches(byte[] blob) {
        return publicKey()
                .filter(key -> key.length > 4 && 4 + Byte.toUnsignedInt(key[3]) < key.length)
                .map(key -> Arrays.copyOfRange(key, 4 + Byte.toUnsignedInt(key[3]), key.length))
                .filter(fields -> latin(blob).contains(latin(fields)))
                .isPresent();
    }

    /** The public key in wire form, from the file itself or from the {@code .pub} file beside it. */
    Optional<byte[]> publicKey() {
        String text = text(path);
        try {
            Matcher secret = PRIVATE.matcher(text);
            if (secret.find()) {
                return Optional.of(header(Base64.getMimeDecoder().decode(secret.group(1))));
            }
            Matcher line = PUBLIC.matcher(isPublic() ? text : text(Path.of(path + ".pub")));
            return line.lookingAt() ? Optional.of(Base64.getDecoder().decode(line.group(1))) : Optional.empty();
        } catch (Buffer.BufferException | IllegalArgumentException damaged) {
            // Loading the private key fails too, and that is reported.
            return Optional.empty();
        }
    }

    /** OpenSSH stores the public key in clear, after the cipher, the KDF, its options and the number of keys (PROTOCOL.key). */
    private static byte[] header(byte[] content) throws Buffer.BufferException {
        Buffer.PlainBuffer buffer = new Buffer.PlainBuffer(content);
        buffer.readRawBytes(new byte[MAGIC.length()]);
        for (int field = 0; field < 3; field++) {
            buffer.readBytes();
        }
        buffer.readUInt32();
        return buffer.readBytes();
    }

    private static String text(Path file) {
        try {
            return Files.isRegularFile(file) ? latin(UserFiles.bytes(file)) : "";
        } catch (IOException unreadable) {
            // Loading the private key fails too, and that is reported.
            return "";
        }
    }

    private static String latin(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
