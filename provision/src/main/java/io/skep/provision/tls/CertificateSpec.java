package io.skep.provision.tls;

import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;

/**
 * What a client's spec, or the {@code tls} block of an engine, asks of its certificate.
 *
 * @param valid how long a new certificate is valid
 * @param peer whether an engine's certificate also allows client authentication to other engines
 */
record CertificateSpec(
        @Default("ec") MaybeKnown<KeyType> keyType,
        @Default("8760h") MaybeKnown<Duration> valid,
        MaybeKnown<Boolean> peer) {
    private static final SpecReader<CertificateSpec> READER = SpecReader.of(CertificateSpec.class);

    static CertificateSpec of(Entries spec) {
        return READER.read(spec);
    }
}
