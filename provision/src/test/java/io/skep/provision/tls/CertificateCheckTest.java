package io.skep.provision.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

class CertificateCheckTest {

    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final CertificateIssuer ISSUER = new CertificateIssuer(new SecureRandom(), NOW);
    private static final CaCertificate ROOT = ISSUER.createCa("shop", KeyType.EC, Duration.ofDays(3650));
    private static final SortedSet<String> NAMES = SubjectAltNames.normalize(List.of("alpha", "10.0.0.5"));

    private final String oneYearCertificate = issueServer(Duration.ofDays(365));

    @Test
    void a_matching_certificate_is_valid_even_with_extra_names() {
        assertThat(status(oneYearCertificate, NOW)).isEqualTo("valid");
        assertThat(new CertificateCheck(
                                List.of(ROOT.certificate()), "ec", SubjectAltNames.normalize(List.of("alpha")), false)
                        .status(oneYearCertificate, NOW))
                .isEqualTo("valid");
    }

    @Test
    void renewal_is_due_thirty_days_before_expiry_to_the_second() {
        Instant expiry = NOW.plus(Duration.ofDays(365));

        assertThat(status(oneYearCertificate, expiry.minus(Duration.ofDays(30)).minusSeconds(1)))
                .isEqualTo("valid");
        assertThat(status(oneYearCertificate, expiry.minus(Duration.ofDays(30))))
                .isEqualTo("ends on 2027-12-01");
        assertThat(status(oneYearCertificate, expiry.minusSeconds(1))).isEqualTo("ends on 2027-12-01");
        assertThat(status(oneYearCertificate, expiry)).isEqualTo("expired on 2027-12-01");
        assertThat(status(oneYearCertificate, NOW.minus(Duration.ofDays(1)))).isEqualTo("not valid before 2026-12-01");
    }

    @Test
    void a_short_lived_certificate_is_renewed_in_its_last_third() {
        String shortLived = issueServer(Duration.ofHours(3));

        assertThat(status(shortLived, NOW.plus(Duration.ofMinutes(110)))).isEqualTo("valid");
        assertThat(status(shortLived, NOW.plus(Duration.ofMinutes(125)))).isEqualTo("ends on 2026-12-01");
    }

    @Test
    void the_status_names_the_problem() {
        CaCertificate other = ISSUER.createCa("shop", KeyType.EC, Duration.ofDays(3650));
        X509Certificate root = ROOT.certificate();

        assertThat(status("", NOW)).isEqualTo("missing");
        assertThat(status("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n", NOW))
                .isEqualTo("unreadable");
        assertThat(new CertificateCheck(List.of(other.certificate()), "ec", NAMES, false)
                        .status(oneYearCertificate, NOW))
                .isEqualTo("of another authority");
        assertThat(new CertificateCheck(
                                List.of(root),
                                "ec",
                                SubjectAltNames.normalize(List.of("alpha", "10.0.0.6", "Web")),
                                false)
                        .status(oneYearCertificate, NOW))
                .isEqualTo("without 10.0.0.6, web");
        assertThat(new CertificateCheck(List.of(root), "rsa", NAMES, false).status(oneYearCertificate, NOW))
                .isEqualTo("with a key that is not rsa");
        assertThat(new CertificateCheck(List.of(root), "ec", NAMES, true).status(oneYearCertificate, NOW))
                .isEqualTo("not for clients");
        assertThat(new CertificateCheck(List.of(other.certificate(), root), "ec", NAMES, false)
                        .status(oneYearCertificate, NOW))
                .isEqualTo("valid");
    }

    @Test
    void normalizes_and_validates_subject_alternative_names() {
        assertThat(SubjectAltNames.normalize(List.of("B.example", "b.EXAMPLE", "::1", "0:0:0:0:0:0:0:1", "")))
                .containsExactly("0:0:0:0:0:0:0:1", "b.example");
        assertThat(SubjectAltNames.isValid("*.example.org")).isTrue();
        assertThat(SubjectAltNames.isValid("10.0.0.1")).isTrue();
        assertThat(SubjectAltNames.isValid("two words")).isFalse();
        assertThat(SubjectAltNames.isValid("https://x")).isFalse();
    }

    private static String issueServer(Duration validity) {
        return Pem.encode(ISSUER.issueServer(ROOT, "alpha", NAMES, KeyType.EC, validity, false)
                .certificate());
    }

    private static String status(String pem, Instant now) {
        return new CertificateCheck(List.of(ROOT.certificate()), "ec", NAMES, false).status(pem, now);
    }
}
