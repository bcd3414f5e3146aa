package io.skep.cli.machine.host;

import java.io.ByteArrayOutputStream;

/**
 * Wraps an RSA key in PKCS #1 format (RFC 8017, A.1.2), which Docker Machine writes, in the PKCS #8 format (RFC 5208)
 * that Java reads.
 */
final class Pkcs8 {
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION = {0x02, 0x01, 0x00};
    /** The algorithm identifier: rsaEncryption (1.2.840.113549.1.1.1) without parameters. */
    private static final byte[] RSA_ALGORITHM = {
        0x30, 0x0d, 0x06, 0x09, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0x00
    };

    private static final int LONG_FORM = 0x80;
    private static final int BYTE_MASK = 0xff;

    private Pkcs8() {}

    static byte[] wrapRsaKey(byte[] key) {
        ByteArrayOutputStream inner = new ByteArrayOutputStream();
        inner.writeBytes(VERSION);
        inner.writeBytes(RSA_ALGORITHM);
        inner.writeBytes(encodeDer(OCTET_STRING, key));
        return encodeDer(SEQUENCE, inner.toByteArray());
    }

    private static byte[] encodeDer(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < LONG_FORM) {
            out.write(content.length);
        } else {
            int lengthBytes = (Integer.SIZE - Integer.numberOfLeadingZeros(content.length) + Byte.SIZE - 1) / Byte.SIZE;
            out.write(LONG_FORM | lengthBytes);
            for (int i = lengthBytes - 1; i >= 0; i--) {
                out.write((content.length >> (i * Byte.SIZE)) & BYTE_MASK);
            }
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
