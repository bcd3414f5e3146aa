package io.skep.provision.ssh.auth;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Credentials.Fallback;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.userauth.keyprovider.KeyPairWrapper;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPublickey;
import net.schmizz.sshj.userauth.password.PasswordUtils;

/**
 * Collects the credentials for one login, in the order in which they are offered: the configured keys, the agent's other keys, ssh's
 * default identity files, the password. A key that cannot be read from its file is taken from the agent.
 */
public final class LoginMethods {

    /** One way to authenticate. A method keeps state, so each connection gets a new one. */
    record Offer(String description, Supplier<AuthMethod> method) {}

    /**
     * Where this machine's user keeps keys.
     *
     * @param agent the socket in {@code SSH_AUTH_SOCK}
     * @param home the directory that holds {@code .ssh}
     */
    public record UserKeys(Optional<Path> agent, Optional<Path> home) {}

    private static final List<String> DEFAULT_KEYS = List.of("id_ed25519", "id_ecdsa", "id_rsa");

    private final String host;
    private final Endpoint endpoint;
    private final Credentials credentials;
    private final UserKeys user;
    private final SSHClient client;
    private final List<Offer> offers = new ArrayList<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final List<KeyFile> offeredFiles = new ArrayList<>();
    private final List<byte[]> offeredByAgent = new ArrayList<>();
    private Optional<List<AgentKey>> agentKeys = Optional.empty();
    private String agentProblem = "";

    private LoginMethods(String host, Endpoint endpoint, UserKeys user, SSHClient client) {
        this.host = host;
        this.endpoint = endpoint;
        this.credentials = endpoint.credentials();
        this.user = user;
        this.client = client;
    }

    /** Reads the keys. Fails if there is nothing to offer. */
    public static LoginMethods of(String host, Endpoint endpoint, UserKeys user, SSHClient client) throws RemoteException {
        LoginMethods login = new LoginMethods(host, endpoint, user, client);
        login.collect();
        return login;
    }

    List<Offer> offers() {
        return List.copyOf(offers);
    }

    /** Why some credentials are not offered. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    private void collect() throws RemoteException {
        List<KeyFile> named = credentials.keys().stream().map(KeyFile::new).toList();
        for (KeyFile file : named) {
            addFile(file);
        }
        Fallback fallback = fallback();
        if (fallback != Fallback.NONE) {
            agentKeys().stream()
                    .filter(key -> offeredFiles.stream()
                            .noneMatch(file -> file.publicKey()
                                    .filter(blob ->
                                            Arrays.equals(blob, key.identity().blob()))
                                    .isPresent()))
                    .forEach(key -> addAgentKey(key, "the keys of the SSH agent"));
        }
        if (fallback == Fallback.ALL) {
            for (KeyFile file : defaultFiles()) {
                if (!named.contains(file) && offeredByAgent.stream().noneMatch(file::matches)) {
                    addFile(file);
                }
            }
        }
        if (named.isEmpty() && fallback != Fallback.NONE && !agentProblem.isEmpty()) {
            problems.add(agentProblem);
        }
        if (credentials.password().isPresent()) {
            String password = revealed(credentials.password().get(), "password of " + endpoint.user());
            offers.add(new Offer("the password given", () -> PasswordResponder.direct(password)));
            offers.add(new Offer("the password given", () -> PasswordResponder.interactive(password)));
        }
        if (offers.isEmpty()) {
            throw failure(String.join("; ", problems)
                    + (named.isEmpty()
                            ? "; set key = \"~/.ssh/id_ed25519\" in its driver block, or run: eval $(ssh-agent); ssh-add"
                            : ""));
        }
    }

    private Fallback fallback() {
        if (!credentials.keys().isEmpty()) {
            return credentials.fallback();
        }
        if (credentials.password().isPresent()) {
            return credentials.agent().isPresent() ? Fallback.AGENT : Fallback.NONE;
        }
        return Fallback.ALL;
    }

    private List<KeyFile> defaultFiles() {
        return user.home().stream()
                .flatMap(home -> DEFAULT_KEYS.stream().map(home.resolve(".ssh")::resolve))
                .filter(Files::exists)
                .map(KeyFile::new)
                .toList();
    }

    private void addFile(KeyFile file) throws RemoteException {
        Optional<KeyPairWrapper> pair = load(file);
        if (pair.isPresent()) {
            addKey(file, pair.get());
            return;
        }
        // An encrypted PEM file does not reveal its public key, so any key of the agent may be the one.
        boolean unidentified = Files.isReadable(file.path()) && file.publicKey().isEmpty();
        List<AgentKey> held = agentKeys().stream()
                .filter(key -> unidentified || file.matches(key.identity().blob()))
                .toList();
        String description =
                unidentified ? "the keys of the SSH agent" : "the key " + file.path() + " from the SSH agent";
        held.forEach(key -> addAgentKey(key, description));
        if (held.isEmpty() || unidentified) {
            problems.add(whyUnusable(file));
        }
    }

    private void addAgentKey(AgentKey key, String description) {
        byte[] blob = key.identity().blob();
        if (offeredByAgent.stream().noneMatch(other -> Arrays.equals(other, blob))) {
            offeredByAgent.add(blob);
            offers.add(new Offer(description, key::login));
        }
    }

    private void addKey(KeyFile file, KeyPairWrapper pair) throws RemoteException {
        offeredFiles.add(file);
        Optional<Path> named = credentials.certificate();
        if (named.isPresent()) {
            try {
                addCertificate(file, named.get(), pair.getPrivate());
            } catch (IOException unreadable) {
                throw failure("the certificate " + named.get() + " cannot be used: "
                        + (Files.exists(named.get()) ? unreadable.getMessage() : "there is no such file"));
            }
        }
        Path beside = Path.of(file.path() + "-cert.pub");
        if (named.isEmpty() && Files.exists(beside)) {
            try {
                addCertificate(file, beside, pair.getPrivate());
            } catch (IOException unreadable) {
                problems.add("the certificate " + beside + " cannot be used: " + unreadable.getMessage());
            }
        }
        offers.add(new Offer("the key " + file.path(), () -> new AuthPublickey(pair)));
    }

    private void addCertificate(KeyFile file, Path certificate, PrivateKey secret) throws IOException {
        CertifiedKey certified = CertifiedKey.read(certificate, secret);
        if (file.publicKey().isEmpty()
                || new KeyFile(certificate).publicKey().filter(file::matches).isPresent()) {
            offers.add(new Offer("the certificate " + certificate, certified::login));
        } else {
            problems.add("the certificate " + certificate + " is not for the key " + file.path());
        }
    }

    /** Decrypts now, so that a wrong passphrase is not mistaken for a refused key. */
    private Optional<KeyPairWrapper> load(KeyFile file) throws RemoteException {
        if (!Files.isReadable(file.path()) || file.isPublic() || file.isOnToken()) {
            return Optional.empty();
        }
        String location = file.path().toString();
        try {
            KeyProvider key = credentials.passphrase().isPresent()
                    ? client.loadKeys(
                            location,
                            PasswordUtils.createOneOff(
                                    revealed(credentials.passphrase().get(), "passphrase of its key")
                                            .toCharArray()))
                    : client.loadKeys(location);
            PrivateKey secret = key.getPrivate();
            PublicKey open = key.getPublic();
            return Optional.of(new KeyPairWrapper(open instanceof Certificate<?> own ? own.getKey() : open, secret));
        } catch (IOException | RuntimeException unreadable) {
            // The cause may quote what it tried to decrypt, so whyUnusable reports it instead.
            return Optional.empty();
        }
    }

