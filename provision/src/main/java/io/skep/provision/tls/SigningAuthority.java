package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.UserError;

/** The authority while a step needs it to sign. */
final class SigningAuthority {

    /** What to do where the keys are on another machine, for people. */
    static final String ELSEWHERE =
            "Copy the folder .skep/tls from the machine that made it, encrypt the state there (skep state rekey), or write another value of rotate { ca } in"
                    + " the block tls, which makes a new authority";

    private SigningAuthority() {}

    /** The authority; fails where there is none. */
    static CertificateAuthority authority(ApplyContext world) {
        return CertificateAuthority.of(world)
                .orElseThrow(
                        () -> new UserError("there is no certificate authority yet. Run skep plan and apply again"));
    }

    /** Who signs for clients; fails where its key is not on this machine. */
    static CaCertificate root(ApplyContext world) {
        CaCertificate root = authority(world).root();
        if (!root.signs()) {
            throw elsewhere(world);
        }
        return root;
    }

    static UserError elsewhere(ApplyContext world) {
        return new UserError("the private key of the certificate authority is not in "
                + new AuthorityFile(world.ownFolder()).path() + ", so nothing can be signed here. " + ELSEWHERE);
    }
}
