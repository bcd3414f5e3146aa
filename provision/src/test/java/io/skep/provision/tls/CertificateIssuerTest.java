package io.skep.provision.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.SecureRandom;
import java.security.Security;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks issued certificates with the JDK's parser and certification path validator. */
@Tag("long")
class CertificateIssuerTest {

    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);
    private static final CertificateIssuer ISSUER = new CertificateIssuer(new SecureRandom(), NOW);

    @ParameterizedTest
    @EnumSource(KeyType.class)
    void issues_server_and_client_certificates_that_the_jdk_accepts(KeyType type) throws Exception {
        CaCertificate root = ISSUER.createCa("shop", type, YEAR);
        IssuedCertificate server = ISSUER.issueServer(
                root,
                "alpha",
                SubjectAltNames.normalize(List.of("alpha", "10.0.0.5", "FE80::1")),
                type,
                Duration.ofDays(90),
                false);
        IssuedCertificate client = ISSUER.issueClient(root, "alice", type, Duration.ofDays(30));

        X509Certificate parsed =
                Pem.parseCertificates(Pem.encode(server.certificate())).getFirst();

        assertThat(parsed).isEqualTo(server.certificate());
        assertThat(SubjectAltNames.fromCertificate(parsed)).containsExactly("10.0.0.5", "alpha", "fe80:0:0:0:0:0:0:1");
        assertThat(parsed.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
        assertThat(client.certificate().getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(client.certificate().getSubjectX500Principal().getName()).isEqualTo("CN=alice");
        assertThat(root.certificate().getBasicConstraints()).isNotNegative();
        assertThat(parsed.getBasicConstraints()).isNegative();
        assertThat(parsed.getNotAfter()).isEqualTo(Date.from(NOW.plus(Duration.ofDays(90))));
        assertThat(parsed.getNotBefore()).isBefore(Date.from(NOW));
        assertThat(KeyType.configNameOf(parsed.getPublicKey())).isEqualTo(type.configName());
        validatePath(parsed, root);
        validatePath(client.certificate(), root);
        assertThat(CaCertificate.keyMatches(Pem.parsePrivateKey(server.keyPem()), parsed))
                .isTrue();
    }

    @Test
    void a_peer_certificate_has_both_usages_and_does_not_outlive_its_ca() throws Exception {
        CaCertificate root = ISSUER.createCa("shop", KeyType.EC, Duration.ofDays(10));
        IssuedCertificate peer =
                ISSUER.issueServer(root, "alpha", SubjectAltNames.normalize(List.of("alpha")), KeyType.EC, YEAR, true);

        assertThat(peer.certificate().getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(peer.certificate().getNotAfter())
                .isEqualTo(root.certificate().getNotAfter());
    }

    @Test
    void cas_have_distinct_names_and_long_positive_serial_numbers() {
        CaCertificate first = ISSUER.createCa("shop", KeyType.EC, YEAR);
        CaCertificate other = ISSUER.createCa("shop", KeyType.EC, YEAR);

        assertThat(first.certificate().getSubjectX500Principal())
                .isNotEqualTo(other.certificate().getSubjectX500Principal());
        assertThat(first.certificate().getSerialNumber().bitLength()).isEqualTo(127);
        assertThat(first.certificate().getSerialNumber().signum()).isOne();
    }

    @Test
    void reissues_a_client_certificate_for_the_existing_key() {
        CaCertificate root = ISSUER.createCa("shop", KeyType.EC, YEAR);
        IssuedCertificate first = ISSUER.issueClient(root, "alice", KeyType.EC, YEAR);
        IssuedCertificate second =
                ISSUER.issueClient(root, "alice", first.certificate().getPublicKey(), YEAR);

        assertThat(second.key()).isEmpty();
        assertThat(CaCertificate.keyMatches(first.key().orElseThrow(), second.certificate()))
                .isTrue();
    }

    @Test
    void does_not_register_the_bouncy_castle_provider() {
        ISSUER.createCa("shop", KeyType.EC, YEAR);

        assertThat(Arrays.stream(Security.getProviders()).map(provider -> provider.getName()))
                .doesNotContain("BC");
    }

    @Test
    void parses_private_keys_and_never_prints_a_malformed_one() throws Exception {
        String sec1 = """
                -----BEGIN EC PRIVATE KEY-----
                MHcCAQEEIAp1sX4/dq3SdxvKXoOQhwQUAlTPyq3dQ0fGxFr1gJHXoAoGCCqGSM49
                AwEHoUQDQgAEqnNq0Cr3yqN1h2o0b1Hv2CUd7tyRHW0gNQkD2qW1VY9hSmUg0W0h
                canary
                -----END EC PRIVATE KEY-----
                """;

        assertThatThrownBy(() -> Pem.parsePrivateKey(sec1))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("canary")
                .hasNoCause();
        assertThatThrownBy(() -> Pem.parsePrivateKey("")).hasMessageContaining("no private key");
        CaCertificate root = ISSUER.createCa("shop", KeyType.EC, YEAR);
        assertThat(Pem.parsePrivateKey("words before\n" + Pem.encode(root.key().orElseThrow())))
                .isEqualTo(root.key().orElseThrow());
        assertThat(root.toString()).isEqualTo(root.certificate().getSubjectX500Principal() + " with its key");
        assertThat(new IssuedCertificate(
                                root.certificate(), Optional.of(root.key().orElseThrow()))
                        .toString())
                .doesNotContain("PRIVATE");
    }

    private static void validatePath(X509Certificate certificate, CaCertificate root) throws Exception {
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root.certificate(), null)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(NOW));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)), parameters);
    }
}
