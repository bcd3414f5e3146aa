package io.skep.provision.ssh.auth;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.KnownHostsFile.Mark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;

/**
 * Decides whether a host's key is the one we know, for one attempt to connect, and remembers why not. There is no way to accept any key.
 * Called by SSHJ's reading thread; read by the connecting thread after the attempt has ended.
 */
public final class HostKeyCheck implements HostKeyVerifier {

    /** A key we would accept, and where we know it from. */
    private record Known(String fingerprint, Optional<String> type, String place, KnownHostsFile.Mark mark) {}

    /** The last one counts only where weak algorithms are allowed: what is not agreed to anyway is left out later. */
    private static final List<String> RSA = List.of("rsa-sha2-512", "rsa-sha2-256", "ssh-rsa");

    private static final List<String> CERTIFIED = List.of(
            "ssh-ed25519-cert-v01@openssh.com",
            "ecdsa-sha2-nistp521-cert-v01@openssh.com",
            "ecdsa-sha2-nistp384-cert-v01@openssh.com",
            "ecdsa-sha2-nistp256-cert-v01@openssh.com");

    private final String host;
    private final Endpoint endpoint;
    private final List<Known> known;
    private final Set<String> algorithms = new LinkedHashSet<>();
    private volatile Optional<String> refusal = Optional.empty();

    /** A check for one host; {@code only} narrows the algorithms the host may prove itself with, unless it is empty. */
    public HostKeyCheck(String host, Endpoint endpoint, List<String> only) {
        this.host = host;
        this.endpoint = endpoint;
        this.known = known(endpoint);
        algorithms.addAll(only);
        if (only.isEmpty()) {
            known.stream()
                    .filter(key -> key.mark == Mark.HOST)
                    .flatMap(key -> key.type.stream())
                    .forEach(this::addAlgorithm);
            if (known.stream().anyMatch(key -> key.mark == Mark.AUTHORITY)) {
                algorithms.addAll(CERTIFIED);
            }
        }
    }

