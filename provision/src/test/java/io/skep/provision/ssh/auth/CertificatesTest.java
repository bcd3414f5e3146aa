package io.skep.provision.ssh.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.lab.Local;
import io.skep.provision.ssh.InnerServer;
import io.skep.provision.ssh.SshConnections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenSSH certificates of users and of hosts, made by ssh-keygen, against a server within this test. */
@Timeout(60)
class CertificatesTest {

    @TempDir
    private Path folder;

    private final SshConnections connections = new SshConnections(Optional.empty());
    private InnerServer server;
    private Path authority;

    @BeforeEach
    void start() throws IOException {
        server = InnerServer.start(folder, "alpha");
        authority = key("authority", "ed25519");
    }

    @AfterEach
    void stop() throws IOException {
        connections.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void a_certificate_logs_in_with_every_type_of_key(String type) throws Exception {
        server.trusting(pub(authority));
        Path key = key("user-" + type, type);
        Path certificate = moved(signed(authority, key, "-I", "ann", "-n", "root"), folder.resolve("elsewhere"));

        assertThat(said(with(key, Optional.of(certificate)))).isEqualTo("here");
    }

    @Test
    void a_certificate_beside_its_key_need_not_be_named() throws Exception {
        server.trusting(pub(authority));
        Path key = key("user", "ed25519");
        signed(authority, key, "-I", "ann", "-n", "root");

        assertThat(said(with(key, Optional.empty()))).isEqualTo("here");
    }

    @Test
    void a_key_that_is_allowed_without_its_certificate_logs_in_all_the_same() throws Exception {
        Path key = server.endpoint().credentials().key().orElseThrow();
        signed(authority, key, "-I", "old", "-n", "root", "-V", "20200101:20200102");

        assertThat(said(server.endpoint())).isEqualTo("here");
    }

    @Test
    void a_file_that_is_no_certificate_is_told() throws Exception {
        Path key = key("user", "ed25519");

        assertThat(refused(with(key, Optional.of(pub(key)))))
                .hasMessage("cannot log in to alpha: the certificate " + pub(key)
                        + " cannot be used: it holds no OpenSSH certificate");
        assertThat(refused(with(key, Optional.of(folder.resolve("none")))))
                .hasMessageContaining("there is no such file");
    }

    @Test
    void a_host_certificate_of_a_known_authority_proves_the_host() throws Exception {
        server.showing(signed(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));

        assertThat(said(knowing("@cert-authority", authority))).isEqualTo("here");
    }

    @Test
    void a_host_certificate_of_another_authority_does_not() throws Exception {
        server.showing(signed(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));

        assertThat(refused(knowing("@cert-authority", key("other", "ed25519"))))
                .hasMessageContaining("the host certificate of alpha (127.0.0.1:" + server.port() + ") is not taken:"
                        + " it is signed by SHA256:")
                .hasMessageContaining("which is none of the authorities of " + folder.resolve("known_hosts") + ":1");
    }

    @Test
    void the_key_in_a_certificate_counts_where_it_is_known_itself() throws Exception {
        Endpoint endpoint = server.endpoint();
        server.showing(signed(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));
        String print =
                Local.run("ssh-keygen", "-lf", server.hostKey().toString()).split(" ", -1)[1];

        assertThat(said(endpoint.with(new HostTrust.Fingerprint(print)))).isEqualTo("here");
    }

    @Test
    void a_host_certificate_that_is_not_right_is_refused() throws Exception {
        Endpoint endpoint = knowing("@cert-authority", authority);

        server.showing(signed(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "elsewhere"));
        assertThat(refused(endpoint)).hasMessageContaining("its host certificate is not right");
        server.showing(
                signed(authority, server.hostKey(), "-h", "-I", "a", "-n", "127.0.0.1", "-V", "20200101:20200102"));
        assertThat(refused(endpoint)).hasMessageContaining("its host certificate is not right");
    }

    @Test
    void a_host_certificate_must_be_a_hosts_and_name_it() throws Exception {
        Path key = key("host", "ed25519");

        assertThat(fault(signed(authority, key, "-h", "-I", "alpha", "-n", "127.0.0.1")))
                .isEmpty();
        assertThat(fault(signed(authority, key, "-I", "alpha", "-n", "127.0.0.1")))
                .contains("it is a user's");
        assertThat(fault(signed(authority, key, "-h", "-I", "alpha"))).contains("it names no host");
    }

    private static Optional<String> fault(Path file) throws Exception {
        byte[] blob = Base64.getDecoder().decode(Files.readString(file).split(" ", -1)[1]);
        return new HostCertificate((Certificate<?>) new Buffer.PlainBuffer(blob).readPublicKey()).fault();
    }

    @Test
    void an_authority_that_was_revoked_proves_nothing() throws Exception {
        server.showing(signed(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));
        Endpoint endpoint = knowing("@cert-authority", authority);
        Path known = folder.resolve("known_hosts");
        Files.writeString(known, Files.readString(known) + "@revoked * " + Files.readString(pub(authority)));

        assertThat(refused(endpoint)).hasMessageContaining("is marked as revoked");
    }

    private Endpoint knowing(String mark, Path key) throws IOException {
        Path known = folder.resolve("known_hosts");
        Files.writeString(
                known,
                mark + " [127.0.0.1]:" + server.port() + " "
                        + Files.readString(pub(key)).strip() + "\n");
        return server.endpoint().with(new HostTrust.KnownHosts(known));
    }

    private Endpoint with(Path key, Optional<Path> certificate) throws IOException {
        return server.endpoint()
                .with(new Credentials(
                        Optional.of(key),
                        certificate,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private String said(Endpoint endpoint) throws Exception {
        return connections
                .connect("alpha", endpoint, Duration.ZERO)
                .look(Command.reading("echo", "here"))
                .out()
                .strip();
    }

    private RemoteException refused(Endpoint endpoint) {
        return catchThrowableOfType(RemoteException.class, () -> said(endpoint));
    }

    private Path key(String name, String type) {
        Path file = folder.resolve(name);
        Local.run("ssh-keygen", "-q", "-t", type, "-N", "", "-C", name, "-f", file.toString());
        return file;
    }

    private static Path pub(Path key) {
        return Path.of(key + ".pub");
    }

    private static Path signed(Path authority, Path key, String... options) {
        List<String> words = new ArrayList<>(List.of("ssh-keygen", "-q", "-s", authority.toString()));
        words.addAll(List.of(options));
        words.add(pub(key).toString());
        Local.run(words);
        return Path.of(key + "-cert.pub");
    }

    private static Path moved(Path file, Path to) throws IOException {
        return Files.move(file, to);
    }
}
