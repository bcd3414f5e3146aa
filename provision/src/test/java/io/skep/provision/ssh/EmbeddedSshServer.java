package io.skep.provision.ssh;

import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.provision.lab.LocalCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.keyprovider.FileHostKeyCertificateProvider;
import org.apache.sshd.common.keyprovider.FileKeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.keyboard.DefaultKeyboardInteractiveAuthenticator;
import org.apache.sshd.server.auth.keyboard.UserAuthKeyboardInteractiveFactory;
import org.apache.sshd.server.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;

/**
 * An in-process SSH server on a free loopback port. It runs commands in a shell as the test's user, serves local files
 * over SFTP, and forwards connections like a bastion.
 */
public final class EmbeddedSshServer implements AutoCloseable {

    /** The password of every user. */
    static final String PASSWORD = "correct horse";

    static {
        // Otherwise Bouncy Castle is registered as a JVM-wide provider, which skep does not do.
        System.setProperty("org.apache.sshd.security.provider.BC.useNamed", "false");
    }

    private final SshServer server = SshServer.setUpDefaultServer();
    private final Path hostKey;
    private final Path loginKey;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger logins = new AtomicInteger();

    private EmbeddedSshServer(Path directory, String name) throws IOException {
        hostKey = generateKey(directory, name + "-host");
        loginKey = generateKey(directory, name + "-login");
        String authorizedKey = Files.readString(Path.of(loginKey + ".pub"));
        server.setHost("127.0.0.1");
        server.setKeyPairProvider(new FileKeyPairProvider(hostKey));
        server.setPublickeyAuthenticator((_, offered, _) -> isSameKey(offered, authorizedKey));
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        server.setCommandFactory((_, line) -> new EmbeddedSshCommand("sh", "-c", line));
        server.setSubsystemFactories(List.of(new SftpSubsystemFactory()));
        server.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
        server.addSessionListener(new SessionListener() {
            @Override
            public void sessionCreated(Session session) {
                connections.incrementAndGet();
            }

            @Override
            public void sessionEvent(Session session, Event event) {
                if (event == Event.Authenticated) {
                    logins.incrementAndGet();
                }
            }
        });
    }

    /** Starts a server and generates its keys in {@code directory}. */
    public static EmbeddedSshServer start(Path directory, String name) throws IOException {
        EmbeddedSshServer instance = new EmbeddedSshServer(directory, name);
        instance.server.start();
        return instance;
    }

    /** Accepts only password authentication from now on. */
    EmbeddedSshServer requirePassword() {
        server.setUserAuthFactories(List.of(UserAuthPasswordFactory.INSTANCE));
        server.setPasswordAuthenticator((_, password, _) -> password.equals(PASSWORD));
        return this;
    }

    /** Accepts only keyboard-interactive authentication from now on. */
    EmbeddedSshServer requireKeyboardInteractive() {
        server.setUserAuthFactories(List.of(UserAuthKeyboardInteractiveFactory.INSTANCE));
        server.setPasswordAuthenticator((_, password, _) -> password.equals(PASSWORD));
        server.setKeyboardInteractiveAuthenticator(DefaultKeyboardInteractiveAuthenticator.INSTANCE);
        return this;
    }

    /** Prepends a directory to the PATH of all later commands. */
    EmbeddedSshServer prependPath(Path bin) {
        String path = bin + ":" + System.getenv("PATH");
        server.setCommandFactory((_, line) -> new EmbeddedSshCommand("env", "PATH=" + path, "sh", "-c", line));
        return this;
    }

    /** Runs command lines with this login shell, appending each as the last argument. */
    EmbeddedSshServer withLoginShell(String... args) {
        server.setCommandFactory((_, line) -> new EmbeddedSshCommand(
                Stream.concat(Stream.of(args), Stream.of(line)).toArray(String[]::new)));
        return this;
    }

    /** Drops the connection when a key is offered, as sshd does when PAM denies the account. */
    EmbeddedSshServer dropLogins() {
        server.setPublickeyAuthenticator((_, _, session) -> {
            session.close(true);
            return false;
        });
        return this;
    }

    /** Disconnects after this many authentication requests. */
    EmbeddedSshServer limitAuthTries(int tries) {
        CoreModuleProperties.MAX_AUTH_REQUESTS.set(server, tries);
        return this;
    }

    /** Returns the number of accepted connections. */
    int connections() {
        return connections.get();
    }

    /** Accepts only user certificates signed by this CA from now on. */
    public EmbeddedSshServer trustUserCa(Path authority) throws IOException {
        String line = Files.readString(authority);
        server.setPublickeyAuthenticator((_, offered, _) ->
                offered instanceof OpenSshCertificate certificate && isSameKey(certificate.getCaPubKey(), line));
        return this;
    }

    /** Presents this host certificate from now on. */
    public EmbeddedSshServer presentHostCertificate(Path certificate) {
        server.setHostKeyCertificateProvider(new FileHostKeyCertificateProvider(certificate));
        return this;
    }

    public EmbeddedSshServer disableForwarding() {
        server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
        return this;
    }

    public int port() {
        return server.getPort();
    }

    /** Stops the server, so that connections are refused. */
    void refuseConnections() throws IOException {
        server.stop(true);
    }

    /** Returns the number of successful logins. */
    public int logins() {
        return logins.get();
    }

    /** Closes every connection, as a restart would. */
    public void breakConnections() throws IOException {
        for (Session session : server.getActiveSessions()) {
            session.close(true);
        }
    }

    public Path hostKey() {
        return hostKey;
    }

    /** Returns the endpoint for root, who does not need sudo. */
    public Endpoint endpoint() throws IOException {
        return endpoint("root");
    }

    Endpoint endpoint(String user) throws IOException {
        HostTrust trust = new HostTrust.PublicKey(
                Files.readString(Path.of(hostKey + ".pub")).strip());
        return new Endpoint("127.0.0.1", port(), user, Optional.of(loginKey), trust);
    }

    /** Returns the endpoint for root with a password instead of a key. */
    Endpoint endpointWithPassword(String password) throws IOException {
        return endpoint()
                .with(new Credentials(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Values.text(password)),
                        Optional.empty()));
    }

    /** Returns the endpoint for a user with a sudo password. */
    Endpoint endpointWithSudo(String user, String password) throws IOException {
        Endpoint endpoint = endpoint(user);
        Value secret = Values.text(password);
        return endpoint.with(new Credentials(
                endpoint.credentials().key(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(secret)));
    }

    private static boolean isSameKey(java.security.PublicKey offered, String line) {
        try {
            return KeyUtils.compareKeys(
                    offered, PublicKeyEntry.parsePublicKeyEntry(line).resolvePublicKey(null, null, null));
        } catch (IOException | java.security.GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path generateKey(Path directory, String name) {
        Path file = directory.resolve(name);
        LocalCommands.run("ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-C", name, "-f", file.toString());
        return file;
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }
}
