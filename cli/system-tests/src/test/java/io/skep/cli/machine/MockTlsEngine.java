package io.skep.cli.machine;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.skep.cli.machine.host.engine.TlsEngineClient;
import io.skep.provision.tls.StandaloneAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** A mock engine on a TCP port. It requires the store's client certificate and reports a version. */
record MockTlsEngine(HttpsServer server) implements AutoCloseable {

    /**
     * Starts the server.
     *
     * @param store a store that already has its certificates
     */
    static MockTlsEngine start(Path store) throws IOException, GeneralSecurityException {
        return start(store, new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
    }

    static MockTlsEngine start(Path store, InetSocketAddress address) throws IOException, GeneralSecurityException {
        HttpsServer server = HttpsServer.create(address, 0);
        SSLContext context = sslContext(store, address.getAddress().getHostAddress());
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters sslParameters = context.getDefaultSSLParameters();
                sslParameters.setNeedClientAuth(true);
                parameters.setSSLParameters(sslParameters);
            }
        });
        server.createContext("/version", exchange -> {
            byte[] body = "{\"Version\":\"28.5.2\"}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return new MockTlsEngine(server);
    }

    private static SSLContext sslContext(Path store, String address) throws IOException, GeneralSecurityException {
        StandaloneAuthority authority = new StandaloneAuthority(
                Files.readString(store.resolve("certs/ca.pem")), Files.readString(store.resolve("certs/ca-key.pem")));
        StandaloneAuthority.CertificateAndKey pair = authority.issueServer(address, Duration.ofDays(1), Instant.now());
        Path directory = Files.createDirectory(store.resolve("server"));
        Files.writeString(directory.resolve("cert.pem"), pair.certificate());
        Files.writeString(directory.resolve("key.pem"), pair.key());
        return TlsEngineClient.sslContext(
                store.resolve("certs/ca.pem"), directory.resolve("cert.pem"), directory.resolve("key.pem"));
    }

    String url() {
        return "tcp://" + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
