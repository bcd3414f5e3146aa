package io.skep.plans.hcl.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublicAddressesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"192.0.2.1", "203.0.113.0/24", "2001:db8::1", "172.32.0.1", "100.128.0.1", "10.0.0.0/7", "::/0"})
    void an_address_outside_the_private_ranges_is_public(String text) {
        assertThat(PublicAddresses.isPublic(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.1.2.3",
                "172.31.0.0/16",
                "192.168.1.1",
                "100.127.0.1",
                "127.0.0.2",
                "169.254.1.1",
                "::1",
                "fe80::1",
                "fd00:7::1",
                "::ffff:10.0.0.1",
                "0.0.0.0",
                "eth0",
                "example.com"
            })
    void a_private_address_or_a_name_is_not(String text) {
        assertThat(PublicAddresses.isPublic(text)).isFalse();
    }
}
