package io.skep.drivers.support;

import io.skep.drivers.Driver;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/** Makes up a simulated host's cloud IDs. A host that stands in for a cloud's host has IDs of that cloud's form. */
public final class SimulatedIds {

    /** The IDs that all hosts have in common. */
    public static final Set<CloudId> SHARED = Set.of(CloudId.ZONE, CloudId.NETWORK_ID, CloudId.SUBNET_ID);

    /** The setting that names the driver. No topology can set it. */
    private static final String STANDS_IN_FOR = "stands_in_for";

    private final Function<String, Driver> drivers;

    /** Creates an instance that looks up a driver by its name with {@code drivers}. */
    public SimulatedIds(Function<String, Driver> drivers) {
        this.drivers = drivers;
    }

    /** Returns the settings of a simulated host that stands in for one of another driver. */
    public static Entries standingInFor(Driver driver) {
        return CloudProfile.of(driver).isPresent()
                ? Entries.NONE.with(STANDS_IN_FOR, Values.text(driver.name()))
                : Entries.NONE;
    }

    /** Returns an ID of the machine with this number. */
    public String of(CloudId id, Entries settings, int machine) {
        boolean shared = SHARED.contains(id);
        String plain = "simulated-" + id.output().replace("_id", "").replace('_', '-') + (shared ? "" : "-%d");
        String form = Values.textOf(settings, STANDS_IN_FOR)
                .map(drivers)
                .flatMap(CloudProfile::of)
                .map(cloud -> cloud.idFormats().getOrDefault(id, plain))
                .orElse(plain);
        return String.format(Locale.ROOT, form, shared ? 1 : machine);
    }
}
