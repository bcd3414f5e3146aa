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
    static final Value.Text SETTLED = Values.text("the former one is trusted no longer");

    Entries values() {
        Entries asked = target.wanted().or(target::recorded).orElse(Entries.NONE);
        TreeMap<String, Value> values = new TreeMap<>();
        values.put(
                AuthoritySpec.KEY_TYPE,
                Values.text(KeyType.wordOf(authority.root().certificate().getPublicKey())));
        if (!authority.rotated().isEmpty()) {
            values.put(AuthoritySpec.ROTATION, Values.text(authority.rotated()));
        }
        // These attributes affect only future operations and cannot be observed, so they are copied from the
        // configuration.
        for (String name : List.of(AuthoritySpec.VALID, AuthoritySpec.OVERLAP, AuthoritySpec.SERVERS)) {
            if (!(asked.get(name) instanceof Nothing)) {
                values.put(name, asked.get(name));
            }
        }
        AuthoritySpec.own(asked).ifPresent(own -> values.put(AuthoritySpec.CA, own(own)));
        values.put(AuthoritySpec.CERTIFICATE, Values.text(certificate(asked)));
        values.put(AuthoritySpec.SIGNS, Values.bool(authority.root().signs()));
        return new Entries(values);
    }

    /**
     * Returns the certificate's status. A user-supplied CA is never rotated because of its age; that is up to its
     * owner.
     */
    private String certificate(Entries asked) {
        Optional<String> age = AuthoritySpec.own(asked).isPresent()
                ? Optional.empty()
                : Validity.trouble(authority.root().certificate(), now);
        return age.orElseGet(
                () -> authority.settled(AuthoritySpec.overlap(asked), now) ? SETTLED.text() : CertificateCheck.VALID);
    }

    /**
     * Returns the observed {@code ca} block. Any key that can sign for the certificate counts as the configured key,
     * however it is encoded.
     */
    private Entries own(Entries asked) {
        String wanted = Values.textOf(asked, AuthoritySpec.CERTIFICATE).orElse("");
        boolean same = authority.root().is(wanted);
        TreeMap<String, Value> own = new TreeMap<>();
        own.put(
                AuthoritySpec.CERTIFICATE,
                Values.text(same ? wanted : Pem.of(authority.root().certificate())));
        if (same && authority.root().signs()) {
            own.put(AuthoritySpec.KEY, asked.get(AuthoritySpec.KEY));
        }
        return new Entries(own);
    }
}
