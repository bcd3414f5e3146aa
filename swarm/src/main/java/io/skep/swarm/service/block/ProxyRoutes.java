package io.skep.swarm.service.block;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The configs in which a module's proxy finds its upstreams as {@code tasks.SERVICE.}. The module marks them with a label.
 * It cannot write {@code tasks.SERVICE.NETWORK.} itself, because only the whole topology tells which networks the two share.
 */
record ProxyRoutes(SortedMap<Address, Resource> resources, List<Address> configs) {

    static ProxyRoutes of(SortedMap<Address, Resource> resources, Address proxy) {
        return new ProxyRoutes(
                resources,
                resources.values().stream()
                        .filter(other -> other.address().is(Kinds.CONFIG)
                                && other.address().module().equals(proxy.module())
                                && Values.entriesOf(other.spec(), "labels")
                                        .get("skep.role")
                                        .equals(Values.text("routes")))
                        .map(Resource::address)
                        .toList());
    }

    /** Adds a network to each name of a service's tasks. Neither name may have a character that a pattern interprets. */
    void qualify(String service, String network) {
        String pattern = "(\\stasks\\." + service + ")\\.([:\\s])";
        for (Address address : configs) {
            Resource config = Objects.requireNonNull(resources.get(address));
            Value content = replace(config.spec().get("value"), pattern, "$1." + network + ".$2");
            resources.put(address, config.withSpec(config.spec().with("value", content)));
        }
    }

    /** An apply computes a sensitive or unknown text again from its source, so that must have the replacement too. */
    private static Value replace(Value text, String pattern, String replacement) {
        Value.Source source = new Value.Source(
                "replace(text, pattern, replacement)",
                Entries.NONE
                        .with("text", text)
                        .with("pattern", Values.text("/" + pattern + "/"))
                        .with("replacement", Values.text(replacement)));
        return switch (text) {
            case Value.Text(String known) -> Values.text(known.replaceAll(pattern, replacement));
            case Value.Secret secret -> new Value.Secret(replace(secret.inner(), pattern, replacement), source);
            case Value.Later later -> new Value.Later(source, later.origins());
            default -> text;
        };
    }
}
