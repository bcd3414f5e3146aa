package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a name from the command line is resolved to a host. */
class HostLookupTest {

    private static final Address A_ONE = Address.parse("host.a[\"one\"]");
    private static final Address B_ONE = Address.parse("host.b[\"one\"]");
    private static final Address C = Address.parse("host.c");

    @Test
    void finds_a_host_by_its_address_or_by_a_unique_label() {
        List<Address> hosts = List.of(A_ONE, B_ONE, C);

        assertThat(HostLookup.find(hosts, "host.b[\"one\"]")).hasValue(B_ONE);
        assertThat(HostLookup.find(hosts, "b[\"one\"]")).hasValue(B_ONE);
        assertThat(HostLookup.find(hosts, "c")).hasValue(C);
        assertThat(HostLookup.find(List.of(A_ONE, C), "one")).hasValue(A_ONE);
        assertThat(HostLookup.find(hosts, "x")).isEmpty();
    }

    @Test
    void rejects_an_ambiguous_label_and_suggests_an_address() {
        assertThatThrownBy(() -> HostLookup.find(List.of(A_ONE, B_ONE), "one"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Use the full address, such as 'host.a[\"one\"]'");
    }
}
