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
 * Makes certificates as RFC 5280 describes them, signed with the JDK's own algorithms. They are valid from a little before they are made,
 * for clocks that go wrong, and never longer than the authority that signs them.
 *
 * @param random for keys and serial numbers
 * @param now the present moment
 */
public record CertificateIssuer(SecureRandom random, Instant now) {

    private static final Duration EARLIER = Duration.ofMinutes(10);
    private static final int SERIAL_BITS = 127;

    /** A new authority. Its name holds its serial number, so that two of one topology are never taken for each other. */
    CaCertificate authority(String name, KeyType type, Duration valid) {
        KeyPair pair = type.pair(random);
        BigInteger serial = serial();
        X500Name subject = named(name + " authority " + serial.toString(16).substring(0, 8));
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                subject, serial, date(now.minus(EARLIER)), date(now.plus(valid)), subject, pair.getPublic());
        return extended(() -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
            return new CaCertificate(signed(builder, pair.getPrivate()), Optional.of(pair.getPrivate()));
        });
    }

    /**
     * A certificate with which a server shows who it is.
     *
     * @param name the first thing people see of it
     * @param names host names and IP addresses by which it is asked
     * @param peer whether it asks other servers with it, too
     */
    IssuedCertificate server(CaCertificate signer, String name, SortedSet<String> names, KeyType type, Duration valid, boolean peer) {
        KeyPair pair = type.pair(random);
        List<KeyPurposeId> purposes = new ArrayList<>(List.of(KeyPurposeId.id_kp_serverAuth));
        if (peer) {
            purposes.add(KeyPurposeId.id_kp_clientAuth);
        }
        GeneralName[] all = names.stream()
                .map(each -> new GeneralName(SubjectAltNames.isAddress(each) ? GeneralName.iPAddress : GeneralName.dNSName, each))
                .toArray(GeneralName[]::new);
        return new IssuedCertificate(
                leaf(signer, name, pair.getPublic(), valid, purposes, Optional.of(new GeneralNames(all))),
                Optional.of(pair.getPrivate()));
    }

    /** A certificate with which a client shows who it is. */
    IssuedCertificate client(CaCertificate signer, String name, KeyType type, Duration valid) {
        KeyPair pair = type.pair(random);
        return new IssuedCertificate(client(signer, name, pair.getPublic(), valid).certificate(), Optional.of(pair.getPrivate()));
    }

    /** The same for a key that the client has already: it may be used with the certificate from before, too. */
    IssuedCertificate client(CaCertificate signer, String name, PublicKey key, Duration valid) {
        return new IssuedCertificate(
                leaf(signer, name, key, valid, List.of(KeyPurposeId.id_kp_clientAuth), Optional.empty()),
                Optional.empty());
    }

    private X509Certificate leaf(
            CaCertificate signer,
            String name,
            PublicKey key,
            Duration valid,
            List<KeyPurposeId> purposes,
            Optional<GeneralNames> names) {
        Instant last = signer.certificate().getNotAfter().toInstant();
        Instant end = now.plus(valid).isAfter(last) ? last : now.plus(valid);
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                signer.certificate(), serial(), date(now.minus(EARLIER)), date(end), named(name), key);
        return extended(() -> {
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
            return signed(
                    builder, signer.key().orElseThrow(() -> new IllegalArgumentException(signer + " cannot sign")));
        });
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey key)
            throws OperatorCreationException, GeneralSecurityException {
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(new JcaContentSignerBuilder(KeyType.signature(key.getAlgorithm())).build(key)));
    }

    private interface Making<T> {
        T make() throws GeneralSecurityException, OperatorCreationException, IOException;
    }

    private static <T> T extended(Making<T> making) {
        try {
            return making.make();
        } catch (GeneralSecurityException | OperatorCreationException failed) {
            throw new IllegalStateException("this Java cannot make a certificate: " + failed.getMessage(), failed);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private BigInteger serial() {
        // The highest bit is set: a serial number is positive, and always of the same length.
        return new BigInteger(SERIAL_BITS, random).setBit(SERIAL_BITS - 1);
    }

    private static X500Name named(String name) {
        return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
    }

    private static Date date(Instant moment) {
        return Date.from(moment.truncatedTo(ChronoUnit.SECONDS));
    }
}
