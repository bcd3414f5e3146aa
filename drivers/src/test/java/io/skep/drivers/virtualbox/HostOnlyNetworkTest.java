package io.skep.drivers.virtualbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.net.Cidr;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the choice of a subnet for the host-only network. */
class HostOnlyNetworkTest {
    @Test
    void skips_subnets_that_this_machine_already_uses() {
        assertThat(HostOnlyNetwork.firstFreeAddress(
                        List.of(Cidr.parse("10.0.0.7/8").orElseThrow())))
                .isEqualTo("192.168.57.1");
        assertThat(HostOnlyNetwork.firstFreeAddress(List.of(
                        Cidr.parse("192.168.57.200/32").orElseThrow(),
                        Cidr.parse("192.168.59.3/23").orElseThrow())))
                .isEqualTo("192.168.60.1");
    }

    @Test
    void suggests_adapter_and_subnet_if_all_subnets_are_in_use() {
        assertThatThrownBy(() -> HostOnlyNetwork.firstFreeAddress(
                        List.of(Cidr.parse("192.168.1.5/16").orElseThrow())))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("adapter and subnet");
    }
}
