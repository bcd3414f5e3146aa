package io.skep.cli.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.skep.cli.machine.host.engine.TlsEngineClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** A mock Docker Engine that requires a client certificate and reports its version. */
final class TlsEngineServer implements AutoCloseable {
    static final String VERSION = "28.5.2";

    private final HttpsServer server;

    /** Starts the server with {@code ca.pem}, {@code server.pem} and {@code server-key.pem} from a directory. */
    TlsEngineServer(Path certificates) throws IOException, GeneralSecurityException {
        SSLContext context = TlsEngineClient.sslContext(
                certificates.resolve("ca.pem"),
                certificates.resolve("server.pem"),
                certificates.resolve("server-key.pem"));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters mutualTls = context.getDefaultSSLParameters();
                mutualTls.setNeedClientAuth(true);
                parameters.setSSLParameters(mutualTls);
            }
        });
        server.createContext("/version", exchange -> {
            try (exchange) {
                byte[] body = ("{\"Version\":\"" + VERSION + "\"}").getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    String url() {
        return "tcp://127.0.0.1:" + port();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
