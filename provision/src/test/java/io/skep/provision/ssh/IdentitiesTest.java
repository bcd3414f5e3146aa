package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Credentials.Fallback;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.provision.lab.LocalCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which keys are offered, how often, and how a rejection is reported. */
@Timeout(60)
@Tag("tools")
class IdentitiesTest {

    @TempDir
    private Path home;

    private final List<Process> agents = new ArrayList<>();
    private SshConnections connections;
    private EmbeddedSshServer server;
    private Path authorizedKey;

    @BeforeEach
    void start() throws IOException {
        connections = TestConnections.open(Optional.of(home.resolve("agent")), Optional.of(home));
        server = EmbeddedSshServer.start(home, "alpha");
        authorizedKey = server.endpoint().credentials().key().orElseThrow();
    }

    @AfterEach
    void stop() throws IOException {
        agents.forEach(Process::destroy);
        connections.close();
        server.close();
    }

    @Test
    void later_keys_are_offered_after_refused_and_missing_ones() throws Exception {
        connect(endpointWith(Fallback.NONE, generateKey("other"), home.resolve("missing"), authorizedKey));

        assertThat(server.logins()).isOne();
    }

    @Test
    void default_identity_files_are_offered_if_no_key_is_configured() throws Exception {
        Files.copy(authorizedKey, Files.createDirectory(home.resolve(".ssh")).resolve("id_ecdsa"));

        assertThatThrownBy(() -> connect(endpointWith(Fallback.AGENT, generateKey("other"))))
                .hasMessageContaining("authorized_keys");
        connect(endpointWith(Fallback.NONE));

        assertThat(server.logins()).isOne();
    }

    @Test
    void a_locked_key_or_a_public_key_selects_its_key_in_the_agent() throws Exception {
        Path locked = Files.copy(authorizedKey, home.resolve("locked"));
        LocalCommands.run(
                "ssh-keygen", "-q", "-p", "-a", "1", "-P", "", "-N", "a long phrase", "-f", locked.toString());
        Path pub = Path.of(authorizedKey + ".pub");

        assertThatThrownBy(() -> connect(endpointWith(Fallback.NONE, locked)))
                .hasMessageContaining("ssh-add " + locked);
        assertThatThrownBy(() -> connect(endpointWith(Fallback.NONE, pub))).hasMessageContaining("is a public key");
        startAgent(generateKey("other"), authorizedKey);
        connect(endpointWith(Fallback.NONE, locked));
        connect(endpointWith(Fallback.NONE, pub));

        assertThat(server.logins()).isEqualTo(2);
    }

    @Test
    void other_keys_of_the_agent_are_offered_only_as_a_fallback() throws Exception {
        Path other = generateKey("other");
        startAgent(authorizedKey);

        assertThatThrownBy(() -> connect(endpointWith(Fallback.NONE, other))).hasMessageContaining("the key " + other);
        connect(endpointWith(Fallback.AGENT, other));

        assertThat(server.logins()).isOne();
    }

    @Test
    void keys_beyond_the_servers_limit_are_offered_on_another_connection() throws Exception {
        server.limitAuthTries(3);

        connect(endpointWith(
                Fallback.NONE, generateKey("a"), generateKey("b"), generateKey("c"), generateKey("d"), authorizedKey));

        assertThat(server.connections()).isBetween(2, 4);
    }

    @Test
    void too_many_keys_for_the_servers_limit_are_reported_before_a_ban() throws Exception {
        server.limitAuthTries(1);
        Endpoint endpoint = endpointWith(
                Fallback.NONE,
                generateKey("a"),
                generateKey("b"),
                generateKey("c"),
                generateKey("d"),
                generateKey("e"),
                generateKey("f"),
                authorizedKey);

        assertThatThrownBy(() -> connect(endpoint)).hasMessageContaining("MaxAuthTries");
        assertThatThrownBy(() -> connect(endpoint)).hasMessageContaining("MaxAuthTries");
        assertThat(server.connections()).isEqualTo(4);
    }

    @Test
    void limits_retries_after_a_rejected_login() throws Exception {
        Endpoint endpoint = endpointWith(Fallback.NONE, generateKey("other"));

        for (int attempt = 0; attempt < 6; attempt++) {
            Duration timeout = attempt < 3 ? Duration.ZERO : Duration.ofMinutes(1);
            assertThatThrownBy(() -> connections.connect("alpha", endpoint, timeout, _ -> {}))
                    .hasMessageContaining("check user and key");
        }
        assertThat(server.connections()).isEqualTo(3);
    }

    @Test
    void a_dropped_login_counts_as_a_refusal_and_not_as_a_boot() {
        server.dropLogins();

        for (int attempt = 0; attempt < 5; attempt++) {
            assertThatThrownBy(() -> connect(server.endpoint())).hasMessageContaining("denied by PAM");
        }
        assertThat(server.connections()).isEqualTo(3);
    }

    @Test
    void a_method_that_the_server_does_not_allow_is_named() {
        assertThatThrownBy(() -> connect(server.endpointWithPassword("hush")))
                .hasMessageContaining("does not accept passwords")
                .hasMessageContaining("publickey");
        server.requirePassword();
        assertThatThrownBy(() -> connect(server.endpoint())).hasMessageContaining("does not accept keys");
    }

    @Test
    void gives_actionable_advice_for_a_host_key_error() throws Exception {
        HostTrust wrongTrust = new HostTrust.PublicKey(Files.readString(Path.of(generateKey("other") + ".pub")));
        String fingerprint = LocalCommands.run(
                        "ssh-keygen", "-lf", server.hostKey().toString())
                .split(" ", -1)[1];

        assertThatThrownBy(() -> connect(server.endpoint().with(wrongTrust)))
                .hasMessageContaining("correct host_key in the topology")
                .hasMessageNotContaining("destroy");
        assertThatThrownBy(() -> connect(server.endpoint().with(new HostTrust.KnownHosts(Path.of("/dev/null")))))
                .hasMessageContaining("host_fingerprint = \"" + fingerprint + "\"")
                .hasMessageNotContaining(">> /dev/null");
    }

    private void connect(Endpoint endpoint) throws Exception {
        connections.connect("alpha", endpoint, Duration.ZERO, _ -> {});
    }

    private Endpoint endpointWith(Fallback fallback, Path... keys) throws IOException {
        return server.endpoint()
                .with(new Credentials(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(keys),
                        fallback));
    }

    private Path generateKey(String name) {
        Path file = home.resolve(name);
        LocalCommands.run("ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-f", file.toString());
        return file;
    }

    private void startAgent(Path... keys) throws IOException {
        Path socket = home.resolve("agent");
        Process agent = new ProcessBuilder("ssh-agent", "-D", "-s", "-a", socket.toString()).start();
        agents.add(agent);
        // The agent prints its address once it is listening.
        assertThat(agent.getInputStream().read()).isPositive();
        for (Path key : keys) {
            LocalCommands.run("env", "SSH_AUTH_SOCK=" + socket, "ssh-add", "-q", key.toString());
        }
    }
}
