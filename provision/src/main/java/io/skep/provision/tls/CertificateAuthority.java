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
 * The authority of a topology as this machine knows it: from skep's own folder, which has the keys, or from the record, which has none.
 *
 * @param root that signs
 * @param former ones that are trusted beside it, the oldest first
 * @param since when it was made or taken up
 * @param rotated the value of {@code rotate} for which it was made; empty where there was none
 * @param after serial number of the one it took the place of; empty where it is the first
 */
public record CertificateAuthority(CaCertificate root, List<CaCertificate> former, Instant since, String rotated, String after) {

    /** The only one of a topology. */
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

    /** What is known: the file counts, unless the record tells of an authority that came after it, which was made on another machine. */
    static Optional<CertificateAuthority> of(ReadContext window) {
        return of(window, window.outputs(ADDRESS));
    }

    /** The same where these outputs are recorded. */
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
            throw new IllegalStateException("the record of " + ADDRESS + " is damaged: " + broken.getMessage(), broken);
        }
    }

    /** Whether the CA in a data directory is the one that a state records, or its successor. */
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

    /** Every authority that is trusted now; the one that signs comes first. */
    public List<X509Certificate> trusted() {
        return Stream.concat(Stream.of(root), former.stream())
                .map(CaCertificate::certificate)
                .toList();
    }

    /** The certificates that are trusted now, as text. */
    public String bundle() {
        return Pem.of(trusted());
    }

    /**
     * Who signs a server's certificate: while a former authority is trusted, it does, since some clients know no other yet. Empty where this
     * machine has no key that could.
     */
    Optional<CaCertificate> serverSigner(Instant now) {
        return Stream.concat(former.stream(), Stream.of(root))
                .filter(CaCertificate::signs)
                .filter(each -> each.equals(root)
                        || Validity.trouble(each.certificate(), now).isEmpty())
                .findFirst();
    }

    /** Whether the former ones have been trusted long enough. */
    boolean settled(Duration overlap, Instant now) {
        return !former.isEmpty() && !now.isBefore(since.plus(overlap));
    }

    /** It alone is trusted from now on. */
    CertificateAuthority alone() {
        return new CertificateAuthority(root, List.of(), since, rotated, after);
    }

    /** Another one takes its place; it stays trusted beside it where that is asked for. */
    CertificateAuthority followedBy(CaCertificate next, boolean overlap, Instant now, String value) {
        List<CaCertificate> trusted = new ArrayList<>(former);
        trusted.add(root);
        return new CertificateAuthority(next, overlap ? trusted : List.of(), now, value, serial(root));
    }

    /** What may be known of it by everybody. */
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
