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

/** What a look says of an authority that is there, named as in its spec. */
record ObservedAuthority(CertificateAuthority authority, RefreshTarget target, Instant now) {

    /** What is said of one whose former one was trusted for long enough. */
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
        // These count for what happens next, and are nowhere to be seen.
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

    /** What is to be done about it. An authority of the user's own is never made anew for its age: that is for its owner. */
    private String certificate(Entries asked) {
        Optional<String> age = AuthoritySpec.own(asked).isPresent()
                ? Optional.empty()
                : Validity.trouble(authority.root().certificate(), now);
        return age.orElseGet(
                () -> authority.settled(AuthoritySpec.overlap(asked), now) ? SETTLED.text() : CertificateCheck.VALID);
    }

    /** A key that signs for the certificate is the key, however it is written. */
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
