package io.skep.provision.tls;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The client certificates that a plan takes away. An engine checks no revocation list, so it rejects them only once it no longer trusts
 * the CA that signed them.
 *
 * @param clients the clients that the plan removes or gives a new key
 * @param signers the key IDs of the trusted CAs that may have signed for them; empty if there is none left
 */
public record Revocation(List<Address> clients, List<String> signers) {

    public static Revocation in(PlanContext plan) {
        List<Address> clients = plan.addresses(ClientType.KIND).stream()
                .filter(client -> withdrawsCertificate(plan.change(client)))
                .toList();
        List<X509Certificate> trusted =
                !clients.isEmpty() && plan.observed(CertificateAuthority.ADDRESS) instanceof Observed.Present present
                        ? certificates(CertificateAuthority.Outputs.of(present.outputs())
                                .bundle())
                        : List.of();
        // During an overlap, a client has a certificate from each CA, but the state has only the last one.
        boolean isTrusted = clients.stream().anyMatch(client -> mayBeSignedBy(trusted, plan.storedOutputs(client)));
        return new Revocation(
                clients, isTrusted ? trusted.stream().map(Revocation::keyId).toList() : List.of());
    }

    private static boolean withdrawsCertificate(Change change) {
        return change instanceof Change.Delete
                || change instanceof Change.Replace
                || (change instanceof Change.Update update && ClientType.isRotation(update.differences()));
    }

    /** An interrupted apply may have issued a certificate that the state lacks. */
    private static boolean mayBeSignedBy(List<X509Certificate> authorities, Entries client) {
        List<X509Certificate> issued =
                certificates(CertificateAuthority.Outputs.of(client).certificate());
        return issued.isEmpty() || authorities.stream().anyMatch(ca -> isSignedBy(issued.getFirst(), ca));
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate ca) {
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherSigner) {
            return false;
        }
    }

    private static List<X509Certificate> certificates(Optional<String> pem) {
        try {
            return pem.isEmpty() ? List.of() : Pem.parseCertificates(pem.get());
        } catch (CertificateException e) {
            throw new IllegalStateException("a certificate of the tls block is damaged: " + e.getMessage(), e);
        }
    }

    /** Identifies a CA by its key, because a renewed CA certificate with the same key accepts the same clients. */
    static String keyId(X509Certificate ca) {
        return Sha256.hex(ca.getPublicKey().getEncoded()).substring(0, 16);
    }

    /** Returns whether a CA's spec supplies one of the signers, which skep cannot replace. */
    public boolean isSignerSuppliedBy(Entries authority) {
        return certificates(AuthoritySpec.of(authority)
                        .ca()
                        .flatMap(ca -> ca.certificate().known()))
                .stream()
                .map(Revocation::keyId)
                .anyMatch(signers::contains);
    }

    /** Returns the clients' names as a phrase. */
    public String names() {
        return Wording.list(clients.stream().map(Address::name).toList(), 5);
    }
}
