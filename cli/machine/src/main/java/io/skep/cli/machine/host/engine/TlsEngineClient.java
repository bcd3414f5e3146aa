package io.skep.cli.machine.host.engine;

import io.skep.plans.retry.TimeLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A minimal client for an engine that listens on a TCP port and requires a TLS client certificate.
 *
 * @param authority the host and port, as in a URL
 * @param caCertificate the file of CA certificates to trust
 * @param certificate the client certificate file
 * @param key the client's private key file
 */
public record TlsEngineClient(String authority, Path caCertificate, Path certificate, Path key) {
    private static final Duration TIMEOUT = TimeLimits.scale(Duration.ofSeconds(20));
    private static final String PKCS1_LABEL = "RSA PRIVATE KEY";
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION = {0x02, 0x01, 0x00};

    /** The algorithm identifier: rsaEncryption (1.2.840.113549.1.1.1) without parameters. */
    private static final byte[] RSA_ALGORITHM = {
        0x30, 0x0d, 0x06, 0x09, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0x00
    };

    private static final int LONG_FORM = 0x80;
    private static final int BYTE_MASK = 0xff;

    /** Performs a TLS handshake, which verifies that each side accepts the other's certificate. */
    public void handshake() throws IOException, GeneralSecurityException {
        URI address = URI.create("tcp://" + authority);
        try (SSLSocket socket = (SSLSocket) sslContext().getSocketFactory().createSocket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), (int) TIMEOUT.toMillis());
            socket.startHandshake();
        }
    }

    /** Returns the version that the engine reports. */
    public String version() throws IOException, GeneralSecurityException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(sslContext())
                .connectTimeout(TIMEOUT)
                .version(HttpClient.Version.HTTP_1_1)
                .build()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(URI.create("https://" + authority + "/version"))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            String version = JsonMapper.shared()
                    .readTree(response.body())
                    .path("Version")
                    .asString("");
            if (version.isEmpty()) {
                throw new IOException(
                        authority + " returned HTTP status " + response.statusCode() + " without a version");
            }
            return version;
        } catch (JacksonException e) {
            throw new IOException("the server at " + authority + " is not a Docker Engine", e);
        }
    }

    private SSLContext sslContext() throws IOException, GeneralSecurityException {
        return sslContext(caCertificate, certificate, key);
    }

    /** Returns an SSL context that presents the given certificate and trusts the given CA. */
    public static SSLContext sslContext(Path caCertificate, Path certificate, Path key)
            throws IOException, GeneralSecurityException {
        char[] noPassword = {};
        KeyStore trustStore = KeyStore.getInstance("PKCS12");
        trustStore.load(null, noPassword);
        int index = 0;
        for (Certificate ca : readCertificates(caCertificate)) {
            trustStore.setCertificateEntry("ca" + index++, ca);
        }
        TrustManagerFactory trustManagers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trustManagers.init(trustStore);
        KeyStore keyStore = KeyStore.getInstance("PKCS12");
        keyStore.load(null, noPassword);
        keyStore.setKeyEntry(
                "own",
                readPrivateKey(key),
                noPassword,
                readCertificates(certificate).toArray(Certificate[]::new));
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keyManagers.init(keyStore, noPassword);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        return context;
    }

    private static Collection<? extends Certificate> readCertificates(Path file)
            throws IOException, GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)));
    }

    private static PrivateKey readPrivateKey(Path key) throws IOException, GeneralSecurityException {
        String pem = Files.readString(key);
        byte[] der = Base64.getMimeDecoder()
                .decode(pem.replaceAll("-----[^-]*-----", "").getBytes(StandardCharsets.US_ASCII));
        if (pem.contains(PKCS1_LABEL)) {
            return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(wrapRsaKey(der)));
        }
        PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(der);
        try {
            return KeyFactory.getInstance("EC").generatePrivate(spec);
        } catch (GeneralSecurityException e) {
            return KeyFactory.getInstance("RSA").generatePrivate(spec);
        }
    }

    /**
     * Wraps an RSA key in PKCS #1 format (RFC 8017, A.1.2), which Docker Machine writes, in the PKCS #8 format (RFC 5208)
     * that Java reads.
     */
    private static byte[] wrapRsaKey(byte[] key) {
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
