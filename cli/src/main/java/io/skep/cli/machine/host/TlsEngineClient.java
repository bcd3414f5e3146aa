package io.skep.cli.machine.host;

import java.io.ByteArrayInputStream;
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
 * @param host the host and port, as in a URL
 * @param authority the file of CA certificates to trust
 * @param certificate the client certificate file
 * @param key the client's private key file
 */
public record TlsEngineClient(String host, Path authority, Path certificate, Path key) {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final String PKCS1 = "RSA PRIVATE KEY";

    /** Performs a TLS handshake, which verifies that each side accepts the other's certificate. */
    public void check() throws IOException, GeneralSecurityException {
        URI address = URI.create("tcp://" + host);
        try (SSLSocket socket = (SSLSocket) context().getSocketFactory().createSocket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), (int) PATIENCE.toMillis());
            socket.startHandshake();
        }
    }

    /** Returns the version that the engine reports. */
    public String version() throws IOException, GeneralSecurityException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(context())
                .connectTimeout(PATIENCE)
                .version(HttpClient.Version.HTTP_1_1)
                .build()) {
            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(URI.create("https://" + host + "/version"))
                            .timeout(PATIENCE)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            String version =
                    JsonMapper.shared().readTree(answer.body()).path("Version").asString("");
            if (version.isEmpty()) {
                throw new IOException(host + " returned HTTP status " + answer.statusCode() + " without a version");
            }
            return version;
        } catch (JacksonException another) {
            throw new IOException("the server at " + host + " is not a Docker Engine", another);
        }
    }

    private SSLContext context() throws IOException, GeneralSecurityException {
        return context(authority, certificate, key);
    }

    /** Returns an SSL context that presents the given certificate and trusts the given CA. */
    public static SSLContext context(Path authority, Path certificate, Path key)
            throws IOException, GeneralSecurityException {
        char[] none = {};
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, none);
        int number = 0;
        for (Certificate each : certificates(authority)) {
            trusted.setCertificateEntry("ca" + number++, each);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        KeyStore own = KeyStore.getInstance("PKCS12");
        own.load(null, none);
        own.setKeyEntry("own", privateKey(key), none, certificates(certificate).toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, none);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static Collection<? extends Certificate> certificates(Path file)
            throws IOException, GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)));
    }

    private static PrivateKey privateKey(Path key) throws IOException, GeneralSecurityException {
        String pem = Files.readString(key);
        byte[] inner = Base64.getMimeDecoder()
                .decode(pem.replaceAll("-----[^-]*-----", "").getBytes(StandardCharsets.US_ASCII));
        if (pem.contains(PKCS1)) {
            return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(Pkcs8.ofRsa(inner)));
        }
        PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(inner);
        try {
            return KeyFactory.getInstance("EC").generatePrivate(spec);
        } catch (GeneralSecurityException notThis) {
            return KeyFactory.getInstance("RSA").generatePrivate(spec);
        }
    }
}
