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
    private static final CertificateIssuer ISSUING = new CertificateIssuer(new SecureRandom(), NOW);
    private static final CaCertificate ROOT = ISSUING.authority("shop", KeyType.EC, Duration.ofDays(3650));
    private static final SortedSet<String> NAMES = SubjectAltNames.of(List.of("alpha", "10.0.0.5"));

    private final String year = server(Duration.ofDays(365));

    @Test
    void a_certificate_that_fits_is_valid_with_names_to_spare() {
        assertThat(judged(year, NOW)).isEqualTo("valid");
        assertThat(new CertificateCheck(List.of(ROOT.certificate()), "ec", SubjectAltNames.of(List.of("alpha")), false)
                        .judged(year, NOW))
                .isEqualTo("valid");
    }

    @Test
    void it_is_to_be_renewed_thirty_days_before_it_ends_and_expires_to_the_second() {
        Instant end = NOW.plus(Duration.ofDays(365));

        assertThat(judged(year, end.minus(Duration.ofDays(30)).minusSeconds(1))).isEqualTo("valid");
        assertThat(judged(year, end.minus(Duration.ofDays(30)))).isEqualTo("ends on 2027-12-01");
        assertThat(judged(year, end.minusSeconds(1))).isEqualTo("ends on 2027-12-01");
        assertThat(judged(year, end)).isEqualTo("expired on 2027-12-01");
        assertThat(judged(year, NOW.minus(Duration.ofDays(1)))).isEqualTo("not valid before 2026-12-01");
    }

    @Test
    void a_short_one_is_renewed_in_its_last_third() {
        String hours = server(Duration.ofHours(3));

        assertThat(judged(hours, NOW.plus(Duration.ofMinutes(110)))).isEqualTo("valid");
        assertThat(judged(hours, NOW.plus(Duration.ofMinutes(125)))).isEqualTo("ends on 2026-12-01");
    }

    @Test
    void what_is_wrong_with_it_is_named() {
        CaCertificate other = ISSUING.authority("shop", KeyType.EC, Duration.ofDays(3650));
        X509Certificate root = ROOT.certificate();

        assertThat(judged("", NOW)).isEqualTo("missing");
        assertThat(judged("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n", NOW))
                .isEqualTo("unreadable");
        assertThat(new CertificateCheck(List.of(other.certificate()), "ec", NAMES, false).judged(year, NOW))
                .isEqualTo("of another authority");
        assertThat(new CertificateCheck(List.of(root), "ec", SubjectAltNames.of(List.of("alpha", "10.0.0.6", "Web")), false)
                        .judged(year, NOW))
                .isEqualTo("without 10.0.0.6, web");
        assertThat(new CertificateCheck(List.of(root), "rsa", NAMES, false).judged(year, NOW))
                .isEqualTo("with a key that is not rsa");
        assertThat(new CertificateCheck(List.of(root), "ec", NAMES, true).judged(year, NOW))
                .isEqualTo("not for clients");
        assertThat(new CertificateCheck(List.of(other.certificate(), root), "ec", NAMES, false).judged(year, NOW))
                .isEqualTo("valid");
    }

    @Test
    void names_are_host_names_and_addresses() {
        assertThat(SubjectAltNames.of(List.of("B.example", "b.EXAMPLE", "::1", "0:0:0:0:0:0:0:1", "")))
                .containsExactly("0:0:0:0:0:0:0:1", "b.example");
        assertThat(SubjectAltNames.fits("*.example.org")).isTrue();
        assertThat(SubjectAltNames.fits("10.0.0.1")).isTrue();
        assertThat(SubjectAltNames.fits("two words")).isFalse();
        assertThat(SubjectAltNames.fits("https://x")).isFalse();
    }

    private static String server(Duration valid) {
        return Pem.of(
                ISSUING.server(ROOT, "alpha", NAMES, KeyType.EC, valid, false).certificate());
    }

    private static String judged(String pem, Instant now) {
        return new CertificateCheck(List.of(ROOT.certificate()), "ec", NAMES, false).judged(pem, now);
    }
}
