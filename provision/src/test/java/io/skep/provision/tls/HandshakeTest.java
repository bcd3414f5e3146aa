package io.skep.provision.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHostContext;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real handshakes, mutual and with names checked, while the authority is made anew under a client that asks on and on. */
class HandshakeTest {

    private static final Address ALICE = Address.of("client", "alice");
    private static final Entries TLS = Entries.of(Map.of("listen", Values.text("0.0.0.0")));
    private static final char[] NONE = new char[0];

    @TempDir
    private Path folder;

    private FakeHostContext world = new FakeHostContext(Path.of(""));
    private final AtomicBoolean over = new AtomicBoolean();
    private final List<AutoCloseable> open = Collections.synchronizedList(new ArrayList<>());
    private volatile SSLContext engine = SSLContext.getDefault();
    private String certificate = "";

    HandshakeTest() throws Exception {}

    @BeforeEach
    void an_authority_a_server_and_a_client() throws Exception {
        world = new FakeHostContext(folder);
        // The JDK looks at its own clock.
        world.pause(Duration.between(world.now(), java.time.Instant.now()));
        authority("");
        restart();
        client();
    }

    @AfterEach
    void the_end() throws Exception {
        over.set(true);
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void a_client_with_a_certificate_is_let_in_and_one_without_is_not() throws Exception {
        int port = listen();

        assertThat(ask(port, context(files()))).isEqualTo("hello");
        SSLContext nobody = SSLContext.getInstance("TLS");
        nobody.init(null, trusting(Files.readString(files().resolve("ca.pem"))), null);
        assertThat(asked(port, nobody)).isEmpty();
    }

    @Test
    void with_an_overlap_no_request_is_refused_while_the_authority_is_made_anew() throws Exception {
        int port = listen();
        AtomicInteger answered = new AtomicInteger();
        List<Throwable> refused = Collections.synchronizedList(new ArrayList<>());
        Thread asking = Thread.ofVirtual().start(() -> {
            while (!over.get()) {
                try {
                    ask(port, context(files()));
                    answered.incrementAndGet();
                } catch (Exception failed) {
                    refused.add(failed);
                }
            }
        });
        String before = certificate;

        authority("1");
        restart();
        client();
        more(answered);
        assertThat(certificate)
                .as("clients elsewhere know the former authority only")
                .isEqualTo(before);
        world.pause(Duration.ofMinutes(6)); // less than certificates are valid before they are made
        authority("1");
        restart();
        client();
        more(answered);
        over.set(true);
        asking.join();

        assertThat(refused).isEmpty();
        assertThat(certificate).isNotEqualTo(before);
        assertThat(Pem.certificates(Files.readString(files().resolve("ca.pem"))))
                .hasSize(1);
    }

    /** Some more requests are answered with what is there now. */
    private static void more(AtomicInteger answered) throws InterruptedException {
        int enough = answered.get() + 5;
        for (int tries = 0; tries < 1000 && answered.get() < enough; tries++) {
            Thread.sleep(10);
        }
        assertThat(answered.get()).isGreaterThanOrEqualTo(enough);
    }

    private void authority(String rotation) throws Exception {
        Map<String, Value> written = rotation.isEmpty()
                ? Map.of("overlap", Values.text("5m"))
                : Map.of("overlap", Values.text("5m"), "rotate", Entries.of(Map.of("ca", Values.text(rotation))));
        new CreateAuthority(CertificateAuthority.ADDRESS, AuthoritySpec.of(Entries.of(written))).run(world);
    }

    private void client() {
        new IssueClientCertificate(ALICE, Entries.of(Map.of("key_type", Values.text("ec"))), false).run(world);
    }

    /** As the engine's own step does: the certificate stays while it is in order. */
    private void restart() throws Exception {
        CertificateAuthority authority = ServerCertificate.authority(world);
        ServerCertificate server = new ServerCertificate(TLS, SubjectAltNames.of(List.of("localhost", "127.0.0.1")));
        if (!server.judged(authority, certificate, world.now()).equals(ServerCertificate.VALID)) {
            IssuedCertificate issued = server.issued(world, "alpha");
            certificate = Pem.of(issued.certificate());
            serverKey = issued.key().orElseThrow();
        }
        SSLContext next = SSLContext.getInstance("TLS");
        next.init(keys(certificate, serverKey), trusting(authority.bundle()), null);
        engine = next;
    }

    private PrivateKey serverKey =
            KeyType.EC.pair(new java.security.SecureRandom()).getPrivate();

    private int listen() throws IOException {
        java.net.ServerSocket plain = new java.net.ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        open.add(plain);
        Thread.ofVirtual().start(() -> {
            while (!over.get()) {
                try {
                    java.net.Socket accepted = plain.accept();
                    Thread.ofVirtual().start(() -> answer(accepted));
                } catch (IOException closed) {
                    return;
                }
            }
        });
        return plain.getLocalPort();
    }

    private void answer(java.net.Socket accepted) {
        try (SSLSocket socket = (SSLSocket) engine.getSocketFactory().createSocket(accepted, null, true)) {
            socket.setUseClientMode(false);
            socket.setNeedClientAuth(true);
            socket.getOutputStream().write(socket.getInputStream().read());
            socket.getOutputStream().write("ello".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        } catch (IOException refused) {
            return; // the client finds out by itself, which is what counts here
        }
    }

    private static String ask(int port, SSLContext context) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", port)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write('h');
            byte[] all = socket.getInputStream().readNBytes(5);
            if (all.length < 5) {
                throw new IOException("the connection was closed");
            }
            return new String(all, java.nio.charset.StandardCharsets.US_ASCII);
        }
    }

    private static String asked(int port, SSLContext context) {
        try {
            return ask(port, context);
        } catch (IOException refused) {
            return "";
        }
    }

    private Path files() {
        return folder.resolve(".skep/tls/alice");
    }

    private static SSLContext context(Path files) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keys(Files.readString(files.resolve("cert.pem")), Pem.key(Files.readString(files.resolve("key.pem")))),
                trusting(Files.readString(files.resolve("ca.pem"))),
                null);
        return context;
    }

    private static javax.net.ssl.KeyManager[] keys(String pem, PrivateKey key) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NONE);
        store.setKeyEntry("own", key, NONE, Pem.certificates(pem).toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(store, NONE);
        return factory.getKeyManagers();
    }

    private static javax.net.ssl.TrustManager[] trusting(String bundle) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NONE);
        for (X509Certificate each : Pem.certificates(bundle)) {
            store.setCertificateEntry(each.getSerialNumber().toString(), each);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }
}
