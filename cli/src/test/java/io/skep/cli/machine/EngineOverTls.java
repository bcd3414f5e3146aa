package io.skep.cli.machine;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.skep.cli.machine.host.TlsEngineClient;
import io.skep.provision.tls.StoreAuthority;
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
record EngineOverTls(HttpsServer server) implements AutoCloseable {

    /**
     * Starts the server.
     *
     * @param store a store that already has its certificates
     */
    static EngineOverTls of(Path store) throws IOException, GeneralSecurityException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        SSLContext context = context(store);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = context.getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        server.createContext("/version", exchange -> {
            byte[] answer = "{\"Version\":\"28.5.2\"}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        return new EngineOverTls(server);
    }

    private static SSLContext context(Path store) throws IOException, GeneralSecurityException {
        StoreAuthority authority = new StoreAuthority(
                Files.readString(store.resolve("certs/ca.pem")), Files.readString(store.resolve("certs/ca-key.pem")));
        StoreAuthority.Pair pair = authority.server("127.0.0.1", Duration.ofDays(1), Instant.now());
        Path folder = Files.createDirectory(store.resolve("server"));
        Files.writeString(folder.resolve("cert.pem"), pair.certificate());
        Files.writeString(folder.resolve("key.pem"), pair.key());
        return TlsEngineClient.context(
                store.resolve("certs/ca.pem"), folder.resolve("cert.pem"), folder.resolve("key.pem"));
    }

    String url() {
        return "tcp://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