    /** Why the host's key was refused, in words for people; empty where it was not. */
    public Optional<String> refusal() {
        return refusal;
    }

    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        return List.copyOf(algorithms);
    }

    @Override
    public boolean verify(String hostname, int port, PublicKey key) {
        Optional<HostCertificate> certificate =
                key instanceof Certificate<?> shown ? Optional.of(new HostCertificate(shown)) : Optional.empty();
        PublicKey own = key instanceof Certificate<?> shown ? shown.getKey() : key;
        String offered =
                Fingerprint.of(new Buffer.PlainBuffer().putPublicKey(own).getCompactData());
        String authority = certificate.map(HostCertificate::authority).orElse("");
        boolean revoked = is(Mark.REVOKED, offered) || is(Mark.REVOKED, authority);
        boolean certified = is(Mark.AUTHORITY, authority)
                && certificate.flatMap(HostCertificate::fault).isEmpty();
        if ((certified || is(Mark.HOST, offered)) && !revoked) {
            return true;
        }
        String type = KeyType.fromKey(own).toString();
        refusal = certificate.isPresent() && !revoked && known.stream().anyMatch(each -> each.mark == Mark.AUTHORITY)
                ? Optional.of(words(certificate.get()))
                : Optional.of(words(type, offered, revoked));
        return false;
    }

    private boolean is(Mark mark, String fingerprint) {
        return known.stream().anyMatch(each -> each.mark == mark && Fingerprint.same(each.fingerprint, fingerprint));
    }

    private String words(HostCertificate certificate) {
        return "the host certificate of " + host + " (" + endpoint.address() + ":" + endpoint.port()
                + ") is not taken: "
                + certificate
                        .fault()
                        .orElseGet(() -> "it is signed by " + certificate.authority()
                                + ", which is none of the authorities of " + places());
    }

    private String words(String type, String offered, boolean revoked) {
        String where = host + " (" + endpoint.address() + ":" + endpoint.port() + ")";
        String print = offered + " (" + type + ")";
        if (revoked) {
            return "the host key of " + where + " is marked as revoked in " + places() + ": " + print;
        }
        if (known.isEmpty()) {
            return "the host key of " + where + " is not known: " + source() + " has no line for it; the host offered "
                    + print
                    + ". Compare this with the host's own (ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub there)"
                    + " and when it is the same, " + remedy(offered);
        }
        return "the host key of " + where + " has changed: expected " + expected() + " from " + places()
                + ", but the host offered " + print
                + ". Either the host was installed anew or someone is in between. Nothing was sent to it. When you know"
                + " why it changed, " + remedy(offered);
    }

    private String expected() {
        return String.join(
                " or ", known.stream().map(Known::fingerprint).distinct().toList());
    }

    private String places() {
        return String.join(", ", known.stream().map(Known::place).distinct().toList());
    }

    private String source() {
        return switch (endpoint.trust()) {
            case HostTrust.KnownHosts(Path file) -> file.toString();
            case HostTrust.PublicKey _ -> "the recorded host key";
            case HostTrust.Fingerprint _ -> "the topology";
        };
    }

    private String remedy(String offered) {
        String name = endpoint.port() == 22 ? endpoint.address() : "[" + endpoint.address() + "]:" + endpoint.port();
        return switch (endpoint.trust()) {
            case HostTrust.KnownHosts(Path file)
            when Files.exists(file) && !Files.isRegularFile(file) ->
                "set host_fingerprint = \"" + offered + "\" in the driver block, or point known_hosts or"
                        + " UserKnownHostsFile to a regular file: " + file + " cannot store keys";
            case HostTrust.KnownHosts(Path file)
            when endpoint.via().isPresent() -> "write its line for " + name + " into " + file;
            case HostTrust.KnownHosts(Path file) -> {
                String quoted = Command.quoted(List.of(file.toString()));
                yield "run: " + (known.isEmpty() ? "" : "ssh-keygen -f " + quoted + " -R '" + name + "'; ")
                        + "ssh-keyscan -p " + endpoint.port() + " " + endpoint.address() + " >> " + quoted;
            }
            case HostTrust.PublicKey _ ->
                "correct host_key in the topology. If the topology has none, skep generated the key with the host; run:"
                        + " skep apply -replace=host." + host;
            case HostTrust.Fingerprint _ -> "write the new fingerprint in the topology";
        };
    }

    private static List<Known> known(Endpoint endpoint) {
        return switch (endpoint.trust()) {
            case HostTrust.PublicKey(String line) -> List.of(fromLine(line));
            case HostTrust.Fingerprint(String text) ->
                List.of(new Known(text, Optional.empty(), "the fingerprint in the topology", Mark.HOST));
            case HostTrust.KnownHosts(Path file) -> fromFile(file, endpoint);
        };
    }

    private static Known fromLine(String line) {
        String[] words = line.strip().split("\\s+", 3);
        if (words.length < 2) {
            throw new IllegalArgumentException("a host key is written as: ssh-ed25519 AAAA...");
        }
        byte[] blob = Base64.getDecoder().decode(words[1]);
        return new Known(Fingerprint.of(blob), Optional.of(words[0]), "its host_key", Mark.HOST);
    }

    private static List<Known> fromFile(Path file, Endpoint endpoint) {
        try {
            List<Known> keys = new ArrayList<>();
            for (KnownHostsFile.Line line : KnownHostsFile.read(file).of(endpoint.address(), endpoint.port())) {
                String place = file + ":" + line.number();
                keys.add(new Known(
                        Fingerprint.of(Base64.getDecoder().decode(line.key())),
                        Optional.of(line.type()),
                        place,
                        line.mark()));
            }
            return List.copyOf(keys);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }

    private void addAlgorithm(String type) {
        if (type.equals("ssh-rsa")) {
            algorithms.addAll(RSA);
        } else {
            algorithms.add(type);
        }
    }
}
