package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.UserError;

/**
 * Loads the CA for a step that signs certificates. If the CA or its private key is missing, the error tells the user
 * how to get it.
 */
final class SigningAuthority {

    /** The advice to show when the CA's key is on another machine. */
    static final String MISSING_KEY_HINT =
            "Copy the .skep/tls directory from the machine that created the CA, encrypt the state on that machine"
                    + " (`skep state rekey`), or change rotate { ca } in the tls block to create a new CA";

    private SigningAuthority() {}

    /** Returns the CA, or throws if there is none. */
    static CertificateAuthority requireAuthority(ApplyContext context) {
        return CertificateAuthority.load(context)
                .orElseThrow(
                        () -> new UserError("there is no certificate authority yet. Run `skep plan` and apply again"));
    }

    /** Returns the CA certificate that signs client certificates, or throws if its key is not on this machine. */
    static CaCertificate requireSigningRoot(ApplyContext context) {
        CaCertificate root = requireAuthority(context).root();
        if (!root.canSign()) {
            throw missingKeyError(context);
        }
        return root;
    }

    static UserError missingKeyError(ApplyContext context) {
        return new UserError("the private key of the certificate authority is not in "
                + new AuthorityFile(context.dataDirectory()).path() + ", so this machine cannot sign certificates. "
                + MISSING_KEY_HINT);
    }
}
