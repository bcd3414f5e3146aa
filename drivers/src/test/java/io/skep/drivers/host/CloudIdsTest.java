package io.skep.drivers.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A plan knows a new machine's cloud IDs only as far as the settings guarantee them. */
class CloudIdsTest {
    private static final Address HOST = Address.of("host", "a");
    private static final Entries SETTINGS = Values.textEntries(Map.of("location", "fsn1", "network", "inner"));
    private static final Entries OUTPUTS =
            Values.textEntries(Map.of("instance_id", "5", "zone", "fsn1", "network_id", "7", "firewall_id", "9"));

    @Test
    void a_successor_keeps_what_unchanged_settings_determine() {
        assertThat(replacedWith(SETTINGS.with("server_type", Values.text("cx33"))))
                .isEqualTo(Values.textEntries(Map.of("zone", "fsn1", "network_id", "7")));
    }

    @Test
    void a_changed_setting_gives_another_id_or_an_unknown_one() {
        assertThat(replacedWith(Values.textEntries(Map.of("location", "hel1", "network", "outer"))))
                .isEqualTo(Values.textEntries(Map.of("zone", "hel1")));
    }

    @Test
    void nothing_follows_from_unknown_settings() {
        assertThat(replacedWith(SETTINGS.with("location", OpaqueValues.UNKNOWN).with("network", OpaqueValues.UNKNOWN)))
                .isEqualTo(Entries.NONE);
    }

    @Test
    void an_update_of_the_open_ports_may_change_the_firewall() {
        Entries spec = spec(SETTINGS);
        Difference ports = new Difference("access[\"open_ports\"]", Value.NOTHING, Values.texts(List.of("80")), false);

        assertThat(planned(new Change.Update(HOST, spec, spec, List.of(ports))).entries())
                .isEqualTo(Map.of("firewall_id", Value.NOTHING));
    }

    @Test
    void a_host_without_a_firewall_has_no_such_output() {
        Entries driver = Entries.NONE.with("hetzner", SETTINGS.with("public_address", Values.bool(false)));

        assertThat(CloudIds.missingFrom(Entries.NONE.with("driver", driver)))
                .containsExactly("subnet_id", "port_id", "security_group_id", "firewall_id");
    }

    private static Entries replacedWith(Entries settings) {
        return planned(
                new Change.Replace(HOST, spec(SETTINGS), spec(settings), List.of(), false, Change.Cause.DIFFERENCES));
    }

    private static Entries planned(Change change) {
        return CloudIds.planned(change, new Observed.Present(spec(SETTINGS), OUTPUTS), spec(SETTINGS), OUTPUTS);
    }

    private static Entries spec(Entries settings) {
        return new HostSpec("hetzner", "a", settings).toEntries(true);
    }
}
