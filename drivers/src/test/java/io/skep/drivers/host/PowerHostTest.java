package io.skep.drivers.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.FakeWorld;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.fake.FakeDriver;
import io.skep.drivers.fake.FakeMachines;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PowerHostTest {

    private static final Address ALPHA = Address.of("host", "alpha");

    private final FakeMachines machines = new FakeMachines();
    private final FakeWorld world = new FakeWorld();

    @BeforeEach
    void use_the_fake_driver() {
        Drivers.use(new FakeDriver(machines));
    }

    private static PowerHost step(String driver, Power wanted) {
        return PowerHost.of(ALPHA, new HostSpec(driver, "alpha", Entries.NONE).toEntries(true), wanted);
    }

    @Test
    void a_host_is_turned_off_and_where_it_is_reached_is_learned_once_it_is_on() throws Exception {
        Entries made = new CreateHost(ALPHA, "fake", "alpha", Entries.NONE).run(world);

        assertThat(step("fake", Power.OFF).run(world)).isEqualTo(Entries.NONE);
        assertThat(machines.all().values())
                .extracting(FakeMachines.Machine::running)
                .containsExactly(false);
        assertThat(step("fake", Power.ON).run(world)).isEqualTo(made);
    }

    @Test
    void a_host_that_is_gone_is_not_made_anew() {
        assertThatThrownBy(() -> step("fake", Power.ON).run(world))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("skep apply");
        assertThat(machines.all()).isEmpty();
    }

    @Test
    void of_a_driver_that_cannot_do_it_one_is_told_what_to_do_instead() {
        assertThatThrownBy(() -> step("generic", Power.OFF))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Host alpha cannot be turned off and on from here: its driver, generic")
                .hasMessageContaining("skep drain alpha");
    }
}
