package io.skep.provision.ssh.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.lab.LocalCommands;
import io.skep.provision.ssh.SshServerFixture;
import io.skep.provision.ssh.auth.HostKeyCheck.HostCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests OpenSSH user and host certificates from ssh-keygen against an in-process server. */
@Timeout(60)
@Tag("tools")
class CertificatesTest extends SshServerFixture {

    private Path authority;

    @BeforeEach
    void start() throws IOException {
        authority = generateKey("authority", "ed25519");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void a_certificate_logs_in_with_every_type_of_key(String type) throws Exception {
        server.trustUserCa(publicKeyFile(authority));
        Path key = generateKey("user-" + type, type);
        Path certificate = move(sign(authority, key, "-I", "ann", "-n", "root"), directory.resolve("elsewhere"));

        assertThat(runEcho(endpointWith(key, Optional.of(certificate)))).isEqualTo("here");
    }

    @Test
    void finds_a_certificate_next_to_its_key() throws Exception {
        server.trustUserCa(publicKeyFile(authority));
        Path key = generateKey("user", "ed25519");
        sign(authority, key, "-I", "ann", "-n", "root");

        assertThat(runEcho(endpointWith(key, Optional.empty()))).isEqualTo("here");
    }

    @Test
    void falls_back_to_the_plain_key_when_its_certificate_is_rejected() throws Exception {
        Path key = server.endpoint().credentials().key().orElseThrow();
        sign(authority, key, "-I", "old", "-n", "root", "-V", "20200101:20200102");

        assertThat(runEcho(server.endpoint())).isEqualTo("here");
    }

    @Test
    void reports_a_file_that_is_not_a_certificate() throws Exception {
        Path key = generateKey("user", "ed25519");

        assertThat(connectFailure(endpointWith(key, Optional.of(publicKeyFile(key)))))
                .hasMessage("cannot log in to alpha: the certificate " + publicKeyFile(key)
                        + " cannot be used: it does not contain an OpenSSH certificate");
        assertThat(connectFailure(endpointWith(key, Optional.of(directory.resolve("none")))))
                .hasMessageContaining("the file does not exist");
    }

    @Test
    void accepts_a_host_certificate_from_a_known_ca() throws Exception {
        server.presentHostCertificate(sign(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));

        assertThat(runEcho(endpointTrusting("@cert-authority", authority))).isEqualTo("here");
    }

    @Test
    void rejects_a_host_certificate_from_an_unknown_ca() throws Exception {
        server.presentHostCertificate(sign(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));

        assertThat(connectFailure(endpointTrusting("@cert-authority", generateKey("other", "ed25519"))))
                .hasMessageContaining("the host certificate of alpha (127.0.0.1:" + server.port() + ") was rejected:"
                        + " it is signed by SHA256:")
                .hasMessageContaining("which is not a CA listed in " + directory.resolve("known_hosts") + ":1");
    }

    @Test
    void accepts_a_host_certificate_whose_key_is_known() throws Exception {
        Endpoint endpoint = server.endpoint();
        server.presentHostCertificate(sign(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));
        String fingerprint = LocalCommands.run(
                        "ssh-keygen", "-lf", server.hostKey().toString())
                .split(" ", -1)[1];

        assertThat(runEcho(endpoint.with(new HostTrust.Fingerprint(fingerprint))))
                .isEqualTo("here");
    }

    @Test
    void rejects_a_host_certificate_that_is_expired_or_for_another_host() throws Exception {
        Endpoint endpoint = endpointTrusting("@cert-authority", authority);

        server.presentHostCertificate(sign(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "elsewhere"));
        assertThat(connectFailure(endpoint)).hasMessageContaining("its host certificate is invalid");
        server.presentHostCertificate(
                sign(authority, server.hostKey(), "-h", "-I", "a", "-n", "127.0.0.1", "-V", "20200101:20200102"));
        assertThat(connectFailure(endpoint)).hasMessageContaining("its host certificate is invalid");
    }

    @Test
    void requires_the_host_certificate_type_and_a_principal() throws Exception {
        Path key = generateKey("host", "ed25519");

        assertThat(findProblem(sign(authority, key, "-h", "-I", "alpha", "-n", "127.0.0.1")))
                .isEmpty();
        assertThat(findProblem(sign(authority, key, "-I", "alpha", "-n", "127.0.0.1")))
                .contains("it is a user certificate");
        assertThat(findProblem(sign(authority, key, "-h", "-I", "alpha"))).contains("it lists no host names");
    }

    private static Optional<String> findProblem(Path file) throws Exception {
        byte[] blob = Base64.getDecoder().decode(Files.readString(file).split(" ", -1)[1]);
        return new HostCertificate((Certificate<?>) new Buffer.PlainBuffer(blob).readPublicKey()).findProblem();
    }

    @Test
    void rejects_a_host_certificate_from_a_revoked_ca() throws Exception {
        server.presentHostCertificate(sign(authority, server.hostKey(), "-h", "-I", "alpha", "-n", "127.0.0.1"));
        Endpoint endpoint = endpointTrusting("@cert-authority", authority);
        Path knownHosts = directory.resolve("known_hosts");
        Files.writeString(
                knownHosts, Files.readString(knownHosts) + "@revoked * " + Files.readString(publicKeyFile(authority)));

        assertThat(connectFailure(endpoint)).hasMessageContaining("is marked as revoked");
    }

    private Endpoint endpointTrusting(String marker, Path key) throws IOException {
        Path knownHosts = directory.resolve("known_hosts");
        Files.writeString(
                knownHosts,
                marker + " [127.0.0.1]:" + server.port() + " "
                        + Files.readString(publicKeyFile(key)).strip() + "\n");
        return server.endpoint().with(new HostTrust.KnownHosts(knownHosts));
    }

    private Endpoint endpointWith(Path key, Optional<Path> certificate) throws IOException {
        return server.endpoint()
                .with(new Credentials(
                        Optional.of(key),
                        certificate,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private String runEcho(Endpoint endpoint) throws Exception {
        return connections
                .connect("alpha", endpoint, Duration.ZERO, _ -> {})
                .query(Command.readOnly("echo", "here"))
                .stdout()
                .strip();
    }

    private RemoteException connectFailure(Endpoint endpoint) {
        return catchThrowableOfType(RemoteException.class, () -> runEcho(endpoint));
    }

    private Path generateKey(String name, String type) {
        Path file = directory.resolve(name);
        LocalCommands.run("ssh-keygen", "-q", "-t", type, "-N", "", "-C", name, "-f", file.toString());
        return file;
    }

    private static Path publicKeyFile(Path key) {
        return Path.of(key + ".pub");
    }

    private static Path sign(Path authority, Path key, String... options) {
        List<String> args = new ArrayList<>(List.of("ssh-keygen", "-q", "-s", authority.toString()));
        args.addAll(List.of(options));
        args.add(publicKeyFile(key).toString());
        LocalCommands.run(args);
        return Path.of(key + "-cert.pub");
    }

    private static Path move(Path file, Path to) throws IOException {
        return Files.move(file, to);
    }
}
