package io.skep.provision.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Issues X.509 certificates (RFC 5280), signed with the JDK's own algorithms. Certificates are backdated slightly to
 * tolerate clock skew and never outlive their CA.
 *
 * @param random the source of keys and serial numbers
 * @param now the time of issue
 */
public record CertificateIssuer(SecureRandom random, Instant now) {

    private static final Duration BACKDATE = Duration.ofMinutes(10);
    private static final int SERIAL_BITS = 127;

    /**
     * Creates a self-signed CA. Its name includes part of its serial number, so that two CAs of one topology cannot be
     * confused.
     */
    CaCertificate createCa(String name, KeyType type, Duration validity) {
        KeyPair pair = type.generateKeyPair(random);
        BigInteger serial = newSerial();
        X500Name subject = commonName(name + " authority " + serial.toString(16).substring(0, 8));
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                subject, serial, toDate(now.minus(BACKDATE)), toDate(now.plus(validity)), subject, pair.getPublic());
        return unchecked(() -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
            return new CaCertificate(sign(builder, pair.getPrivate()), Optional.of(pair.getPrivate()));
        });
    }

    /**
     * Issues a server certificate with a new key.
     *
     * @param name the common name
     * @param names the host names and IP addresses that clients connect to
     * @param peer whether the certificate also allows client authentication to other servers
     */
    IssuedCertificate issueServer(
            CaCertificate signer, String name, SortedSet<String> names, KeyType type, Duration validity, boolean peer) {
        KeyPair pair = type.generateKeyPair(random);
        List<KeyPurposeId> purposes = new ArrayList<>(List.of(KeyPurposeId.id_kp_serverAuth));
        if (peer) {
            purposes.add(KeyPurposeId.id_kp_clientAuth);
        }
        GeneralName[] altNames = names.stream()
                .map(altName -> new GeneralName(
                        SubjectAltNames.isAddress(altName) ? GeneralName.iPAddress : GeneralName.dNSName, altName))
                .toArray(GeneralName[]::new);
        return new IssuedCertificate(
                issueLeaf(signer, name, pair.getPublic(), validity, purposes, Optional.of(new GeneralNames(altNames))),
                Optional.of(pair.getPrivate()));
    }

    /** Issues a client certificate with a new key. */
    IssuedCertificate issueClient(CaCertificate signer, String name, KeyType type, Duration validity) {
        KeyPair pair = type.generateKeyPair(random);
        return new IssuedCertificate(
                issueClient(signer, name, pair.getPublic(), validity).certificate(), Optional.of(pair.getPrivate()));
    }

    /** Issues a client certificate for an existing key, which remains usable with its previous certificate. */
    IssuedCertificate issueClient(CaCertificate signer, String name, PublicKey key, Duration validity) {
        return new IssuedCertificate(
                issueLeaf(signer, name, key, validity, List.of(KeyPurposeId.id_kp_clientAuth), Optional.empty()),
                Optional.empty());
    }

    private X509Certificate issueLeaf(
            CaCertificate signer,
            String name,
            PublicKey key,
            Duration validity,
            List<KeyPurposeId> purposes,
            Optional<GeneralNames> names) {
        Instant caExpiry = signer.certificate().getNotAfter().toInstant();
        Instant expiry = now.plus(validity).isAfter(caExpiry) ? caExpiry : now.plus(validity);
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                signer.certificate(), newSerial(), toDate(now.minus(BACKDATE)), toDate(expiry), commonName(name), key);
        return unchecked(() -> {
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            int usage = KeyUsage.digitalSignature | (key.getAlgorithm().equals("RSA") ? KeyUsage.keyEncipherment : 0);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(usage));
            builder.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
            builder.addExtension(Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(signer.certificate()));
            if (names.isPresent()) {
                builder.addExtension(Extension.subjectAlternativeName, false, names.get());
            }
            return sign(builder, signer.key().orElseThrow(() -> new IllegalArgumentException(signer + " cannot sign")));
        });
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws OperatorCreationException, GeneralSecurityException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(
                        new JcaContentSignerBuilder(KeyType.signatureAlgorithm(key.getAlgorithm())).build(key)));
    }

    private interface CertificateTask<T> {
        T call() throws GeneralSecurityException, OperatorCreationException, IOException;
    }

    private static <T> T unchecked(CertificateTask<T> task) {
        try {
            return task.call();
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("this Java runtime cannot create a certificate: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private BigInteger newSerial() {
        // Setting the highest bit makes every serial number positive and of the same length.
        return new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS - 1);
    }

    private static X500Name commonName(String name) {
        return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
    }

    private static Date toDate(Instant instant) {
        return Date.from(instant.truncatedTo(ChronoUnit.SECONDS));
    }
}
