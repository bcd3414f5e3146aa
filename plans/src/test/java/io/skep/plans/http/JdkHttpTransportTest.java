package io.skep.plans.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.skep.plans.failure.UserError;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Private clouds have certificates that no public authority signed. */
@Tag("long")
class JdkHttpTransportTest {

    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    Path directory;

    private void keytool(String... args) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-keystore",
                directory.resolve("cloud.p12").toString(),
                "-storepass",
                String.valueOf(PASSWORD),
                "-alias",
                "cloud"));
        command.addAll(List.of(args));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private HttpsServer startServer() throws Exception {
        keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=cloud", "-ext", "san=ip:127.0.0.1");
        keytool("-exportcert", "-rfc", "-file", directory.resolve("ca.pem").toString());
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream file = Files.newInputStream(directory.resolve("cloud.p12"))) {
            keys.load(file, PASSWORD);
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    @Test
    void trusts_a_private_ca_only_when_given_its_file() throws Exception {
        HttpsServer server = startServer();
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(
                            "https://127.0.0.1:" + server.getAddress().getPort()))
                    .build();
            HttpTransport trusting = JdkHttpTransport.forCloud(
                    Optional.of(directory.resolve("ca.pem").toString()));
            assertThat(trusting.send(request).statusCode()).isEqualTo(204);
            assertThatThrownBy(() -> JdkHttpTransport.forCloud(Optional.empty()).send(request))
                    .isInstanceOf(SSLHandshakeException.class);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void reports_a_missing_ca_file() {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("https://127.0.0.1:1")).build();
        assertThatThrownBy(() -> JdkHttpTransport.forCloud(Optional.of("/nowhere/ca.pem"))
                        .send(request))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("CA certificates in /nowhere/ca.pem");
    }
}
