package io.skep.provision.ssh.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.KnownHostsFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownHostsFileTest {

    private static final String KEY =
            " ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPZ4z7uJIsE5oQzNh0FEVnKaVGsdn5Oy0gBq8sN2XW9g me\n";

    @ParameterizedTest
    @CsvSource({
        "alpha, alpha, 22, true",
        "'alpha,10.0.0.1', 10.0.0.1, 22, true",
        "alpha, beta, 22, false",
        "alpha, alpha, 2222, false",
        "[alpha]:2222, alpha, 2222, true",
        "*.example.org, web.example.org, 22, true",
        "'*.example.org,!web.example.org', web.example.org, 22, false",
        "host?, host1, 22, true",
        "a.c, abc, 22, false",
        "ALPHA, alpha, 22, true"
    })
    void matches_hosts_by_name_address_port_and_pattern(String names, String address, int port, boolean found) {
        assertThat(KnownHostsFile.read(names + KEY).linesFor(address, port)).hasSize(found ? 1 : 0);
    }

    @Test
    void keeps_line_numbers_and_skips_malformed_lines() {
        KnownHostsFile file = KnownHostsFile.read("# comment\n\nalpha" + KEY
                + "alpha ssh-rsa not~base64\n@cert-authority alpha" + KEY + "@revoked alpha" + KEY + "alpha\n");

        assertThat(file.linesFor("alpha", 22))
                .extracting(KnownHostsFile.Line::number)
                .containsExactly(3, 5, 6);
        assertThat(file.linesFor("alpha", 22))
                .extracting(KnownHostsFile.Line::parseMarker)
                .containsExactly(
                        KnownHostsFile.Marker.HOST, KnownHostsFile.Marker.AUTHORITY, KnownHostsFile.Marker.REVOKED);
    }

    @Test
    void fingerprints_compare_with_or_without_prefix_and_padding() {
        assertThat(Fingerprint.matches("SHA256:abc", "abc=")).isTrue();
        assertThat(Fingerprint.matches("SHA256:abc", "SHA256:abC")).isFalse();
        assertThat(Fingerprint.of(new byte[0])).isEqualTo("SHA256:47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU");
    }
}
