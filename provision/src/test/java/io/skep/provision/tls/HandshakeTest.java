package io.skep.provision.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.testing.Await;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.tls.topology.TlsBlock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Performs real mutual TLS handshakes with host name verification, including a CA rotation while a client keeps sending
 * requests.
 */
@Tag("long")
class HandshakeTest {

    private static final Address ALICE = Address.of("client", "alice");
    private static final Entries TLS = Entries.of(Map.of("listen", Values.text("0.0.0.0")));
    private static final char[] NO_PASSWORD = new char[0];

    @TempDir
    private Path directory;

    private FakeHostContext context = new FakeHostContext(Path.of(""));
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final List<AutoCloseable> resources = Collections.synchronizedList(new ArrayList<>());
    private volatile SSLContext engine = SSLContext.getDefault();
    private String certificate = "";

    HandshakeTest() throws Exception {}

    @BeforeEach
    void createCaServerAndClient() throws Exception {
        context = new FakeHostContext(directory);
        // The JDK validates certificates against the system clock.
        context.sleep(Duration.between(context.now(), java.time.Instant.now()));
        applyCa("");
        restartEngine();
        issueClient();
    }

    @AfterEach
    void stopServer() throws Exception {
        stopped.set(true);
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void accepts_a_client_only_with_a_certificate() throws Exception {
        int port = listen();

        assertThat(request(port, clientContext(clientDirectory()))).isEqualTo("hello");
        SSLContext anonymous = SSLContext.getInstance("TLS");
        anonymous.init(null, trustManagers(Files.readString(clientDirectory().resolve("ca.pem"))), null);
        assertThat(requestOrEmpty(port, anonymous)).isEmpty();
    }

    @Test
    void rotation_with_an_overlap_rejects_no_request() throws Exception {
        int port = listen();
        AtomicInteger answered = new AtomicInteger();
        List<Throwable> refused = Collections.synchronizedList(new ArrayList<>());
        Thread requester = Thread.ofVirtual().start(() -> {
            while (!stopped.get()) {
                try {
                    request(port, clientContext(clientDirectory()));
                    answered.incrementAndGet();
                } catch (Exception failed) {
                    refused.add(failed);
                }
            }
        });
        String before = certificate;

        applyCa("1");
        restartEngine();
        issueClient();
        awaitMoreResponses(answered);
        assertThat(certificate)
                .as("clients on other machines know only the previous CA")
                .isEqualTo(before);
        context.sleep(Duration.ofMinutes(6)); // less than the period by which certificates are backdated
        applyCa("1");
        restartEngine();
        issueClient();
        awaitMoreResponses(answered);
        stopped.set(true);
        requester.join();

        assertThat(refused).isEmpty();
        assertThat(certificate).isNotEqualTo(before);
        assertThat(Pem.parseCertificates(Files.readString(clientDirectory().resolve("ca.pem"))))
                .hasSize(1);
    }

    /** Waits until several more requests succeed with the current certificates. */
    private static void awaitMoreResponses(AtomicInteger answered) throws InterruptedException {
        int target = answered.get() + 5;
        Await.that(target + " requests have succeeded").eagerly().until(answered::get, count -> count >= target);
    }

    private void applyCa(String rotation) throws Exception {
        Map<String, Value> attributes = rotation.isEmpty()
                ? Map.of("overlap", Values.text("5m"))
                : Map.of("overlap", Values.text("5m"), "rotate", Entries.of(Map.of("ca", Values.text(rotation))));
        new CreateAuthority(CertificateAuthority.ADDRESS, TlsBlock.authoritySpec(Entries.of(attributes))).run(context);
    }

    private void issueClient() {
        new IssueClientCertificate(ALICE, Entries.of(Map.of("key_type", Values.text("ec"))), false).run(context);
    }

    /** Simulates an engine restart. Like the engine's step, keeps the certificate while it is valid. */
    private void restartEngine() throws Exception {
        CertificateAuthority authority = CertificateAuthority.require(context);
        ServerCertificate server =
                new ServerCertificate(TLS, SubjectAltNames.normalize(List.of("localhost", "127.0.0.1")));
        if (!server.status(authority, certificate, context.now()).equals(ServerCertificate.VALID)) {
            IssuedCertificate issued = server.issue(context, "alpha");
            certificate = Pem.encode(issued.certificate());
            serverKey = issued.key().orElseThrow();
        }
        SSLContext next = SSLContext.getInstance("TLS");
        next.init(keyManagers(certificate, serverKey), trustManagers(authority.bundle()), null);
        engine = next;
    }

    private PrivateKey serverKey =
            KeyType.EC.generateKeyPair(new java.security.SecureRandom()).getPrivate();

    private int listen() throws IOException {
        java.net.ServerSocket plain = new java.net.ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        resources.add(plain);
        Thread.ofVirtual().start(() -> {
            while (!stopped.get()) {
                try {
                    java.net.Socket accepted = plain.accept();
                    Thread.ofVirtual().start(() -> respond(accepted));
                } catch (IOException closed) {
                    return;
                }
            }
        });
        return plain.getLocalPort();
    }

    private void respond(java.net.Socket accepted) {
        try (SSLSocket socket = (SSLSocket) engine.getSocketFactory().createSocket(accepted, null, true)) {
            socket.setUseClientMode(false);
            socket.setNeedClientAuth(true);
            socket.getOutputStream().write(socket.getInputStream().read());
            socket.getOutputStream().write("ello".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        } catch (IOException refused) {
            return; // The test observes the failure on the client side.
        }
    }

    private static String request(int port, SSLContext context) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", port)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write('h');
            byte[] response = socket.getInputStream().readNBytes(5);
            if (response.length < 5) {
                throw new IOException("the connection was closed");
            }
            return new String(response, java.nio.charset.StandardCharsets.US_ASCII);
        }
    }

    private static String requestOrEmpty(int port, SSLContext context) {
        try {
            return request(port, context);
        } catch (IOException refused) {
            return "";
        }
    }

    private Path clientDirectory() {
        return directory.resolve(".skep/tls/alice");
    }

    private static SSLContext clientContext(Path files) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keyManagers(
                        Files.readString(files.resolve("cert.pem")),
                        Pem.parsePrivateKey(Files.readString(files.resolve("key.pem")))),
                trustManagers(Files.readString(files.resolve("ca.pem"))),
                null);
        return context;
    }

    private static javax.net.ssl.KeyManager[] keyManagers(String pem, PrivateKey key) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        store.setKeyEntry("own", key, NO_PASSWORD, Pem.parseCertificates(pem).toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static javax.net.ssl.TrustManager[] trustManagers(String bundle) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        for (X509Certificate ca : Pem.parseCertificates(bundle)) {
            store.setCertificateEntry(ca.getSerialNumber().toString(), ca);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }
}
