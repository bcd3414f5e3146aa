package io.skep.plans.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.net.Cidr;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLinksTest {

    @ParameterizedTest
    @CsvSource({
        "192.168.1.0/24 dev eth0, 10.0.0.0/8",
        "0.0.0.0/1 via 192.0.2.1 dev tun0, 10.0.0.0/8",
        "nameserver 10.0.0.2, 10.128.0.0/9",
        "2: ens4    inet 10.132.0.7/32 scope global ens4, 10.0.0.0/9",
        "10.0.0.0/16 dev wg0 table 52, 10.128.0.0/9",
        "10.0.0.0/8 via 10.0.0.1 dev enp7s0, 172.16.0.0/16"
    })
    void the_pool_is_the_largest_block_that_the_host_does_not_use(String line, String pool) {
        assertThat(FreeAddressPool.avoiding(HostLinks.parse(line).usedRanges(), 24))
                .isEqualTo(Cidr.parse(pool));
    }

    @Test
    void a_route_can_lower_the_mtu_and_an_address_behind_nat_has_that_of_the_default_route() {
        HostLinks host = HostLinks.parse("""
                2: eth0@if9: <BROADCAST,UP> mtu 9001 qdisc noqueue
                3: wg0: <POINTOPOINT,UP> mtu 1420 qdisc noqueue
                3: wg0    inet 10.8.0.2/24 scope global wg0
                default via 192.0.2.1 dev eth0 mtu 1460
                10.8.0.0/24 dev wg0 scope link
                """);

        assertThat(host.mtuAt("10.8.0.2")).isEqualTo(1420);
        assertThat(host.mtuTowards("10.8.0.9")).isEqualTo(1420);
        assertThat(host.mtuAt("203.0.113.5")).isEqualTo(1460);
    }
}
