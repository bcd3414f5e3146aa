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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is made, read again with the JDK's own parser and checked along its own path. */
class CertificateIssuerTest {

    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);
    private static final CertificateIssuer ISSUING = new CertificateIssuer(new SecureRandom(), NOW);

    @ParameterizedTest
    @EnumSource(KeyType.class)
    void an_authority_signs_servers_and_clients_that_the_jdk_takes(KeyType type) throws Exception {
        CaCertificate root = ISSUING.authority("shop", type, YEAR);
        IssuedCertificate server = ISSUING.server(
                root, "alpha", SubjectAltNames.of(List.of("alpha", "10.0.0.5", "FE80::1")), type, Duration.ofDays(90), false);
        IssuedCertificate client = ISSUING.client(root, "alice", type, Duration.ofDays(30));

        X509Certificate read = Pem.certificates(Pem.of(server.certificate())).getFirst();

        assertThat(read).isEqualTo(server.certificate());
        assertThat(SubjectAltNames.in(read)).containsExactly("10.0.0.5", "alpha", "fe80:0:0:0:0:0:0:1");
        assertThat(read.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
        assertThat(client.certificate().getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(client.certificate().getSubjectX500Principal().getName()).isEqualTo("CN=alice");
        assertThat(root.certificate().getBasicConstraints()).isNotNegative();
        assertThat(read.getBasicConstraints()).isNegative();
        assertThat(read.getNotAfter()).isEqualTo(Date.from(NOW.plus(Duration.ofDays(90))));
        assertThat(read.getNotBefore()).isBefore(Date.from(NOW));
        assertThat(KeyType.wordOf(read.getPublicKey())).isEqualTo(type.word());
        walk(read, root);
        walk(client.certificate(), root);
        assertThat(CaCertificate.fits(Pem.key(server.keyText()), read)).isTrue();
    }

    @Test
    void a_peer_is_both_and_nothing_outlives_its_authority() throws Exception {
        CaCertificate root = ISSUING.authority("shop", KeyType.EC, Duration.ofDays(10));
        IssuedCertificate peer = ISSUING.server(root, "alpha", SubjectAltNames.of(List.of("alpha")), KeyType.EC, YEAR, true);

        assertThat(peer.certificate().getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(peer.certificate().getNotAfter())
                .isEqualTo(root.certificate().getNotAfter());
    }

    @Test
    void two_authorities_of_one_topology_bear_two_names_and_serial_numbers_are_positive_and_long() {
        CaCertificate one = ISSUING.authority("shop", KeyType.EC, YEAR);
        CaCertificate other = ISSUING.authority("shop", KeyType.EC, YEAR);

        assertThat(one.certificate().getSubjectX500Principal())
                .isNotEqualTo(other.certificate().getSubjectX500Principal());
        assertThat(one.certificate().getSerialNumber().bitLength()).isEqualTo(127);
        assertThat(one.certificate().getSerialNumber().signum()).isOne();
    }

    @Test
    void a_client_keeps_its_key_where_it_gets_another_certificate() {
        CaCertificate root = ISSUING.authority("shop", KeyType.EC, YEAR);
        IssuedCertificate first = ISSUING.client(root, "alice", KeyType.EC, YEAR);
        IssuedCertificate second = ISSUING.client(root, "alice", first.certificate().getPublicKey(), YEAR);

        assertThat(second.key()).isEmpty();
        assertThat(CaCertificate.fits(first.key().orElseThrow(), second.certificate())).isTrue();
    }

    @Test
    void no_provider_is_registered_for_it() {
        ISSUING.authority("shop", KeyType.EC, YEAR);

        assertThat(Arrays.stream(Security.getProviders()).map(each -> each.getName()))
                .doesNotContain("BC");
    }

    @Test
    void keys_of_older_forms_are_read_and_nothing_of_a_broken_one_is_told() throws Exception {
        String sec1 = """
                -----BEGIN EC PRIVATE KEY-----
                MHcCAQEEIAp1sX4/dq3SdxvKXoOQhwQUAlTPyq3dQ0fGxFr1gJHXoAoGCCqGSM49
                AwEHoUQDQgAEqnNq0Cr3yqN1h2o0b1Hv2CUd7tyRHW0gNQkD2qW1VY9hSmUg0W0h
                canary
                -----END EC PRIVATE KEY-----
                """;

        assertThatThrownBy(() -> Pem.key(sec1))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("canary")
                .hasNoCause();
        assertThatThrownBy(() -> Pem.key("")).hasMessageContaining("no private key");
        CaCertificate root = ISSUING.authority("shop", KeyType.EC, YEAR);
        assertThat(Pem.key("words before\n" + Pem.of(root.key().orElseThrow())))
                .isEqualTo(root.key().orElseThrow());
        assertThat(root.toString()).isEqualTo(root.certificate().getSubjectX500Principal() + " with its key");
        assertThat(new IssuedCertificate(root.certificate(), Optional.of(root.key().orElseThrow())).toString())
                .doesNotContain("PRIVATE");
    }

    private static void walk(X509Certificate certificate, CaCertificate root) throws Exception {
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root.certificate(), null)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(NOW));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)), parameters);
    }
}
