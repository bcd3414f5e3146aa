package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the archive that includes a Java runtime. */
@Tag("lab")
class LinuxArchiveTest extends PackageContract {

    @Override
    Path unpack(Shell shell) throws InterruptedException {
        shell.succeed("tar -xzf \"$PACKAGES\"/skep-*-linux-*.tar.gz --strip-components=1");
        return shell.directory().resolve("bin/skep");
    }

    @Test
    void the_checksums_match() throws IOException, InterruptedException {
        assertThat(shellIn("checksums").with("PACKAGES", PACKAGES).succeed("cd \"$PACKAGES\"; sha256sum -c SHA256SUMS"))
                .contains(".tar.gz: OK", ".cdx.json: OK");
    }

    @Test
    void the_start_up_caches_are_valid_wherever_the_archive_is_unpacked() throws IOException, InterruptedException {
        // In this mode the JVM refuses to start if it cannot use the cache.
        Shell shell = shellIn("cached").with("SKEP_JAVA_OPTS", "-XX:AOTMode=on");

        assertThat(shell.succeed("skep version; skep init -example simulated; skep validate"))
                .contains("skep v", "valid");
    }

    @Test
    void a_start_from_the_cache_opens_no_signed_jar() throws IOException, InterruptedException {
        Shell shell = shellIn("unsigned");
        shell.succeed("skep init -example simulated");

        assertThat(shell.succeed("SKEP_JAVA_OPTS=-Xlog:class+load:file=classes skep plan >/dev/null; cat classes"))
                .contains("io.skep.cli.Main source: shared objects file")
                .doesNotContain("org.bouncycastle.");
    }

    @Test
    void a_stale_damaged_or_missing_cache_changes_no_output() throws IOException, InterruptedException {
        Shell shell = shellIn("stale");
        shell.succeed("skep init -example simulated; cp -a \"$INSTALLATION\" copy");
        String expected = shell.succeed("skep validate");

        assertThat(shell.succeed("touch copy/lib/*.jar; copy/bin/skep validate"))
                .isEqualTo(expected);
        assertThat(shell.succeed("""
                        cp -p "$INSTALLATION"/lib/*.jar copy/lib
                        truncate -s 1000000 copy/cache/validate.aot
                        copy/bin/skep validate
                        """)).isEqualTo(expected);
        assertThat(shell.succeed("rm -r copy/cache; copy/bin/skep validate")).isEqualTo(expected);
    }

    @Test
    void it_trusts_the_certificates_of_the_machine_that_it_runs_on() throws Exception {
        Shell shell = shellIn("trust").with("KEYTOOL", Path.of(System.getProperty("java.home"), "bin", "keytool"));
        shell.succeed("""
                store="-keystore server.p12 -storepass secret -alias server"
                "$KEYTOOL" -genkeypair $store -keyalg EC -dname CN=state -ext san=ip:127.0.0.1
                "$KEYTOOL" -exportcert $store -rfc -file ca.pem
                """);
        HttpsServer server = serverWithoutState(shell.directory().resolve("server.p12"));
        try {
            Files.writeString(shell.directory().resolve("main.hcl"), """
                    skep {
                      state {
                        http { address = "https://127.0.0.1:%d/state" }
                      }
                    }
                    """.formatted(
                            server.getAddress().getPort()));

            Result untrusted = shell.run("skep state list");
            Result trusted = shell.run("SSL_CERT_FILE=ca.pem skep state list");

            assertThat(untrusted.exitCode()).as(untrusted.text()).isEqualTo(1);
            assertThat(untrusted.text()).contains("certification path");
            assertThat(trusted.exitCode()).as(trusted.text()).isZero();
            assertThat(shell.succeed("ls \"$INSTALLATION/runtime/lib/security\""))
                    .doesNotContain("cacerts");
        } finally {
            server.stop(0);
        }
    }

    private static HttpsServer serverWithoutState(Path keyStore) throws IOException, GeneralSecurityException {
        char[] password = "secret".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(keyStore.toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        server.start();
        return server;
    }
}
