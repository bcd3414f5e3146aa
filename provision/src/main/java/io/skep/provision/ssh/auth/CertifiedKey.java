package io.skep.provision.ssh.auth;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.Base64;
import java.util.List;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.userauth.method.AuthMethod;

/**
 * Logging in with a key file and an OpenSSH certificate for it (PROTOCOL.certkeys). SSHJ would sign with SHA-1 for an RSA certificate, so the
 * signature is ours; the certificate goes to the server as it stands in its file.
 */
final class CertifiedKey {

    private static final String CERTIFICATE = "-cert-v01@openssh.com";
    private static final List<Factory.Named<KeyAlgorithm>> SIGNATURES = List.of(
            KeyAlgorithms.EdDSA25519(),
            KeyAlgorithms.ECDSASHANistp256(),
            KeyAlgorithms.ECDSASHANistp384(),
            KeyAlgorithms.ECDSASHANistp521(),
            KeyAlgorithms.RSASHA512());

    private final String algorithm;
    private final byte[] blob;
    private final PrivateKey key;

    private CertifiedKey(String algorithm, byte[] blob, PrivateKey key) {
        this.algorithm = algorithm;
        this.blob = blob;
        this.key = key;
    }

    /** Reads a certificate's file; fails where it holds none that this kind of key signs for. */
    static CertifiedKey read(Path certificate, PrivateKey key) throws IOException {
        String[] words = Files.readString(certificate).strip().split("\\s+", 3);
        if (words.length < 2 || !words[0].endsWith(CERTIFICATE)) {
            throw new IOException("it holds no OpenSSH certificate");
        }
        byte[] blob;
        try {
            blob = Base64.getDecoder().decode(words[1]);
        } catch (IllegalArgumentException broken) {
            throw new IOException("its second word is not base64", broken);
        }
        // RSA keys bear the name of their old signature, which hashes with SHA-1.
        String algorithm = type(blob).replaceFirst("^ssh-rsa", "rsa-sha2-512").replace(CERTIFICATE, "");
        if (SIGNATURES.stream().noneMatch(each -> each.getName().equals(algorithm))) {
            throw new IOException("nothing signs for a certificate of the type " + words[0]);
        }
        return new CertifiedKey(algorithm, blob, key);
    }

    AuthMethod login() {
        return new PublicKeyLogin(algorithm + CERTIFICATE, blob, this::sign);
    }

    private byte[] sign(byte[] data) throws IOException {
        try {
            Signature signature =
                    Factory.Named.Util.create(SIGNATURES, algorithm).newSignature();
            signature.initSign(key);
            signature.update(data);
            return new Buffer.PlainBuffer()
                    .putString(algorithm)
                    .putBytes(signature.encode(signature.sign()))
                    .getCompactData();
        } catch (SSHRuntimeException other) {
            throw new IOException("the key is not the one that the certificate is for", other);
        }
    }

    private static String type(byte[] blob) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(blob);
        int length = blob.length < 4 ? -1 : buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new IOException("its certificate is cut off");
        }
        byte[] type = new byte[length];
        buffer.get(type);
        return new String(type, StandardCharsets.US_ASCII);
    }
}
