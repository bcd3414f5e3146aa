package io.skep.cli.view.brief;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.stack.adapt.AdaptDefaults;
import io.skep.swarm.stack.compose.StackNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Shows a stack's new resources as the user knows them from the Compose file. It drops the labels that every stack
 * gets, and uses Compose's short syntax, such as {@code "8080:80"} for a port and {@code "data:/var/lib/db"} for a
 * mount.
 */
final class StackValues {
    private static final String LABELS = "labels";
    private static final String NETWORK = "network";
    private static final String SOURCE = "source";
    private static final String TARGET = "target";

    private StackValues() {}

    /** Returns whether this is a stack's default network. */
    static boolean isDefaultNetwork(Address address, Entries values) {
        return address.is(Kinds.NETWORK)
                && stackOf(values)
                        .filter(stack -> (stack + "_default").equals(address.dashedName()))
                        .isPresent();
    }

    static Entries withoutLabels(Entries values) {
        return withoutStackLabels(values, LABELS);
    }

    /** Returns the values of a service, which stay as they are unless it belongs to a stack. */
    static Entries ofService(Address address, Entries service) {
        Optional<String> stack = stackOf(service);
        if (stack.isEmpty()) {
            return service;
        }
        String ownName = address.dashedName().replaceFirst("^" + Pattern.quote(stack.get() + "_"), "");
        Value networks =
                OpaqueValues.mapElements(service.get(NETWORK), network -> shortNetwork(network, stack.get(), ownName));
        boolean isOnlyOnDefault = networks.equals(Values.texts(List.of(stack.get() + "_default")));
        return withoutStackLabels(withoutLabels(AdaptDefaults.hiddenIn(service, ownName)), "container_labels")
                // These settings only govern later releases, whose plans say what they mean.
                .with("update", Value.NOTHING)
                .with("rollback", Value.NOTHING)
                .with(NETWORK, isOnlyOnDefault ? Value.NOTHING : networks)
                .with("mount", OpaqueValues.mapElements(service.get("mount"), StackValues::shortMount))
                .with("port", OpaqueValues.mapElements(service.get("port"), StackValues::shortPort));
    }

    private static Optional<String> stackOf(Entries values) {
        return values.get(LABELS) instanceof Entries labels
                        && labels.get(OwnerLabels.STACK) instanceof Value.Text(String stack)
                ? Optional.of(stack)
                : Optional.empty();
    }

    private static Entries withoutStackLabels(Entries values, String attribute) {
        if (!(values.get(attribute) instanceof Entries labels)) {
            return values;
        }
        Entries own = labels.with(OwnerLabels.STACK, Value.NOTHING).with(StackNames.IMAGE_LABEL, Value.NOTHING);
        return values.with(attribute, own.entries().isEmpty() ? Value.NOTHING : own);
    }

    /** Every service of a stack has its name as an alias, and {@code adapt} adds the name of its container. */
    private static Value shortNetwork(Value value, String stack, String ownName) {
        List<Value> usual = List.of(Values.text(ownName), Values.text(AdaptDefaults.containerName(stack, ownName)));
        return value instanceof Entries network
                        && hasOnly(network, Set.of(SOURCE, "aliases"))
                        && isPlain(network)
                        && Values.itemsOf(network, "aliases").contains(Values.text(ownName))
                        && usual.containsAll(Values.itemsOf(network, "aliases"))
                ? network.get(SOURCE)
                : value;
    }

    private static Value shortMount(Value value) {
        if (!(value instanceof Entries given)) {
            return value;
        }
        Entries mount = given;
        if (given.get("volume") instanceof Entries options) {
            Entries own = withoutDefaultDriver(withoutLabels(options));
            mount = given.with("volume", own.entries().isEmpty() ? Value.NOTHING : own);
        }
        boolean isNoCopy = mount.get("volume").equals(Entries.NONE.with("no_copy", Values.bool(true)));
        if (hasOnly(isNoCopy ? mount.with("volume", Value.NOTHING) : mount, Set.of("type", SOURCE, TARGET, "read_only"))
                && isPlain(mount)
                && mount.get(SOURCE) instanceof Value.Text(String source)
                && mount.get(TARGET) instanceof Value.Text(String target)
                && Values.textOf(mount, "type").orElse("volume").equals(source.startsWith("/") ? "bind" : "volume")) {
            StringJoiner options = new StringJoiner(",", ":", "").setEmptyValue("");
            if (mount.get("read_only").equals(Values.bool(true))) {
                options.add("ro");
            }
            if (isNoCopy) {
                options.add("nocopy");
            }
            return Values.text(source + ":" + target + options);
        }
        return mount;
    }

    /** Many Compose files spell out {@code driver: local}, which every volume has unless it names another. */
    private static Entries withoutDefaultDriver(Entries options) {
        return options.get("driver").equals(Values.text("local")) ? options.with("driver", Value.NOTHING) : options;
    }

    private static Value shortPort(Value value) {
        if (value instanceof Entries port
                && hasOnly(port, Set.of("published", TARGET, "protocol"))
                && isPlain(port)
                && port.get("published") instanceof Value.Numeric published
                && port.get(TARGET) instanceof Value.Numeric target) {
            String protocol =
                    Values.textOf(port, "protocol").map(name -> "/" + name).orElse("");
            return Values.text(published.plain() + ":" + target.plain() + protocol);
        }
        return value;
    }

    private static boolean hasOnly(Entries values, Set<String> names) {
        return names.containsAll(values.entries().keySet());
    }

    private static boolean isPlain(Entries values) {
        return !OpaqueValues.containsSecret(values) && !OpaqueValues.containsUnknown(values);
    }
}
