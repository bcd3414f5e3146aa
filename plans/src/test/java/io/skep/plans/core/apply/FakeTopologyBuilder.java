package io.skep.plans.core.apply;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds a topology of fake resources: {@code new FakeTopologyBuilder().resource("net.a", "size",
 * "big").dependsOn("host.h")}.
 */
public final class FakeTopologyBuilder {
    private final SortedMap<Address, Resource> resources = new TreeMap<>();
    private final SortedMap<Address, Lifecycle> lifecycles = new TreeMap<>();
    private final SortedMap<String, Value> outputs = new TreeMap<>();
    private Resource last = new Resource(Address.of("none", "none"), Entries.NONE, new TreeSet<>(), "");

    public FakeTopologyBuilder resource(String address, String... pairs) {
        TreeMap<String, Value> spec = new TreeMap<>();
        for (int index = 0; index < pairs.length; index += 2) {
            spec.put(pairs[index], Values.text(pairs[index + 1]));
        }
        return put(new Resource(Address.parse(address), new Entries(spec), new TreeSet<>(), "main.hcl:1:1"));
    }

    public FakeTopologyBuilder with(String attribute, Value value) {
        Resource previous = last;
        return put(new Resource(
                previous.address(),
                previous.spec().with(attribute, value),
                previous.dependencies(),
                previous.location()));
    }

    public FakeTopologyBuilder dependsOn(String... dependencies) {
        Resource previous = last;
        TreeSet<Address> merged = new TreeSet<>(previous.dependencies());
        for (String dependency : dependencies) {
            merged.add(Address.parse(dependency));
        }
        return put(new Resource(previous.address(), previous.spec(), merged, previous.location()));
    }

    public FakeTopologyBuilder output(String name, Value value) {
        outputs.put(name, value);
        return this;
    }

    /** Sets {@code create_before_destroy} on the most recently added resource. */
    public FakeTopologyBuilder createBeforeDestroy() {
        lifecycles.put(
                last.address(),
                new Lifecycle(
                        Values.bool(false), false, List.of(), true, List.of(), List.of(), List.of(), "main.hcl:2:3"));
        return this;
    }

    public Topology topology() {
        Directives directives = new Directives(lifecycles, List.of(), List.of(), new TreeMap<>(), List.of(), List.of());
        return new Topology("test", resources, outputs, new TreeMap<>(), new TreeMap<>(), "digest", directives);
    }

    private FakeTopologyBuilder put(Resource resource) {
        last = resource;
        resources.put(resource.address(), resource);
        return this;
    }
}
