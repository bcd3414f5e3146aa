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
 * Creates the topology's CA, rotates it when due, and stops trusting previous CAs after the overlap period. The private
 * keys are stored only on the machine that runs skep.
 *
 * <p>Idempotent: the action follows from the CA file and the spec.
 */
public record CreateAuthority(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return AuthoritySpec.own(spec).isPresent()
                ? "Adopt the topology's certificate authority"
                : "Create or update the certificate authority";
    }

    @Override
    public Entries run(ApplyContext world) throws InterruptedException {
        Entries wanted = world.resolve(spec);
        AuthorityFile file = new AuthorityFile(world.ownFolder());
        Optional<CertificateAuthority> there = CertificateAuthority.of(world, world.outputs(address));
        CertificateAuthority now = there.isPresent() ? mended(world, there.get(), wanted) : fresh(world, wanted);
        // Without a private key, the file would hold nothing that is not in the state.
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
            world.say("rotating the certificate authority" + (overlap.isZero() ? "" : "; the previous CA stays trusted during the overlap period"));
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
                        "tls: \"ca.key\" does not match \"ca.certificate\". Use the private key that belongs to the certificate");
            }
            return root;
        } catch (IOException unreadable) {
            throw new UserError("tls: \"ca.key\" cannot be read: " + unreadable.getMessage());
        } catch (CertificateException unreadable) {
            throw new UserError("tls: \"ca.certificate\" cannot be read: " + unreadable.getMessage());
        }
    }
}
