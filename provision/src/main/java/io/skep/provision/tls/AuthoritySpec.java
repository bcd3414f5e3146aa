package io.skep.provision.tls;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The spec of the CA resource, and the attribute names that it shares with client and engine specs.
 *
 * <p>{@code rotation} and {@code servers} are triggers. Their text has no meaning: the user changes it to request new
 * keys and certificates.
 *
 * @param valid how long a newly generated CA is valid
 * @param overlap how long the previous CA stays trusted after a rotation
 * @param ca the CA that the user supplies; empty if skep generates the CA
 * @param rotation the value of {@code rotate.ca}. Changing it replaces the CA.
 * @param servers the value of {@code rotate.servers}. Changing it replaces every engine's key and certificate.
 * @param revoked the key IDs of the CAs that are no longer trusted, whatever the overlap. See {@link Revocation}.
 */
public record AuthoritySpec(
        @Default("ec") MaybeKnown<KeyType> keyType,
        @Default("87600h") MaybeKnown<Duration> valid,
        MaybeKnown<Duration> overlap,
        Optional<CustomCa> ca,
        @Default("") MaybeKnown<String> rotation,
        Value servers,
        @Named(REVOKED) List<String> revoked) {

    public static final String KEY_TYPE = "key_type";
    public static final String VALID = "valid";
    public static final String OVERLAP = "overlap";
    public static final String CA = "ca";
    public static final String KEY = "key";

    /**
     * The attribute that triggers the replacement of a resource's own key and certificate. It holds {@code rotate.ca}
     * for the CA, {@code rotate.clients} for a client, and {@code rotate.servers} for an engine.
     */
    public static final String ROTATION = "rotation";

    /**
     * The name of two different attributes.
     *
     * <ul>
     * <li>At the top level of a spec, it holds the certificate's <em>status</em>. The desired value is always
     *     {@link CertificateCheck#VALID}, so any other observed status, such as an expiry, makes the plan update the
     *     resource.
     * <li>Inside the {@code ca} block, it holds the certificate itself, in PEM.
     * </ul>
     */
    public static final String CERTIFICATE = "certificate";

    /** The attribute that holds the value of {@code rotate.servers}. Engines read it from the CA's spec. */
    public static final String SERVERS = "servers";

    /** The attributes of the last {@link Revocation}: its signers, and the names of its clients. No block sets them. */
    public static final String REVOKED = "revoked_keys";

    public static final String REVOKED_FOR = "revoked_clients";

    /** The attribute that says whether this machine has the CA's private key. It appears only in the observed state. */
    static final String CAN_SIGN = "signs";

    static final Schema SCHEMA = Schema.of(
                    optional(KEY_TYPE, new Type.OneOf(KeyType.CONFIG_NAMES), "The type of the key."),
                    optional(VALID, new Type.Duration(), "The validity of a new CA."),
                    optional(OVERLAP, new Type.Duration(), "How long the previous CA stays trusted."),
                    optional(SERVERS, new Type.Text(), "The value of rotate.servers at the last rotation."),
                    optional(
                            REVOKED,
                            new Type.ListOf(new Type.Text(), false),
                            "The CAs that the last revocation ended."),
                    optional(REVOKED_FOR, new Type.Text(), "The clients of the last revocation."),
                    optional(ROTATION, new Type.Text(), "The value of rotate.ca at the last rotation."),
                    Attribute.defaulted(
                            CERTIFICATE,
                            new Type.Text(),
                            Values.text(CertificateCheck.VALID),
                            "The status of the certificate."))
            .withBlock(
                    CA,
                    false,
                    false,
                    Schema.of(
                            optional(CERTIFICATE, new Type.Text(), "The certificate of your own CA."),
                            optional(KEY, new Type.Text(), "The CA's private key.")));

    private static final SpecReader<AuthoritySpec> READER = SpecReader.of(AuthoritySpec.class, SCHEMA);

    /**
     * A CA that the user supplies. {@code key} and {@code rawKey} read the same attribute, {@code ca.key}, in two
     * forms.
     *
     * @param certificate the CA's certificate in PEM
     * @param key the private key as plain PEM text, which the apply parses
     * @param rawKey the private key as a value that is still marked sensitive. A refresh reports this form among the
     *     observed values, so that plans do not reveal the key.
     */
    public record CustomCa(
            MaybeKnown<String> certificate,
            MaybeKnown<String> key,
            @Named(KEY) Value rawKey) {}

    boolean revokes(CaCertificate authority) {
        return revoked.contains(Revocation.keyId(authority.certificate()));
    }

    public static AuthoritySpec of(Entries spec) {
        return READER.read(spec);
    }
}
