package io.skep.plans.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.net.Cidr;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BridgeRangesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "default via 172.31.0.1 dev eth0;172.31.0.0/20 dev eth0 proto kernel scope link;nameserver 172.31.0.2",
                "192.168.1.0/24 dev eth0 scope link;SSH_CONNECTION=192.168.2.5 40000 192.168.1.2 22",
                "10.0.0.0/8 via 10.0.0.1 dev eth1",
                "0.0.0.0/1 via 10.8.0.1 dev tun0;128.0.0.0/1 via 10.8.0.1 dev tun0",
                "default dev wg0 table 51820 scope link",
                "blackhole 172.16.0.0/12",
                "3: docker0    inet 172.17.0.1/16 scope global docker0;172.17.0.0/16 dev docker0 scope link;"
                        + "nameserver 172.17.0.1;SSH_CONNECTION=172.17.0.2 40000 172.17.0.1 22"
            })
    void the_engine_chooses_for_itself_if_it_can_hide_nothing(String lines) {
        assertThat(ranges(lines).conflictWith(LocalPools.DOCKER_DEFAULT)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "172.17.0.0/16 via 10.0.0.1 dev eth0, 172.17.0.0/16, 172.18.0.0/16",
        "172.17.5.9 via 10.0.0.1 dev eth0, 172.17.5.9/32, 172.18.0.0/16",
        "172.17.0.0/24 dev tailscale0 table 52 scope link, 172.17.0.0/24, 172.18.0.0/16",
        "192.168.50.0/24 via 10.0.0.1 dev eth0, 192.168.50.0/24, 172.17.0.0/16",
        "nameserver 172.17.0.2, 172.17.0.2/32, 172.18.0.0/16",
        "SSH_CONNECTION=172.17.3.4 40000 10.0.0.2 22, 172.17.3.4/32, 172.18.0.0/16",
        "172.16.0.0/12 via 10.0.0.1 dev eth0, 172.16.0.0/12, 192.168.0.0/20",
        "172.16.0.0/12 dev wg0 scope link;192.168.0.0/16 dev wg0 scope link, 172.16.0.0/12, 198.19.0.0/21",
        "128.0.0.0/1 dev wg0 scope link, 128.0.0.0/1, 172.17.0.0/16"
    })
    void a_range_that_the_engine_cannot_cope_with_is_left_out(String lines, String conflict, String firstFree) {
        BridgeRanges ranges = ranges(lines);

        assertThat(ranges.conflictWith(LocalPools.DOCKER_DEFAULT)).isEqualTo(Cidr.parse(conflict));
        assertThat(ranges.freePools().subnets().findFirst()).isEqualTo(Cidr.parse(firstFree));
        assertThat(ranges.freePools().subnets())
                .allMatch(subnet -> ranges.hiddenBy(subnet).isEmpty());
    }

    @Test
    void another_host_counts_although_only_the_default_route_leads_to_it() {
        Cidr peer = Cidr.parse("172.18.0.7/32").orElseThrow();

        BridgeRanges ranges = BridgeRanges.of(HostLinks.parse("default via 10.0.0.1 dev eth0"), List.of(peer));

        assertThat(ranges.conflictWith(LocalPools.DOCKER_DEFAULT)).contains(peer);
    }

    private static BridgeRanges ranges(String lines) {
        return BridgeRanges.of(HostLinks.parse(lines.replace(';', '\n')), List.of());
    }
}
