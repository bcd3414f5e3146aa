package io.skep.drivers.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.registry.Drivers;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import org.junit.jupiter.api.Test;

class SimulatedIdsTest {
    private final SimulatedIds ids = new SimulatedIds(Drivers::named);

    @Test
    void a_host_that_stands_in_for_a_cloud_has_ids_in_the_formats_of_its_profile() {
        Entries settings = SimulatedIds.standingInFor(Drivers.named("digitalocean"));

        assertThat(ids.of(CloudId.INSTANCE_ID, settings, 7)).isEqualTo("7");
        assertThat(ids.of(CloudId.FIREWALL_ID, settings, 7)).isEqualTo("00000000-0000-4000-8000-000000000007");
        assertThat(ids.of(CloudId.PORT_ID, settings, 7)).isEqualTo("simulated-port-7");
    }

    @Test
    void a_host_of_a_driver_without_a_profile_has_plain_ids() {
        Entries settings = SimulatedIds.standingInFor(Drivers.named("generic"));

        assertThat(ids.of(CloudId.INSTANCE_ID, settings, 7)).isEqualTo("simulated-instance-7");
    }
}
