package io.skep.provision.ssh.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.LocalCommands;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests user authentication and host key verification against a real SSH server. */
@Tag("slow")
@Tag("hosts")
@Timeout(120)
class LoginMethodsTest {

    private static final Duration BOOT_TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    static Path directory;

    private static LabHost host;
    private static Path authorizedKey;

    private SshConnections connections = TestConnections.open(Optional.empty());

    @BeforeAll
    static void start() throws IOException {
        host = LabHost.start("login", directory);
        authorizedKey = host.newAuthorizedKey("allowed", "-t", "ed25519");
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @AfterEach
    void close() {
        connections.close();
    }

    @ParameterizedTest
    @CsvSource({"ed25519,ed25519,", "ecdsa,ecdsa,256", "ecdsa384,ecdsa,384", "ecdsa521,ecdsa,521", "rsa,rsa,3072"})
    void every_type_of_key_logs_in(String name, String type, String bits) throws Exception {
        String[] options = bits == null ? new String[] {"-t", type} : new String[] {"-t", type, "-b", bits};
        Path key = host.newAuthorizedKey("type-" + name, options);

        assertThat(effectiveUser(host.endpoint("root", key))).isEqualTo("root");
    }

    @Test
    void an_old_pem_key_logs_in() throws Exception {
        Path key = host.newAuthorizedKey("pem", "-t", "rsa", "-b", "3072", "-m", "PEM");

        assertThat(effectiveUser(host.endpoint("root", key))).isEqualTo("root");
    }

    @ParameterizedTest
    @CsvSource({"ed25519", "ecdsa", "rsa"})
    void a_key_with_a_passphrase_logs_in(String type) throws Exception {
        Path key = host.newAuthorizedKey("secret-" + type, "-t", type, "-N", "correct horse");
        Value passphrase = new Secret(Values.text("correct horse"), new Source("var.passphrase", Value.Entries.NONE));

        assertThat(effectiveUser(withPassphrase(host.endpoint("root", key), passphrase)))
                .isEqualTo("root");
    }

    @Test
    void reports_a_wrong_or_missing_passphrase_without_printing_it() throws Exception {
        Path key = host.newAuthorizedKey("locked", "-t", "ed25519", "-N", "correct horse");
        Endpoint endpoint = host.endpoint("root", key);

        RemoteException missing = connectFailure(endpoint);
        RemoteException wrong = connectFailure(withPassphrase(endpoint, Values.text("battery staple")));

        assertThat(missing)
                .hasMessageContaining("login: the key file " + key + " cannot be read; if it has a passphrase");
        assertThat(wrong)
                .hasMessageContaining("cannot be read with the configured passphrase")
                .hasMessageNotContaining("battery");
        assertThat(wrong.retryable()).isFalse();
    }

    @Test
    void logs_in_with_more_agent_keys_than_max_auth_tries() throws Exception {
        Path socket = directory.resolve("agent");
        String pid = LocalCommands.run(
                "sh", "-c", "ssh-agent -a " + socket + " | sed -n 's/.*SSH_AGENT_PID=\\([0-9]*\\).*/\\1/p'");
        try {
            for (int index = 0; index < 7; index++) {
                addToAgent(socket, host.newKey("spare" + index, "-t", "ed25519"));
            }
            addToAgent(socket, host.newAuthorizedKey("agent-rsa", "-t", "rsa"));
            connections = TestConnections.open(Optional.of(socket));

            assertThat(effectiveUser(withoutKey(host.endpoint("root", authorizedKey))))
                    .isEqualTo("root");
        } finally {
            LocalCommands.run("kill", pid);
        }
    }

    @ParameterizedTest
    @CsvSource({"ed25519", "ecdsa", "rsa"})
    void the_agent_signs_with_every_type_of_key(String type) throws Exception {
        Path socket = directory.resolve("agent-" + type);
        String pid = LocalCommands.run(
                "sh", "-c", "ssh-agent -a " + socket + " | sed -n 's/.*SSH_AGENT_PID=\\([0-9]*\\).*/\\1/p'");
        try {
            addToAgent(socket, host.newAuthorizedKey("signs-" + type, "-t", type));
            connections = TestConnections.open(Optional.of(socket));

            assertThat(effectiveUser(withoutKey(host.endpoint("admin", authorizedKey))))
                    .isEqualTo("root");
        } finally {
            LocalCommands.run("kill", pid);
        }
    }

    @Test
    void suggests_a_key_setting_when_there_is_no_key_or_agent() {
        RemoteException error = connectFailure(withoutKey(host.endpoint("root", authorizedKey)));

        assertThat(error).hasMessageContaining("SSH_AUTH_SOCK is not set").hasMessageContaining("key = \"~/.ssh");
    }

    @Test
    void an_unauthorized_key_is_a_non_retryable_error() {
        Path key = host.newKey("unknown", "-t", "ed25519");

        RemoteException error = connectFailure(host.endpoint("admin", key));

        assertThat(error)
                .hasMessageContaining("cannot log in to login (" + host.address()
                        + ":22): authentication failed for admin with the key " + key)
                .hasMessageContaining("authorized_keys");
        assertThat(error.retryable()).isFalse();
    }

    @Test
    void a_fingerprint_of_any_of_the_hosts_keys_is_enough() throws Exception {
        host.exec("cd /etc/ssh && rm -f ssh_host_rsa_key && ssh-keygen -q -t rsa -N '' -f ssh_host_rsa_key"
                + " && echo HostKey /etc/ssh/ssh_host_rsa_key > sshd_config.d/20-rsa.conf && systemctl restart ssh");
        Endpoint endpoint = host.endpoint("root", authorizedKey);
        String fingerprint = Fingerprint.of(
                java.util.Base64.getDecoder().decode(host.hostKey("rsa").split(" ", -1)[1]));

        assertThat(effectiveUser(endpoint.with(new HostTrust.Fingerprint(fingerprint))))
                .isEqualTo("root");
    }

    @Test
    void a_changed_host_key_is_refused_and_both_fingerprints_are_shown() throws Exception {
        Path other = host.newKey("other-host", "-t", "ed25519");
        String line = Files.readString(Path.of(other + ".pub"));
        Endpoint endpoint = host.endpoint("root", authorizedKey);
        String offered = Fingerprint.of(
                java.util.Base64.getDecoder().decode(host.hostKey("ed25519").split(" ", -1)[1]));
        String expected =
                LocalCommands.run("ssh-keygen", "-lf", other.toString()).split(" ", -1)[1];

        RemoteException keyMismatch = connectFailure(endpoint.with(new HostTrust.PublicKey(line)));
        RemoteException fingerprintMismatch = connectFailure(endpoint.with(new HostTrust.Fingerprint(expected)));

        assertThat(keyMismatch)
                .hasMessageContaining("login (" + host.address() + ":22)")
                .hasMessageContaining("expected " + expected)
                .hasMessageContaining("offered " + offered)
                .hasMessageContaining("correct host_key in the topology")
                .hasMessageNotContaining("destroy");
        assertThat(keyMismatch.retryable()).isFalse();
        assertThat(fingerprintMismatch).hasMessageContaining(expected).hasMessageContaining(offered);
    }

    @Test
    void verifies_the_host_against_known_hosts() throws Exception {
        Path file = directory.resolve("known_hosts");
        Endpoint endpoint = host.endpoint("root", authorizedKey).with(new HostTrust.KnownHosts(file));

        RemoteException unknown = connectFailure(endpoint);
        Files.writeString(file, "# ours\n" + host.address() + " " + host.hostKey("ed25519") + "\n");
        String right = effectiveUser(endpoint);
        LocalCommands.run("ssh-keygen", "-q", "-H", "-f", file.toString());
        connections.close();
        String hashed = effectiveUser(endpoint);
        Path other = host.newKey("known-other", "-t", "ed25519");
        Files.writeString(file, "\n" + host.address() + " " + Files.readString(Path.of(other + ".pub")));
        connections.close();
        RemoteException changed = connectFailure(endpoint);

        assertThat(unknown)
                .hasMessageContaining("is not known: " + file + " has no entry for it")
                .hasMessageContaining("ssh-keyscan -p 22 " + host.address() + " >> " + file);
        assertThat(right).isEqualTo("root");
        assertThat(hashed).isEqualTo("root");
        assertThat(changed)
                .hasMessageContaining("has changed")
                .hasMessageContaining(file + ":2")
                .hasMessageContaining("-R");
    }

    @Test
    void an_unreachable_address_names_host_address_and_cause() {
        Endpoint endpoint = host.endpoint("root", authorizedKey);
        Endpoint closed = new Endpoint(
                endpoint.address(), 2222, "root", endpoint.credentials().key(), endpoint.trust());

        RemoteException error = connectFailure(closed);

        assertThat(error)
                .hasMessage("cannot reach login (" + endpoint.address()
                        + ":2222): connection refused; check that the host is running and its SSH server listens on this port,"
                        + " and that no firewall limits or bans this machine's address");
        assertThat(error.retryable()).isTrue();
    }

    @Test
    void waits_for_a_host_that_is_still_booting() throws Exception {
        try (LabHost booting = LabHost.start("booting", directory)) {
            booting.exec("systemctl mask --now ssh");
            Path key = booting.newAuthorizedKey("booting", "-t", "ed25519");
            Endpoint endpoint = booting.endpoint("root", key);
            Thread sshStarter =
                    Thread.ofVirtual().start(() -> booting.exec("sleep 2; systemctl unmask ssh; systemctl start ssh"));

            assertThat(effectiveUser(endpoint)).isEqualTo("root");
            sshStarter.join();
        }
    }

    @Test
    void retries_on_a_booting_host_stay_below_the_penalty_threshold_of_openssh() throws Exception {
        String image = LocalCommands.run("bash", System.getProperty("skep.home") + "/bin/lab-image.sh", "trixie");
        try (LabHost booting = LabHost.start(image.strip().lines().toList().getLast(), "penalties", directory)) {
            booting.exec("systemctl mask --now ssh");
            Endpoint endpoint = booting.endpoint("root", booting.newAuthorizedKey("penalties", "-t", "ed25519"));
            booting.exec(": > /root/.ssh/authorized_keys");
            Thread sshStarter =
                    Thread.ofVirtual().start(() -> booting.exec("sleep 2; systemctl unmask ssh; systemctl start ssh"));

            assertThatThrownBy(() -> connections.connect("penalties", endpoint, Duration.ofMinutes(2), _ -> {}))
                    .hasMessageContaining("check user and key");

            sshStarter.join();
            assertThat(booting.exec("sshd -T")).contains("persourcepenalties crash");
            assertThat(booting.exec("journalctl -u ssh -o cat"))
                    .contains("authenticating user root")
                    .doesNotContain("activating", "drop connection");
        }
    }

    @Test
    void hosts_are_reached_through_a_chain_of_bastions() throws Exception {
        try (LabHost second = LabHost.start("second", directory)) {
            Path key = second.newAuthorizedKey("second", "-t", "ed25519");
            Jump first = new Jump.Machine("login", host.endpoint("admin", authorizedKey));
            Jump secondJump =
                    new Jump.Machine("second", second.endpoint("admin", key).through(first));

            assertThat(effectiveUser(host.endpoint("root", authorizedKey).through(secondJump)))
                    .isEqualTo("root");
            second.exec("echo AllowTcpForwarding no > /etc/ssh/sshd_config.d/05-none.conf; systemctl restart ssh");
            connections.close();
            assertThat(connectFailure(host.endpoint("root", authorizedKey).through(secondJump)))
                    .hasMessageContaining("second does not allow TCP forwarding");
        }
    }

    @Test
    void a_user_with_a_password_logs_in_and_becomes_root_with_it() throws Exception {
        host.exec("useradd -m -s /bin/bash ann; echo 'ann:correct horse' | chpasswd;"
                + " echo 'ann ALL=(ALL) ALL' > /etc/sudoers.d/ann;"
                + " echo PasswordAuthentication yes > /etc/ssh/sshd_config.d/05-password.conf; systemctl restart ssh");
        Endpoint right = host.endpoint("ann", authorizedKey).with(passwords("correct horse", "correct horse"));
        Endpoint wrong = host.endpoint("ann", authorizedKey).with(passwords("correct horse", "battery staple"));

        assertThat(effectiveUser(right)).isEqualTo("root");
        Connection connection = connections.connect("login", right, BOOT_TIMEOUT, _ -> {});
        connection.upload("first\nlast".getBytes(StandardCharsets.UTF_8), "/root/uploaded", "0600");
        assertThat(connection.download("/root/uploaded"))
                .hasValueSatisfying(
                        content -> assertThat(content).isEqualTo("first\nlast".getBytes(StandardCharsets.UTF_8)));
        assertThat(connection
                        .runDetached("sudo-1", Command.mutating("id", "-un"), line -> {})
                        .stdout())
                .isEqualTo("root\n");
        assertThat(host.exec("ps -eo args; cat /var/log/auth.log 2>/dev/null; journalctl -q --no-pager"))
                .doesNotContain("correct horse");
        assertThat(connectFailure(wrong)).hasMessage("sudo on login rejected the sudo_password for ann");
        assertThat(connectFailure(host.endpoint("ann", authorizedKey).with(passwords("battery staple", "x"))))
                .hasMessageContaining("authentication failed for ann with the configured password");
    }

    @Test
    void authenticates_user_and_host_with_certificates() throws Exception {
        Path authority = host.newKey("authority", "-t", "ed25519");
        Path key = host.newKey("certified", "-t", "rsa");
        LocalCommands.run("ssh-keygen", "-q", "-s", authority.toString(), "-I", "ann", "-n", "root", key + ".pub");
        Path hostKey = directory.resolve("host.pub");
        Files.writeString(hostKey, host.hostKey("ed25519") + "\n");
        LocalCommands.run(
                "ssh-keygen",
                "-q",
                "-s",
                authority.toString(),
                "-h",
                "-I",
                "h",
                "-n",
                host.address(),
                hostKey.toString());
        String authorityLine = Files.readString(Path.of(authority + ".pub")).strip();
        host.exec("echo '" + authorityLine + "' > /etc/ssh/authority.pub; echo '"
                + Files.readString(directory.resolve("host-cert.pub")).strip() + "' > /etc/ssh/host-cert.pub;"
                + " printf 'TrustedUserCAKeys /etc/ssh/authority.pub\nHostCertificate /etc/ssh/host-cert.pub\n'"
                + " > /etc/ssh/sshd_config.d/40-certificates.conf; systemctl restart ssh");
        Path knownHosts = directory.resolve("authorities");
        Files.writeString(knownHosts, "@cert-authority " + host.address() + " " + authorityLine + "\n");

        assertThat(effectiveUser(host.endpoint("root", key).with(new HostTrust.KnownHosts(knownHosts))))
                .isEqualTo("root");
    }

    private static Credentials passwords(String password, String sudo) {
        return new Credentials(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Values.text(password)),
                Optional.of(Values.text(sudo)));
    }

    private String effectiveUser(Endpoint endpoint) throws Exception {
        Connection connection = connections.connect("login", endpoint, BOOT_TIMEOUT, _ -> {});
        return connection.query(Command.readOnly("id", "-un")).stdout().strip();
    }

    private RemoteException connectFailure(Endpoint endpoint) {
        return catchThrowableOfType(
                RemoteException.class, () -> connections.connect("login", endpoint, Duration.ZERO, _ -> {}));
    }

    private static void addToAgent(Path socket, Path key) {
        LocalCommands.run("env", "SSH_AUTH_SOCK=" + socket, "ssh-add", "-q", key.toString());
    }

    private static Endpoint withPassphrase(Endpoint endpoint, Value passphrase) {
        return endpoint.with(new Credentials(
                endpoint.credentials().key(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(passphrase),
                Optional.empty(),
                Optional.empty()));
    }

    private static Endpoint withoutKey(Endpoint endpoint) {
        return endpoint.with(Credentials.of(Optional.empty()));
    }
}
