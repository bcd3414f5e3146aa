package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes the authority of a topology, makes another one where that is due, and ends the trust in former ones. Its keys are kept on the machine that
 * runs skep and nowhere else. What is due follows from the file and the spec, so that a second run does nothing.
 */
public record CreateAuthority(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return AuthoritySpec.own(spec).isPresent()
                ? "Take up the certificate authority of the topology"
                : "See to the certificate authority";
    }

    @Override
    public Entries run(ApplyContext world) throws InterruptedException {
        Entries wanted = world.resolve(spec);
        AuthorityFile file = new AuthorityFile(world.ownFolder());
        Optional<CertificateAuthority> there = CertificateAuthority.of(world, world.outputs(address));
        CertificateAuthority now = there.isPresent() ? mended(world, there.get(), wanted) : fresh(world, wanted);
        // Without a key there is nothing to keep here that the record does not tell.
        if (now.root().signs() || now.former().stream().anyMatch(CaCertificate::signs)) {
            file.write(now);
        }
        return now.outputs();
    }

    private static CertificateAuthority fresh(ApplyContext world, Entries wanted) {
        return new CertificateAuthority(made(world, wanted), List.of(), world.now(), rotation(wanted), "");
    }

    private static CertificateAuthority mended(ApplyContext world, CertificateAuthority there, Entries wanted) {
        Duration overlap = AuthoritySpec.overlap(wanted);
        if (due(world, there, wanted)) {
            world.say("making another certificate authority"
                    + (overlap.isZero() ? "" : "; the former one stays trusted for a while"));
            return there.followedBy(made(world, wanted), !overlap.isZero(), world.now(), rotation(wanted));
        }
        CertificateAuthority kept = AuthoritySpec.own(wanted).isPresent() && !there.root().signs()
                ? new CertificateAuthority(made(world, wanted), there.former(), there.since(), there.rotated(), there.after())
                : there;
        return kept.settled(overlap, world.now()) ? kept.alone() : kept;
    }

    private static boolean due(ApplyContext world, CertificateAuthority there, Entries wanted) {
        Optional<Entries> own = AuthoritySpec.own(wanted);
        if (own.isPresent()) {
            return !there.root()
                    .is(Values.textOf(own.get(), AuthoritySpec.CERTIFICATE).orElse(""));
        }
        String type = KeyType.wordOf(there.root().certificate().getPublicKey());
        return !rotation(wanted).equals(there.rotated())
                || !Values.textOf(wanted, AuthoritySpec.KEY_TYPE).equals(Optional.of(type))
                || Validity.trouble(there.root().certificate(), world.now()).isPresent();
    }

    private static String rotation(Entries wanted) {
        return Values.textOf(wanted, AuthoritySpec.ROTATION).orElse("");
    }

    private static CaCertificate made(ApplyContext world, Entries wanted) {
        Optional<Entries> own = AuthoritySpec.own(wanted);
        return own.isPresent()
                ? given(own.get())
                : new CertificateIssuer(new SecureRandom(), world.now())
                        .authority(
                                world.ownership().topology(),
                                KeyType.of(Values.textOf(wanted, AuthoritySpec.KEY_TYPE)),
                                AuthoritySpec.duration(wanted, AuthoritySpec.VALID, AuthoritySpec.USUAL_VALID));
    }

    private static CaCertificate given(Entries own) {
        try {
            PrivateKey key = Pem.key(Values.textOf(own, AuthoritySpec.KEY).orElse(""));
            CaCertificate root = new CaCertificate(
                    Pem.certificates(Values.textOf(own, AuthoritySpec.CERTIFICATE)
                                    .orElse(""))
                            .getFirst(),
                    Optional.of(key));
            if (!CaCertificate.fits(key, root.certificate())) {
                throw new UserError(
                        "tls: \"ca.key\" is not the key of \"ca.certificate\". Write the two that belong together");
            }
            return root;
        } catch (IOException unreadable) {
            throw new UserError("tls: \"ca.key\" cannot be read: " + unreadable.getMessage());
        } catch (CertificateException unreadable) {
            throw new UserError("tls: \"ca.certificate\" cannot be read: " + unreadable.getMessage());
        }
    }
}
