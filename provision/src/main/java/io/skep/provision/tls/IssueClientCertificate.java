package io.skep.provision.tls;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Issues a client certificate and writes it with the CA bundle. An existing key of the right type is reused, so a
 * process that reads the files during the update gets a matching certificate and key.
 *
 * @param replaceKey whether to replace the private key too
 */
public record IssueClientCertificate(
        Address address, Entries spec, @JsonProperty("anew") boolean replaceKey)
        implements Step.Harmless, Step.OnResource {

    @Override
    public String title() {
        return "Issue a client certificate for " + address.name();
    }

    @Override
    public Entries run(ApplyContext context) {
        CertificateSpec desired = CertificateSpec.of(context.resolve(spec));
        CertificateAuthority authority = CertificateAuthority.require(context);
        ClientFiles files = ClientFiles.of(context.dataDirectory(), address.name());
        KeyType type = desired.keyType().get();
        CertificateCheck check = new CertificateCheck(
                List.of(authority.root().certificate()), type.configName(), new TreeSet<>(), /* clientAuth= */ true);
        boolean isValid = check.status(files.certificate(), context.now()).equals(CertificateCheck.VALID);
        if (!files.isComplete() || replaceKey || !isValid) {
            IssuedCertificate issued =
                    issue(context, files, type, desired.valid().get());
            files.write(
                    authority.bundle(),
                    Pem.encode(issued.certificate()),
                    issued.key().map(Pem::encode));
        } else {
            files.write(authority.bundle(), files.certificate(), Optional.empty());
        }
        return Entries.NONE.with(ClientType.CERTIFICATE, Values.text(files.certificate()));
    }

    private IssuedCertificate issue(ApplyContext context, ClientFiles files, KeyType type, Duration validity) {
        CaCertificate signer = CertificateAuthority.requireSigningRoot(context);
        CertificateIssuer issuer = new CertificateIssuer(new SecureRandom(), context.now());

        Optional<X509Certificate> existing = replaceKey ? Optional.empty() : findReusable(files, type);
        return existing.isPresent()
                ? issuer.issueClient(signer, address.name(), existing.get().getPublicKey(), validity)
                : issuer.issueClient(signer, address.name(), type, validity);
    }

    /** Returns the existing certificate if its private key is present and can be reused. */
    private static Optional<X509Certificate> findReusable(ClientFiles files, KeyType type) {
        try {
            Optional<String> key = files.key();
            if (key.isEmpty() || files.certificate().isEmpty()) {
                return Optional.empty();
            }
            X509Certificate certificate =
                    Pem.parseCertificates(files.certificate()).getFirst();
            boolean reusable = CaCertificate.keyMatches(Pem.parsePrivateKey(key.get()), certificate)
                    && KeyType.configNameOf(certificate.getPublicKey()).equals(type.configName());
            return reusable ? Optional.of(certificate) : Optional.empty();
        } catch (GeneralSecurityException | java.io.IOException | java.util.NoSuchElementException e) {
            return Optional.empty();
        }
    }
}
