package io.skep.provision.tls;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;

/** What a client's spec, or the {@code tls} block of an engine, asks of its certificate. */
record CertificateSpec(KeyType keyType, @Default("8760h") Duration valid, boolean peer) {
    private static final SpecReader<CertificateSpec> READER = SpecReader.of(CertificateSpec.class);

    static CertificateSpec of(Entries spec) {
        return READER.read(spec);
    }
}
