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
import java.util.Optional;

/** The spec of the CA resource, and the attribute names that it shares with client and engine specs. */
record AuthoritySpec(
        @Default("ec") MaybeKnown<KeyType> keyType,
        @Default("87600h") MaybeKnown<Duration> valid,
        MaybeKnown<Duration> overlap,
        Optional<CustomCa> ca,
        @Default("") MaybeKnown<String> rotation,
        Value servers) {

    static final String KEY_TYPE = "key_type";
    static final String VALID = "valid";
    static final String OVERLAP = "overlap";
    static final String CA = "ca";
    static final String KEY = "key";
    static final String ROTATION = "rotation";
    static final String CERTIFICATE = "certificate";

    /** The attribute that holds the value of {@code rotate.servers}. Engines read it from the CA's spec. */
    static final String SERVERS = "servers";

    /** The attribute that says whether this machine has the CA's private key. It appears only in the observed state. */
    static final String CAN_SIGN = "signs";

    static final Schema SCHEMA = Schema.of(
                    optional(KEY_TYPE, new Type.OneOf(KeyType.CONFIG_NAMES), "The type of the key."),
                    optional(VALID, new Type.Duration(), "The validity of a new CA."),
                    optional(OVERLAP, new Type.Duration(), "How long the previous CA stays trusted."),
                    optional(SERVERS, new Type.Text(), "The value of rotate.servers at the last rotation."),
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

    /** A CA that the user supplies, in PEM. {@code rawKey} is still marked sensitive. */
    record CustomCa(
            MaybeKnown<String> certificate,
            MaybeKnown<String> key,
            @Named(KEY) Value rawKey) {}

    static AuthoritySpec of(Entries spec) {
        return READER.read(spec);
    }
}
