package io.skep.provision.ssh;

import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.provision.lab.Local;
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
 * An SSH server within the test, on a free port of this machine: commands run in a shell of the test's own user, SFTP is in the test's
 * own files, connections are passed on like a bastion does it.
 */
public final class InnerServer implements AutoCloseable {

    /** What {@code password} is for every user. */
    static final String PASSWORD = "correct horse";

    static {
        // Else Bouncy Castle becomes a provider of the whole JVM, which skep does without.
        System.setProperty("org.apache.sshd.security.provider.BC.useNamed", "false");
    }

    private final SshServer server = SshServer.setUpDefaultServer();
    private final Path hostKey;
    private final Path loginKey;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger logins = new AtomicInteger();

    private InnerServer(Path folder, String name) throws IOException {
        hostKey = key(folder, name + "-host");
        loginKey = key(folder, name + "-login");
        String allowed = Files.readString(Path.of(loginKey + ".pub"));
        server.setHost("127.0.0.1");
        server.setKeyPairProvider(new FileKeyPairProvider(hostKey));
        server.setPublickeyAuthenticator((_, offered, _) -> same(offered, allowed));
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        server.setCommandFactory((_, line) -> new InnerCommand("sh", "-c", line));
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

    /** Starts one; its keys are made in {@code folder}. */
    public static InnerServer start(Path folder, String name) throws IOException {
        InnerServer made = new InnerServer(folder, name);
        made.server.start();
        return made;
    }

    /** From now on it takes the password, and nothing else. */
    InnerServer askingForPassword() {
        server.setUserAuthFactories(List.of(UserAuthPasswordFactory.INSTANCE));
        server.setPasswordAuthenticator((_, given, _) -> given.equals(PASSWORD));
        return this;
    }

    /** From now on it takes the password as an answer to a question, and nothing else. */
    InnerServer askingQuestions() {
        server.setUserAuthFactories(List.of(UserAuthKeyboardInteractiveFactory.INSTANCE));
        server.setPasswordAuthenticator((_, given, _) -> given.equals(PASSWORD));
        server.setKeyboardInteractiveAuthenticator(DefaultKeyboardInteractiveAuthenticator.INSTANCE);
        return this;
    }

    /** From now on commands find programs of this folder first. */
    InnerServer runningWith(Path bin) {
        String path = bin + ":" + System.getenv("PATH");
        server.setCommandFactory((_, line) -> new InnerCommand("env", "PATH=" + path, "sh", "-c", line));
        return this;
    }

    /** Hands command lines to this login shell, as the last of these words. */
    InnerServer withLoginShell(String... words) {
        server.setCommandFactory((_, line) -> new InnerCommand(
                Stream.concat(Stream.of(words), Stream.of(line)).toArray(String[]::new)));
        return this;
    }

    /** Drops the connection when a key is offered, as sshd does when PAM denies the account. */
    InnerServer droppingLogins() {
        server.setPublickeyAuthenticator((_, _, session) -> {
            session.close(true);
            return false;
        });
        return this;
    }

    /** Disconnects after this many authentication requests. */
    InnerServer allowingTries(int tries) {
        CoreModuleProperties.MAX_AUTH_REQUESTS.set(server, tries);
        return this;
    }

    /** How many connections it has accepted. */
    int connections() {
        return connections.get();
    }

    /** From now on it takes certificates that this key signed, and nothing else. */
    public InnerServer trusting(Path authority) throws IOException {
        String line = Files.readString(authority);
        server.setPublickeyAuthenticator((_, offered, _) ->
                offered instanceof OpenSshCertificate certificate && same(certificate.getCaPubKey(), line));
        return this;
    }

    /** From now on it shows this certificate for its host key. */
    public InnerServer showing(Path certificate) {
        server.setHostKeyCertificateProvider(new FileHostKeyCertificateProvider(certificate));
        return this;
    }

    public InnerServer passingNothingOn() {
        server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
        return this;
    }

    public int port() {
        return server.getPort();
    }

    /** From now on nobody can connect. */
    void refuseConnections() throws IOException {
        server.stop(true);
    }

    /** How often somebody has logged in. */
    public int logins() {
        return logins.get();
    }

    /** Breaks every connection, as a restart would. */
    public void breakConnections() throws IOException {
        for (Session session : server.getActiveSessions()) {
            session.close(true);
        }
    }

    public Path hostKey() {
        return hostKey;
    }

    /** How it is reached as root, whom no command needs sudo for. */
    public Endpoint endpoint() throws IOException {
        return endpoint("root");
    }

    Endpoint endpoint(String user) throws IOException {
        HostTrust trust = new HostTrust.PublicKey(
                Files.readString(Path.of(hostKey + ".pub")).strip());
        return new Endpoint("127.0.0.1", port(), user, Optional.of(loginKey), trust);
    }

    /** The same with a password instead of a key. */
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

    /** The same as a user who tells sudo a password. */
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

    private static boolean same(java.security.PublicKey offered, String line) {
        try {
            return KeyUtils.compareKeys(
                    offered, PublicKeyEntry.parsePublicKeyEntry(line).resolvePublicKey(null, null, null));
        } catch (IOException | java.security.GeneralSecurityException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    private static Path key(Path folder, String name) {
        Path file = folder.resolve(name);
        Local.run("ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-C", name, "-f", file.toString());
        return file;
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }
}
