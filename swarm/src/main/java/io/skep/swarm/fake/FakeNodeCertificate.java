package io.skep.swarm.fake;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Encodes a node certificate with SwarmKit's subject. Its key and signature are zeros, because nothing verifies them. */
final class FakeNodeCertificate {

    private static final byte[] ED25519 = der(0x30, der(0x06, new byte[] {43, 101, 112}));

    private FakeNodeCertificate() {}

    /** Returns the member's certificate in PEM form, or an empty string if it is in no simulated swarm. */
    static String of(FakeMember member) {
        FakeSwarm swarm = member.swarm();
        if (swarm == null) {
            return "";
        }
        String role = swarm.isManager(member.nodeId()) || member.staleManagerRole() ? "manager" : "worker";
        byte[] name =
                new X500Principal("CN=" + member.nodeId() + ",OU=swarm-" + role + ",O=" + swarm.id()).getEncoded();
        byte[] time = der(0x17, "260101000000Z".getBytes(StandardCharsets.US_ASCII));
        byte[] publicKey = der(0x30, ED25519, der(0x03, new byte[33]));
        byte[] body = der(0x30, der(0x02, new byte[] {1}), ED25519, name, der(0x30, time, time), name, publicKey);
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getEncoder().encodeToString(der(0x30, body, ED25519, der(0x03, new byte[65])))
                + "\n-----END CERTIFICATE-----\n";
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        encoded.write(tag);
        if (length > 255) {
            encoded.write(0x82);
            encoded.write(length >> 8);
        } else if (length > 127) {
            encoded.write(0x81);
        }
        encoded.write(length);
        Stream.of(parts).forEach(encoded::writeBytes);
        return encoded.toByteArray();
    }
}