    private String whyUnusable(KeyFile file) {
        Path path = file.path();
        if (!Files.isReadable(path)) {
            return "there is no readable key file " + path;
        }
        String agent = agentProblem.isEmpty() ? "the SSH agent does not hold it" : agentProblem;
        if (file.isPublic()) {
            return path + " is a public key; set key to its private key, usually the same name without .pub, or add"
                    + " that key to the agent (" + agent + ")";
        }
        if (file.isOnToken()) {
            return "the key " + path + " is on a security key, and " + agent + "; run: ssh-add " + path;
        }
        return "the key file " + path
                + (credentials.passphrase().isPresent()
                        ? " cannot be read with the passphrase given for it"
                        : " cannot be read; when a passphrase protects it, run ssh-add " + path + " (" + agent
                                + "), or set passphrase = var.NAME in the driver block");
    }

    /** Queries the agent once, and only if it is needed. */
    private List<AgentKey> agentKeys() {
        if (agentKeys.isEmpty()) {
            agentKeys = Optional.of(queryAgent());
        }
        return agentKeys.get();
    }

    private List<AgentKey> queryAgent() {
        Optional<Path> socket = credentials.agent().or(user::agent);
        if (socket.isEmpty()) {
            agentProblem = "there is no SSH agent: SSH_AUTH_SOCK is not set";
            return List.of();
        }
        AgentClient agent = new AgentClient(socket.get());
        try {
            List<AgentClient.Identity> identities = agent.identities();
            agentProblem = identities.isEmpty() ? "the SSH agent holds no key" : "";
            return identities.stream().map(each -> new AgentKey(agent, each)).toList();
        } catch (IOException failed) {
            agentProblem = "the SSH agent at " + socket.get() + " does not answer: " + failed.getMessage();
            return List.of();
        }
    }

    private String revealed(Value secret, String what) throws RemoteException {
        if (Values.revealed(secret) instanceof Text(String text)) {
            return text;
        }
        throw failure("the " + what + " is not known here");
    }

    private RemoteException failure(String why) {
        return new RemoteException("cannot log in to " + host + ": " + why, false);
    }
}
