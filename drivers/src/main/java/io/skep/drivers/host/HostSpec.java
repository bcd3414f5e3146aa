package io.skep.drivers.host;

import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.TreeMap;

/**
 * The spec of a host resource. The driver's settings are kept in two maps, because a change of those in {@code settings}
 * is about another machine and one of those in {@code access} only about how it is reached.
 *
 * @param driver name of the driver
 * @param name of the host
 * @param settings of the driver, both maps together
 */
record HostSpec(String driver, String name, Entries settings) {

    static final Schema SCHEMA = Schema.of(
            Attribute.required("driver", new Type.Text(), "The driver that creates, finds and destroys the host.")
                    .replacing(),
            Attribute.required("name", new Type.Text(), "The host's name.").replacing(),
            Attribute.optional("settings", anything(), "The driver settings that define the machine.")
                    .replacing(),
            Attribute.optional("access", anything(), "The driver settings that define how to connect to it."),
            Attribute.defaulted(
                    "ready",
                    new Type.Bool(),
                    Values.bool(true),
                    "Whether the host is running, fully created and in the state."));

    private static Type anything() {
        return new Type.MapOf(new Type.Anything(), false);
    }

    /** Reads what {@link #toEntries} wrote. */
    static HostSpec of(Address address, Entries spec) {
        return new HostSpec(
                Values.textOf(spec, "driver")
                        .orElseThrow(() -> new IllegalArgumentException(address + " has no driver")),
                Values.textOf(spec, "name").orElse(address.name()),
                Values.entriesOf(spec, "settings").overlaidWith(Values.entriesOf(spec, "access")));
    }

    /**
     * The settings to look with: the machine that is recorded, reached as is wanted now, so that a mended key or port
     * counts at once. Access that waits for another resource is not known yet, and then the recorded one counts.
     */
    static Entries forLooking(RefreshTarget target) {
        Entries recorded = target.spec();
        Entries access = target.wanted()
                .filter(wanted -> wanted.get("driver").equals(recorded.get("driver")))
                .map(wanted -> Values.entriesOf(wanted, "access"))
                .filter(wanted -> OpaqueValues.origins(wanted.entries().values()).isEmpty())
                .orElseGet(() -> Values.entriesOf(recorded, "access"));
        return Values.entriesOf(recorded, "settings").overlaidWith(access);
    }

    /** The spec as the planner compares it; settings that are not written are left out: they are not looked after. */
    Entries toEntries(boolean ready) {
        Schema schema = Drivers.named(driver).settings();
        TreeMap<String, Value> machine = new TreeMap<>();
        TreeMap<String, Value> access = new TreeMap<>();
        settings.entries().forEach((key, value) -> {
            boolean replaces = schema.attribute(key)
                    .map(Attribute::replaces)
                    .orElse(schema.block(key).isEmpty());
            if (!(value instanceof Value.Nothing)) {
                (replaces ? machine : access).put(key, value);
            }
        });
        TreeMap<String, Value> spec = new TreeMap<>();
        spec.put("driver", Values.text(driver));
        spec.put("name", Values.text(name));
        spec.put("settings", new Entries(machine));
        spec.put("access", new Entries(access));
        spec.put("ready", Values.bool(ready));
        return new Entries(spec);
    }
}
