package io.skep.provision.tls;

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
 * Gives a client a certificate and the authorities to trust. Its key stays where it has one of the right kind: whoever reads the files while they
 * are replaced has a certificate for the key, be it the one or the other.
 *
 * @param anew whether its key is made anew, too
 */
record IssueClientCertificate(Address address, Entries spec, boolean anew) implements Step {

    private static final Duration USUAL_VALID = Duration.ofDays(365);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Give " + address.name() + " a client certificate";
    }

    @Override
    public Entries run(ApplyContext world) {
        Entries wanted = world.resolve(spec);
        CertificateAuthority authority = SigningAuthority.authority(world);
        ClientFiles files = ClientFiles.of(world.ownFolder(), address.name());
        KeyType type = KeyType.of(Values.textOf(wanted, AuthoritySpec.KEY_TYPE));
        CertificateCheck check =
                new CertificateCheck(List.of(authority.root().certificate()), type.word(), new TreeSet<>(), true);
        boolean fits = check.judged(files.certificate(), world.now()).equals(CertificateCheck.VALID);
        if (!files.complete() || anew || !fits) {
            IssuedCertificate issued = issued(world, files, type, wanted);
            files.write(
                    authority.bundle(),
                    Pem.of(issued.certificate()),
                    issued.key().map(Pem::of));
        } else {
            files.write(authority.bundle(), files.certificate(), Optional.empty());
        }
        return Entries.NONE.with(ClientType.CERTIFICATE, Values.text(files.certificate()));
    }

    private IssuedCertificate issued(ApplyContext world, ClientFiles files, KeyType type, Entries wanted) {
        CaCertificate signer = SigningAuthority.root(world);
        CertificateIssuer issuing = new CertificateIssuer(new SecureRandom(), world.now());
        Duration valid = AuthoritySpec.duration(wanted, AuthoritySpec.VALID, USUAL_VALID);
        Optional<X509Certificate> kept = anew ? Optional.empty() : keyKept(files, type);
        return kept.isPresent()
                ? issuing.client(signer, address.name(), kept.get().getPublicKey(), valid)
                : issuing.client(signer, address.name(), type, valid);
    }

    /** The certificate whose key is there and can go on. */
    private static Optional<X509Certificate> keyKept(ClientFiles files, KeyType type) {
        try {
            Optional<String> key = files.key();
            if (key.isEmpty() || files.certificate().isEmpty()) {
                return Optional.empty();
            }
            X509Certificate certificate = Pem.certificates(files.certificate()).getFirst();
            boolean fits = CaCertificate.fits(Pem.key(key.get()), certificate)
                    && KeyType.wordOf(certificate.getPublicKey()).equals(type.word());
            return fits ? Optional.of(certificate) : Optional.empty();
        } catch (GeneralSecurityException | java.io.IOException | java.util.NoSuchElementException damaged) {
            return Optional.empty();
        }
    }
}
