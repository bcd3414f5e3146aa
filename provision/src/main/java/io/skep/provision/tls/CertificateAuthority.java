package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The topology's certificate authority (CA), loaded either from the data directory, which has the private keys, or from
 * the state, which does not.
 *
 * @param root the current CA certificate
 * @param previous previous CA certificates that are still trusted, oldest first
 * @param since when the current CA was created or adopted
 * @param rotation the value of {@code rotate.ca} for which it was created; empty if that was not set
 * @param predecessorSerial the serial number of the CA that it replaced; empty for the first CA
 */
public record CertificateAuthority(
        CaCertificate root, List<CaCertificate> previous, Instant since, String rotation, String predecessorSerial) {
    /** The advice to show when the CA's key is on another machine. */
    public static final String MISSING_KEY_HINT =
            "Copy the .skep/tls directory from the machine that created the CA, encrypt the state on that machine"
                    + " (`skep state rekey`), or change rotate { ca } in the tls block to create a new CA";

    /** The address of the topology's only CA. */
    public static final Address ADDRESS = Address.of("tls", "authority");

    static final String CERTIFICATE = "certificate";
    static final String BUNDLE = "bundle";
    static final String EXPIRES = "expires";
    static final String SINCE = "since";
    static final String ROTATED = "rotated";
    static final String AFTER = "after";

    /** The outputs of the CA. This record also reads a client's outputs, which have only {@code certificate}. */
    record Outputs(Optional<String> certificate, Optional<String> bundle, String since, String rotated, String after) {
        private static final SpecReader<Outputs> READER = SpecReader.of(Outputs.class);

        static Outputs of(Entries outputs) {
            return READER.read(outputs);
        }
    }

    public CertificateAuthority {
        previous = List.copyOf(previous);
    }

    /**
     * Loads the CA. The local file takes precedence, unless the state holds a newer CA that was created on another
     * machine.
     */
    static Optional<CertificateAuthority> load(ReadContext context) {
        return load(context, context.outputs(ADDRESS));
    }

    /** Loads the CA as {@link #load(ReadContext)} does, but from the given outputs instead of those in the context. */
    static Optional<CertificateAuthority> load(ReadContext context, Entries outputs) {
        Optional<CertificateAuthority> fromState = fromOutputs(outputs);
        Optional<CertificateAuthority> fromFile = new AuthorityFile(context.dataDirectory()).read();
        return fromState.isEmpty()
                        || fromFile.filter(local -> local.isSameOrSuccessorOf(fromState.get()))
                                .isPresent()
                ? fromFile
                : fromState;
    }

    private static Optional<CertificateAuthority> fromOutputs(Entries values) {
        Outputs outputs = Outputs.of(values);
        try {
            Optional<String> text = outputs.certificate();
            if (text.isEmpty()) {
                return Optional.empty();
            }
            X509Certificate current = Pem.parseCertificates(text.get()).getFirst();
            List<CaCertificate> previousCertificates = Pem.parseCertificates(
                            outputs.bundle().orElse(""))
                    .stream()
                    .filter(ca -> !ca.equals(current))
                    .map(ca -> new CaCertificate(ca, Optional.empty()))
                    .toList();
            return Optional.of(new CertificateAuthority(
                    new CaCertificate(current, Optional.empty()),
                    previousCertificates,
                    Instant.parse(outputs.since()),
                    outputs.rotated(),
                    outputs.after()));
        } catch (CertificateException | DateTimeParseException e) {
            throw new IllegalStateException("the state of " + ADDRESS + " is damaged: " + e.getMessage(), e);
        }
    }

    /**
     * Returns whether the data directory holds the same CA as the state, or a CA that replaced it. If the state has no
     * CA, any readable local CA counts.
     */
    public static boolean isCurrent(Path dataDirectory, State state) {
        Optional<CertificateAuthority> fromState =
                state.resource(ADDRESS).map(ResourceState::outputs).flatMap(CertificateAuthority::fromOutputs);
        try {
            return new AuthorityFile(dataDirectory)
                    .read()
                    .filter(local -> fromState.map(local::isSameOrSuccessorOf).orElse(true))
                    .isPresent();
        } catch (UserError e) {
            // The next refresh of the CA reports the damaged file. The damage must not prevent reading the state.
            return false;
        }
    }

    private boolean isSameOrSuccessorOf(CertificateAuthority fromState) {
        return trusted().contains(fromState.root().certificate()) || predecessorSerial.equals(serial(fromState.root()));
    }

    private static String serial(CaCertificate root) {
        return root.certificate().getSerialNumber().toString(16);
    }

    /** Returns all currently trusted CA certificates, starting with the current one. */
    public List<X509Certificate> trusted() {
        return Stream.concat(Stream.of(root), previous.stream())
                .map(CaCertificate::certificate)
                .toList();
    }

    /** Returns all currently trusted CA certificates in PEM format. */
    public String bundle() {
        return Pem.encode(trusted());
    }

    /** Returns whether a PEM bundle holds exactly the trusted certificates, in any order. A malformed one does not. */
    boolean matchesBundle(String pem) {
        try {
            return new HashSet<X509Certificate>(Pem.parseCertificates(pem)).equals(new HashSet<>(trusted()));
        } catch (CertificateException e) {
            return false;
        }
    }

    /**
     * Returns the CA that signs server certificates, or empty if this machine has no suitable key. A previous CA is
     * preferred while it is trusted, because some clients do not know the new one yet.
     */
    Optional<CaCertificate> serverSigner(Instant now) {
        return Stream.concat(previous.stream(), Stream.of(root))
                .filter(CaCertificate::canSign)
                .filter(ca -> ca.equals(root)
                        || Validity.renewalReason(ca.certificate(), now).isEmpty())
                .findFirst();
    }

    /** Returns whether there are previous CAs whose overlap period has ended. */
    boolean hasOverlapEnded(Duration overlap, Instant now) {
        return !previous.isEmpty() && !now.isBefore(since.plus(overlap));
    }

    /** Returns a copy that no longer trusts the matching previous CAs. */
    CertificateAuthority without(Predicate<CaCertificate> distrusted) {
        return new CertificateAuthority(
                root, previous.stream().filter(distrusted.negate()).toList(), since, rotation, predecessorSerial);
    }

    /**
     * Returns the CA that results from rotating to {@code next}.
     *
     * @param keepTrusting whether the existing CA certificates remain trusted
     */
    CertificateAuthority rotateTo(CaCertificate next, boolean keepTrusting, Instant now, String newRotation) {
        List<CaCertificate> trusted = new ArrayList<>(previous);
        trusted.add(root);
        return new CertificateAuthority(next, keepTrusting ? trusted : List.of(), now, newRotation, serial(root));
    }

    /** Returns the resource's outputs, which contain no secrets. */
    Entries outputs() {
        TreeMap<String, Value> outputs = new TreeMap<>();
        outputs.put(CERTIFICATE, Values.text(Pem.encode(root.certificate())));
        outputs.put(BUNDLE, Values.text(bundle()));
        outputs.put(EXPIRES, Values.text(Validity.expiry(root.certificate()).toString()));
        outputs.put(SINCE, Values.text(since.toString()));
        outputs.put(ROTATED, Values.text(rotation));
        outputs.put(AFTER, Values.text(predecessorSerial));
        return new Entries(outputs);
    }

    /** Returns the CA, or throws if there is none. */
    public static CertificateAuthority require(ApplyContext context) {
        return CertificateAuthority.load(context)
                .orElseThrow(
                        () -> new UserError("there is no certificate authority yet. Run `skep plan` and apply again"));
    }

    /** Returns the CA certificate that signs client certificates, or throws if its key is not on this machine. */
    static CaCertificate requireSigningRoot(ApplyContext context) {
        CaCertificate root = require(context).root();
        if (!root.canSign()) {
            throw missingKeyError(context);
        }
        return root;
    }

    static UserError missingKeyError(ApplyContext context) {
        return new UserError("the private key of the certificate authority is not in "
                + new AuthorityFile(context.dataDirectory()).path() + ", so this machine cannot sign certificates. "
                + MISSING_KEY_HINT);
    }
}
