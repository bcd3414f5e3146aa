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

/** What is in the spec of the authority, and the words it shares with those of clients and engines. */
final class AuthoritySpec {

    static final String KEY_TYPE = "key_type";
    static final String VALID = "valid";
    static final String OVERLAP = "overlap";
    static final String CA = "ca";
    static final String KEY = "key";
    static final String ROTATION = "rotation";
    static final String CERTIFICATE = "certificate";

    /** The value for which every engine's certificate was made anew: engines take it from here. */
    static final String SERVERS = "servers";

    /** Whether this machine has the key; seen only, and never wanted. */
    static final String SIGNS = "signs";

    static final Duration USUAL_VALID = Duration.ofDays(3650);

    static final Schema SCHEMA = Schema.of(
                    optional(KEY_TYPE, new Type.OneOf(KeyType.WORDS), "The type of the key."),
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

    /** The spec that a block asks for. */
    static Entries of(Entries body) {
        TreeMap<String, Value> spec = new TreeMap<>();
        boolean own = body.get(CA) instanceof Entries;
        if (own) {
            spec.put(CA, body.get(CA));
        } else {
            spec.put(
                    KEY_TYPE,
                    Values.text(KeyType.of(Values.textOf(body, KEY_TYPE)).word()));
            TlsBlock.rotation(body, CA).ifPresent(value -> spec.put(ROTATION, Values.text(value)));
            copy(body, VALID, spec);
        }
        copy(body, OVERLAP, spec);
        TlsBlock.rotation(body, SERVERS).ifPresent(value -> spec.put(SERVERS, Values.text(value)));
        spec.put(CERTIFICATE, Values.text(CertificateCheck.VALID));
        return new Entries(spec);
    }

    private static void copy(Entries body, String name, Map<String, Value> spec) {
        Value value = body.get(name);
        if (!(value instanceof Nothing)) {
            spec.put(name, value);
        }
    }

    /** A duration in a spec. */
    static Duration duration(Entries spec, String name, Duration otherwise) {
        return Values.textOf(spec, name)
                .flatMap(DurationSyntax::nanoseconds)
                .map(nanos -> Duration.of(nanos, ChronoUnit.NANOS))
                .orElse(otherwise);
    }

    static Duration overlap(Entries spec) {
        return duration(spec, OVERLAP, Duration.ZERO);
    }

    static Optional<Entries> own(Entries spec) {
        return spec.get(CA) instanceof Entries own ? Optional.of(own) : Optional.empty();
    }
}
