package io.skep.cli.view.brief;

import io.skep.cli.view.diff.ValueLayout;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.NodeDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reduces the values of a new resource to those that the user wrote, by removing the defaults and the values that skep
 * adds. A value that this class does not recognize is kept.
 */
record WrittenValues(ResourceTypes types) {

    /** The attributes that skep adds and that no block can set, by kind. */
    private static final Map<String, Set<String>> DERIVED = Map.of(
            Kinds.HOST, Set.of("host_key_replaced"),
            Kinds.ENGINE, Set.of("running", "restarts_for"),
            Kinds.NODE, Set.of("joined", "other_labels"),
            Kinds.FIREWALL, Set.of("status", "member", "swarm_ports", "tls_port"),
            Kinds.WIREGUARD, Set.of("status", "data_path_port", "data_path_addr"),
            Kinds.VOLUME, Set.of("status"),
            Kinds.BACKUP, Set.of("status"));

    private static final String UNITS = "kmg";
    private static final int BITS_PER_UNIT = 10;

    /** The generic driver fills these in by itself, because an OpenSSH configuration may give others. */
    private static final Entries GENERIC_DEFAULTS =
            Entries.of(Map.of("port", Values.number(22), "user", Values.text("root")));

    Entries of(Address address, Entries all) {
        TreeMap<String, Value> declared = new TreeMap<>(all.entries());
        declared.keySet().removeAll(DERIVED.getOrDefault(address.kind(), Set.of()));
        Entries values =
                withoutDefaults(new Entries(declared), types.of(address).schema());
        return switch (address.kind()) {
            case Kinds.HOST -> ofHost(address, values);
            case Kinds.NODE -> withoutHostLabel(values).with("role", all.get("role"));
            case Kinds.SERVICE -> StackValues.ofService(address, withHost(withoutVolumeConstraints(values)));
            case Kinds.VOLUME, Kinds.BACKUP -> withHostLabel(values);
            default -> StackValues.withoutLabels(values);
        };
    }

    /** Returns the values of a nested block, without those that repeat the enclosing one. */
    Entries ofPart(Change.Create part) {
        Entries values = of(part.address(), part.after());
        return part.address().is(Kinds.BACKUP)
                ? values.with(Kinds.HOST, Value.NOTHING).with(Kinds.VOLUME, Value.NOTHING)
                : values;
    }

    private static Entries withoutDefaults(Entries values, Schema schema) {
        TreeMap<String, Value> written = new TreeMap<>();
        values.entries().forEach((name, value) -> {
            Optional<Nested> block = schema.block(name);
            Value byDefault =
                    schema.attribute(name).map(Attribute::defaultValue).orElse(Value.NOTHING);
            boolean isDefault =
                    value.equals(byDefault) || (ValueLayout.isEmpty(value) && ValueLayout.isEmpty(byDefault));
            if (block.isPresent() && value instanceof Entries fields) {
                // A block counts even if it is empty, as "tls {}" does.
                written.put(name, withoutDefaults(fields, block.get().schema()));
            } else if (block.isPresent() && !ValueLayout.isEmpty(value)) {
                written.put(name, eachWithoutDefaults(value, block.get().schema()));
            } else if (!isDefault) {
                written.put(name, isSize(schema, name) ? withUnit(value) : value);
            }
        });
        return new Entries(written);
    }

    private static Value eachWithoutDefaults(Value repeatedBlocks, Schema schema) {
        return OpaqueValues.mapElements(
                repeatedBlocks, item -> item instanceof Entries fields ? withoutDefaults(fields, schema) : item);
    }

    static boolean isSize(Schema schema, String name) {
        return schema.attribute(name)
                .filter(attribute -> attribute.type() instanceof Type.Size)
                .isPresent();
    }

