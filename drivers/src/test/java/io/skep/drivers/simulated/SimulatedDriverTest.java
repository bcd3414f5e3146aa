package io.skep.drivers.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.simulated.Fate;
import io.skep.plans.simulated.SimulationStore;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SimulatedDriverTest extends PoweredContract {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final TreeMap<String, String> stored = new TreeMap<>();
    private int remaining = Integer.MAX_VALUE;

    private final SimulationStore store = new SimulationStore() {
        @Override
        public void put(String key, Supplier<String> text) {
            stored.put(key, text.get());
        }

        @Override
        public void remove(String key) {
            stored.remove(key);
        }
    };

    private final Fate faultInjector = new Fate() {
        @Override
        public void before(String place, String operation) {}

        @Override
        public void after(String place, String operation) {
            if (--remaining == 0) {
                throw new Killed(operation);
            }
        }
    };

    private Driver after(int mutations) {
        remaining = mutations;
        SimulatedMachines machines = new SimulatedMachines(stored, store, () -> NOON, faultInjector, _ -> {});
        SimulatedMachines.open(sites().dataDirectory(), () -> machines);
        SimulatedMachines.open(sites().ofLineage("lineage-2").dataDirectory(), () -> machines);
        return new SimulatedDriver(Drivers::named);
    }

    @Override
    protected Driver driver() {
        return after(Integer.MAX_VALUE);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return after(mutations);
    }

    @Override
    protected int objects() {
        return stored.size();
    }

    @Override
    protected Object foreign(HostTag tag) throws RemoteException, InterruptedException {
        Ownership otherOwner = new Ownership(tag.owner().topology(), "someone-else");
        HostTag other = new HostTag(otherOwner, Address.of("host", "other"), tag.name());
        new SimulatedMachines(stored, store, () -> NOON, Fate.NONE, _ -> {})
                .create(other, "debian-12", "", Duration.ZERO, "");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return List.copyOf(stored.values());
    }

    @Test
    void never_reuses_a_machine_number() throws Exception {
        driver().create(sites().site(settings()), sites().tag("a"));
        driver().create(sites().site(settings()), sites().tag("b"));
        driver().destroy(sites().site(settings()), sites().tag("a"));
        driver().create(sites().site(settings()), sites().tag("c"));

        assertThat(stored.values()).extracting(text -> text.split("\t", 2)[0]).containsExactlyInAnyOrder("2", "3");
    }

    @Test
    void reports_an_unknown_image_and_an_unknown_fault() {
        Entries settings = Entries.NONE
                .with("image", Values.text("plan9"))
                .with("faults", Entries.NONE.with("fial", Values.number(1)));

        assertThat(new SimulatedDriver(Drivers::named).problems(settings))
                .containsExactly(
                        "Unknown image \"plan9\". Valid images: debian-12, debian-13, ubuntu-24.04.",
                        "Unknown fault \"fial\". Valid faults: conflict, cut, disk, fail, gone, late, leader, lose, reboot, seed, skew.");
    }
}
