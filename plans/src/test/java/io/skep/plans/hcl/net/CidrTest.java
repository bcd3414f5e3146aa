package io.skep.plans.hcl.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CidrTest {

    private static Cidr block(String text) {
        return Cidr.parse(text).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "10.1.2.3/8, 10.0.0.0/8, 10.0.0.0/8",
        "255.255.255.255/32, 255.255.255.255/32, 255.255.255.255/32",
        "::/0, 0:0:0:0:0:0:0:0/0, ::/0",
        "FD00:7::1/64, fd00:7:0:0:0:0:0:0/64, fd00:7::/64",
        "1:0:0:2:0:0:0:3/128, 1:0:0:2:0:0:0:3/128, 1:0:0:2::3/128"
    })
    void clears_host_bits_and_prints_both_forms(String text, String full, String compressed) {
        assertThat(block(text)).hasToString(full);
        assertThat(block(text).toCompressedString()).isEqualTo(compressed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost/8", "10.7/16", "10.0.0.256/8", "10.0.0.0/33", "10.0.0.0/", "::/129", ":/8"})
    void rejects_invalid_text(String text) {
        assertThat(Cidr.parseBlockOrAddress(text)).isEmpty();
    }

    @Test
    void each_parser_accepts_only_its_own_form() {
        assertThat(Cidr.parse("10.0.0.1")).isEmpty();
        assertThat(Cidr.parseAddress("10.0.0.1/32")).isEmpty();
        assertThat(Cidr.parseAddress("::1")).contains(block("::1/128"));
        assertThat(Cidr.parseIpv4("::ffff:10.0.0.1")).isEmpty();
        assertThat(Cidr.parseIpv4("10.0.0.1")).contains(block("10.0.0.1/32"));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.255.255.0/24, true, true",
        "10.0.0.0/24, 10.0.0.0/8, false, true",
        "10.0.0.0/24, 10.0.1.0/24, false, false",
        "::/0, 10.0.0.0/8, false, false"
    })
    void compares_ranges(String first, String second, boolean contains, boolean overlaps) {
        assertThat(block(first).contains(block(second))).isEqualTo(contains);
        assertThat(block(first).overlaps(block(second))).isEqualTo(overlaps);
    }

    @Test
    void sorts_a_block_before_the_blocks_inside_it() {
        assertThat(Stream.of("::/0", "10.0.1.0/24", "10.0.0.0/24", "10.0.0.0/8")
                        .map(CidrTest::block)
                        .sorted())
                .map(Cidr::toCompressedString)
                .containsExactly("10.0.0.0/8", "10.0.0.0/24", "10.0.1.0/24", "::/0");
    }
}