    /** Returns a number of bytes with the largest unit that gives it exactly, such as {@code "512m"}. */
    static Value withUnit(Value size) {
        if (!(size instanceof Value.Numeric bytes) || bytes.number().signum() <= 0) {
            return size;
        }
        long amount = bytes.number().longValue();
        int steps = Math.min(UNITS.length(), Long.numberOfTrailingZeros(amount) / BITS_PER_UNIT);
        return steps == 0 ? size : Values.text((amount >> (steps * BITS_PER_UNIT)) + UNITS.substring(steps - 1, steps));
    }

    /**
     * Merges a host's {@code settings} and {@code access}, because the user writes both in the driver block. Drops a
     * name that repeats the address.
     */
    private static Entries ofHost(Address address, Entries values) {
        Value name = values.get("name");
        boolean repeatsAddress =
                name.equals(Values.text(address.label())) || name.equals(Values.text(address.dashedName()));
        Entries named = repeatsAddress ? values.with("name", Value.NOTHING) : values;
        if (!isMapOrUnset(values.get("settings")) || !isMapOrUnset(values.get("access"))) {
            return named;
        }
        Schema schema = Values.textOf(values, "driver")
                .flatMap(Drivers.schemas()::schema)
                .orElse(Schema.EMPTY);
        Entries settings = withoutDefaults(
                Values.entriesOf(values, "settings").overlaidWith(Values.entriesOf(values, "access")), schema);
        if (values.get("driver").equals(Values.text("generic"))) {
            TreeMap<String, Value> given = new TreeMap<>(settings.entries());
            GENERIC_DEFAULTS.entries().forEach(given::remove);
            settings = new Entries(given);
        }
        return named.with("access", Value.NOTHING)
                .with("settings", ValueLayout.isEmpty(settings) ? Value.NOTHING : settings);
    }

    private static boolean isMapOrUnset(Value value) {
        return value instanceof Entries || value instanceof Value.Nothing;
    }

    private static Entries withHostLabel(Entries values) {
        return values.get(Kinds.HOST) instanceof Value.Text(String host)
                ? values.with(
                        Kinds.HOST,
                        Values.text(Address.parseReference(Kinds.HOST, host).label()))
                : values;
    }

    /** Shows the constraint that a service's {@code host} stands for as that attribute. */
    private static Entries withHost(Entries service) {
        List<Value> constraints = new ArrayList<>(Values.itemsOf(service, "constraints"));
        if (constraints.isEmpty()
                || !(constraints.getLast() instanceof Value.Text(String last))
                || !last.startsWith(NodeDocument.HOST_CONSTRAINT)) {
            return service;
        }
        constraints.removeLast();
        return service.with(Kinds.HOST, Values.text(last.substring(NodeDocument.HOST_CONSTRAINT.length())))
                .with("constraints", constraints.isEmpty() ? Value.NOTHING : new Value.Items(constraints));
    }

    private static Entries withoutHostLabel(Entries node) {
        if (!(node.get("labels") instanceof Entries labels)) {
            return node;
        }
        TreeMap<String, Value> written = new TreeMap<>(labels.entries());
        written.keySet().removeIf(NodeDocument::isHostLabel);
        return node.with("labels", written.isEmpty() ? Value.NOTHING : new Entries(written));
    }

    /**
     * Removes the constraints that skep adds to keep a service on the host of its volume. The volume's own entry shows
     * that host.
     */
    private static Entries withoutVolumeConstraints(Entries service) {
        if (!(service.get("constraints") instanceof Value.Items
                || service.get("constraints") instanceof Value.Unique)) {
            return service;
        }
        List<Value> derived = Values.itemsOf(service, "mount").stream()
                .flatMap(mount ->
                        mount instanceof Entries fields ? Values.textOf(fields, "source").stream() : Stream.empty())
                .<Value>map(volume -> Values.text("node.labels.io.skep.volume." + volume + "==true"))
                .toList();
        Value written = new Value.Items(Values.itemsOf(service, "constraints").stream()
                .filter(item -> !derived.contains(item))
                .toList());
        return service.with("constraints", ValueLayout.isEmpty(written) ? Value.NOTHING : written);
    }
}
