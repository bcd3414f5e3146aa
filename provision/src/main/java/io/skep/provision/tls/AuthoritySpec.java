package io.skep.provision.tls;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Defines the spec of the CA resource, and the attribute names that it shares with client and engine specs. */
final class AuthoritySpec {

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

    static final Duration DEFAULT_VALIDITY = Duration.ofDays(3650);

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

    private AuthoritySpec() {}

    /** Builds the spec from the body of a {@code tls} block. */
    static Entries of(Entries body) {
        TreeMap<String, Value> spec = new TreeMap<>();
        boolean hasCustomCa = body.get(CA) instanceof Entries;
        if (hasCustomCa) {
            spec.put(CA, body.get(CA));
        } else {
            spec.put(
                    KEY_TYPE,
                    Values.text(KeyType.of(Values.textOf(body, KEY_TYPE)).configName()));
            TlsBlock.rotation(body, CA).ifPresent(value -> spec.put(ROTATION, Values.text(value)));
            copyIfSet(body, VALID, spec);
        }
        copyIfSet(body, OVERLAP, spec);
        TlsBlock.rotation(body, SERVERS).ifPresent(value -> spec.put(SERVERS, Values.text(value)));
        spec.put(CERTIFICATE, Values.text(CertificateCheck.VALID));
        return new Entries(spec);
    }

    private static void copyIfSet(Entries body, String name, Map<String, Value> spec) {
        Value value = body.get(name);
        if (!(value instanceof Nothing)) {
            spec.put(name, value);
        }
    }

    /** Returns a duration attribute of a spec, or {@code defaultValue} if it is not set. */
    static Duration duration(Entries spec, String name, Duration defaultValue) {
        return Values.textOf(spec, name)
                .flatMap(DurationSyntax::nanoseconds)
                .map(nanos -> Duration.of(nanos, ChronoUnit.NANOS))
                .orElse(defaultValue);
    }

    static Duration overlap(Entries spec) {
        return duration(spec, OVERLAP, Duration.ZERO);
    }

    static Optional<Entries> customCa(Entries spec) {
        return spec.get(CA) instanceof Entries ca ? Optional.of(ca) : Optional.empty();
    }
}
