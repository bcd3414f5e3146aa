package io.skep.provision.tls;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The topology's certificate authority (CA), loaded either from the data directory, which has the private keys, or from
 * the state, which does not.
 *
 * @param root the current CA certificate
 * @param former previous CA certificates that are still trusted, oldest first
 * @param since when the current CA was created or adopted
 * @param rotated the value of {@code rotate.ca} for which it was created; empty if that was not set
 * @param after the serial number of the CA that it replaced; empty for the first CA
 */
public record CertificateAuthority(CaCertificate root, List<CaCertificate> former, Instant since, String rotated, String after) {

    /** The address of the topology's only CA. */
    public static final Address ADDRESS = Address.of("tls", "authority");

    static final String CERTIFICATE = "certificate";
    static final String BUNDLE = "bundle";
    static final String EXPIRES = "expires";
    static final String SINCE = "since";
    static final String ROTATED = "rotated";
    static final String AFTER = "after";

    public CertificateAuthority {
        former = List.copyOf(former);
    }

    /**
     * Loads the CA. The local file takes precedence, unless the state holds a newer CA that was created on another
     * machine.
     */
    static Optional<CertificateAuthority> of(ReadContext window) {
        return of(window, window.outputs(ADDRESS));
    }

    /** Loads the CA, using {@code outputs} as its outputs in the state. */
    static Optional<CertificateAuthority> of(ReadContext window, Entries outputs) {
        Optional<CertificateAuthority> recorded = recorded(outputs);
        Optional<CertificateAuthority> kept = new AuthorityFile(window.ownFolder()).read();
        return recorded.isEmpty()
                        || kept.filter(here -> here.follows(recorded.get())).isPresent()
                ? kept
                : recorded;
    }

    private static Optional<CertificateAuthority> recorded(Entries outputs) {
        try {
            Optional<String> text = Values.textOf(outputs, CERTIFICATE);
            if (text.isEmpty()) {
                return Optional.empty();
            }
            X509Certificate own = Pem.certificates(text.get()).getFirst();
            List<CaCertificate> others = Pem.certificates(Values.textOf(outputs, BUNDLE).orElse("")).stream()
                    .filter(each -> !each.equals(own))
                    .map(each -> new CaCertificate(each, Optional.empty()))
                    .toList();
            return Optional.of(new CertificateAuthority(
                    new CaCertificate(own, Optional.empty()),
                    others,
                    Instant.parse(Values.textOf(outputs, SINCE).orElse("")),
                    Values.textOf(outputs, ROTATED).orElse(""),
                    Values.textOf(outputs, AFTER).orElse("")));
        } catch (CertificateException | DateTimeParseException broken) {
            throw new IllegalStateException("the state of " + ADDRESS + " is damaged: " + broken.getMessage(), broken);
        }
    }

    /** Returns whether the CA in a data directory is the one in the state, or its successor. */
    public static boolean isCurrent(Path dataDirectory, State state) {
        Optional<CertificateAuthority> recorded =
                state.recorded(ADDRESS).map(ResourceState::outputs).flatMap(CertificateAuthority::recorded);
        try {
            return new AuthorityFile(dataDirectory)
                    .read()
                    .filter(local -> recorded.map(local::follows).orElse(true))
                    .isPresent();
        } catch (UserError damaged) {
            // Refreshing the CA reports the damage. It must not prevent reading the state.
            return false;
        }
    }

    private boolean follows(CertificateAuthority recorded) {
        return trusted().contains(recorded.root().certificate()) || after.equals(serial(recorded.root()));
    }

    private static String serial(CaCertificate root) {
        return root.certificate().getSerialNumber().toString(16);
    }

    /** Returns all currently trusted CA certificates, starting with the current one. */
    public List<X509Certificate> trusted() {
        return Stream.concat(Stream.of(root), former.stream())
                .map(CaCertificate::certificate)
                .toList();
    }

    /** Returns all currently trusted CA certificates in PEM format. */
    public String bundle() {
        return Pem.of(trusted());
    }

    /**
     * Returns the CA that signs server certificates, or empty if this machine has no suitable key. A previous CA is
     * preferred while it is trusted, because some clients do not know the new one yet.
     */
    Optional<CaCertificate> serverSigner(Instant now) {
        return Stream.concat(former.stream(), Stream.of(root))
                .filter(CaCertificate::signs)
                .filter(each -> each.equals(root)
                        || Validity.trouble(each.certificate(), now).isEmpty())
                .findFirst();
    }

    /** Returns whether there are previous CAs whose overlap period has ended. */
    boolean settled(Duration overlap, Instant now) {
        return !former.isEmpty() && !now.isBefore(since.plus(overlap));
    }

    /** Returns a copy that no longer trusts the previous CAs. */
    CertificateAuthority alone() {
        return new CertificateAuthority(root, List.of(), since, rotated, after);
    }

    /**
     * Returns the CA that results from rotating to {@code next}. If {@code overlap} is true, the existing certificates
     * remain trusted.
     */
    CertificateAuthority followedBy(CaCertificate next, boolean overlap, Instant now, String value) {
        List<CaCertificate> trusted = new ArrayList<>(former);
        trusted.add(root);
        return new CertificateAuthority(next, overlap ? trusted : List.of(), now, value, serial(root));
    }

    /** Returns the resource's outputs, which contain no secrets. */
    Entries outputs() {
        TreeMap<String, Value> outputs = new TreeMap<>();
        outputs.put(CERTIFICATE, Values.text(Pem.of(root.certificate())));
        outputs.put(BUNDLE, Values.text(bundle()));
        outputs.put(EXPIRES, Values.text(Validity.end(root.certificate()).toString()));
        outputs.put(SINCE, Values.text(since.toString()));
        outputs.put(ROTATED, Values.text(rotated));
        outputs.put(AFTER, Values.text(after));
        return new Entries(outputs);
    }
}
