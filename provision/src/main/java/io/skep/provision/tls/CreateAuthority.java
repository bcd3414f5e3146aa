package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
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
 * <p>Idempotent: the step decides what to do by comparing the CA file with the spec.
 */
public record CreateAuthority(Address address, Entries spec) implements Step.Harmless, Step.OnResource {

    @Override
    public String title() {
        return AuthoritySpec.of(spec).ca().isPresent()
                ? "Adopt the topology's certificate authority"
                : "Create or update the certificate authority";
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        AuthoritySpec desired = AuthoritySpec.of(context.resolve(spec));
        AuthorityFile file = new AuthorityFile(context.dataDirectory());
        Optional<CertificateAuthority> existing = CertificateAuthority.load(context, context.outputs(address));
        CertificateAuthority authority = existing.isPresent()
                ? update(context, existing.get(), desired).without(desired::revokes)
                : createFirst(context, desired);
        if (desired.revokes(authority.root())) {
            throw new UserError(
                    "tls: the CA in the ca block has signed certificates that were revoked. Supply a CA with a new key");
        }
        // Without a private key, the file would hold nothing that is not in the state.
        if (authority.root().canSign() || authority.previous().stream().anyMatch(CaCertificate::canSign)) {
            file.write(authority);
        }
        return authority.outputs();
    }

    private static CertificateAuthority createFirst(ApplyContext context, AuthoritySpec desired) {
        return new CertificateAuthority(
                createRoot(context, desired),
                List.of(),
                context.now(),
                desired.rotation().get(),
                /* predecessorSerial= */ "");
    }

    private static CertificateAuthority update(
            ApplyContext context, CertificateAuthority existing, AuthoritySpec desired) {
        Duration overlap = desired.overlap().require().orElse(Duration.ZERO);
        if (isRotationDue(context, existing, desired)) {
            context.progress("rotating the certificate authority"
                    + (overlap.isZero() || desired.revokes(existing.root())
                            ? ""
                            : "; the previous CA stays trusted during the overlap period"));
            return existing.rotateTo(
                    createRoot(context, desired),
                    /* keepTrusting= */ !overlap.isZero(),
                    context.now(),
                    desired.rotation().get());
        }
        // If this machine lacks the key of a user-supplied CA, take the key from the configuration.
        CertificateAuthority current =
                desired.ca().isPresent() && !existing.root().canSign()
                        ? new CertificateAuthority(
                                createRoot(context, desired),
                                existing.previous(),
                                existing.since(),
                                existing.rotation(),
                                existing.predecessorSerial())
                        : existing;
        return current.hasOverlapEnded(overlap, context.now()) ? current.without(_ -> true) : current;
    }

    private static boolean isRotationDue(ApplyContext context, CertificateAuthority existing, AuthoritySpec desired) {

        if (desired.ca().isPresent()) {
            return !existing.root()
                    .matchesPem(desired.ca().get().certificate().known().orElse(""));
        }
        String type = KeyType.configNameOf(existing.root().certificate().getPublicKey());
        return desired.revokes(existing.root())
                || !desired.rotation().get().equals(existing.rotation())
                || !desired.keyType().get().configName().equals(type)
                || Validity.renewalReason(existing.root().certificate(), context.now())
                        .isPresent();
    }

    private static CaCertificate createRoot(ApplyContext context, AuthoritySpec desired) {

        return desired.ca().isPresent()
                ? loadCustomCa(desired.ca().get())
                : new CertificateIssuer(new SecureRandom(), context.now())
                        .createCa(
                                context.ownership().topology(),
                                desired.keyType().get(),
                                desired.valid().get());
    }

    private static CaCertificate loadCustomCa(AuthoritySpec.CustomCa customCa) {
        try {
            PrivateKey key = Pem.parsePrivateKey(customCa.key().get());
            CaCertificate root = new CaCertificate(
                    Pem.parseCertificates(customCa.certificate().known().orElse(""))
                            .getFirst(),
                    Optional.of(key));
            if (!CaCertificate.keyMatches(key, root.certificate())) {
                throw new UserError(
                        "tls: \"ca.key\" does not match \"ca.certificate\". Use the private key that belongs to the certificate");
            }
            return root;
        } catch (IOException e) {
            throw new UserError("tls: \"ca.key\" cannot be read: " + e.getMessage());
        } catch (CertificateException e) {
            throw new UserError("tls: \"ca.certificate\" cannot be read: " + e.getMessage());
        }
    }
}
