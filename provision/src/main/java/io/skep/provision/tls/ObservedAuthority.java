package io.skep.provision.tls;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Computes the observed values of an existing CA, with the attribute names of its spec. */
record ObservedAuthority(CertificateAuthority authority, RefreshTarget target, Instant now) {

    /** The status of a CA whose predecessor's overlap period has ended. */
    static final Value.Text OVERLAP_ENDED = Values.text("the former one is trusted no longer");

    Entries values() {
        Entries configured = target.desired().or(target::stored).orElse(Entries.NONE);
        TreeMap<String, Value> values = new TreeMap<>();
        values.put(
                AuthoritySpec.KEY_TYPE,
                Values.text(KeyType.configNameOf(authority.root().certificate().getPublicKey())));
        if (!authority.rotation().isEmpty()) {
            values.put(AuthoritySpec.ROTATION, Values.text(authority.rotation()));
        }
        // These attributes affect only future operations and cannot be observed, so they are copied from the
        // configuration.
        for (String name : List.of(AuthoritySpec.VALID, AuthoritySpec.OVERLAP, AuthoritySpec.SERVERS)) {
            if (!(configured.get(name) instanceof Nothing)) {
                values.put(name, configured.get(name));
            }
        }
        AuthoritySpec.customCa(configured)
                .ifPresent(customCa -> values.put(AuthoritySpec.CA, observedCustomCa(customCa)));
        values.put(AuthoritySpec.CERTIFICATE, Values.text(certificateStatus(configured)));
        values.put(AuthoritySpec.CAN_SIGN, Values.bool(authority.root().canSign()));
        return new Entries(values);
    }

    /**
     * Returns the certificate's status. A user-supplied CA is never rotated because of its age; that is up to its
     * owner.
     */
    private String certificateStatus(Entries configured) {
        Optional<String> validityProblem = AuthoritySpec.customCa(configured).isPresent()
                ? Optional.empty()
                : Validity.renewalReason(authority.root().certificate(), now);
        return validityProblem.orElseGet(() -> authority.hasOverlapEnded(AuthoritySpec.overlap(configured), now)
                ? OVERLAP_ENDED.text()
                : CertificateCheck.VALID);
    }

    /**
     * Returns the observed {@code ca} block. If this machine has a private key for the configured certificate, the
     * configured key is reported, so that a different encoding of the same key is not a difference.
     */
    private Entries observedCustomCa(Entries configured) {
        String configuredPem =
                Values.textOf(configured, AuthoritySpec.CERTIFICATE).orElse("");
        boolean matches = authority.root().matchesPem(configuredPem);
        TreeMap<String, Value> customCa = new TreeMap<>();
        customCa.put(
                AuthoritySpec.CERTIFICATE,
                Values.text(
                        matches ? configuredPem : Pem.encode(authority.root().certificate())));
        if (matches && authority.root().canSign()) {
            customCa.put(AuthoritySpec.KEY, configured.get(AuthoritySpec.KEY));
        }
        return new Entries(customCa);
    }
}
