package io.skep.swarm.service.block;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.placement.DisposableData;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code service} block. It has four attributes that Swarm does not know: {@code host}, {@code on_hosts},
 * {@code upstreams} and {@code public_ports}. They refer to other blocks, so {@link #complete} handles them once the whole
 * topology is loaded. It turns them into constraints, networks and warnings, and removes them, so no plan or state has them.
 * {@code keep_image} likewise becomes the {@code kept_images} resources of the nodes.
 */
public final class ServiceBlock implements BlockType {
    static final String ON_HOSTS = "on_hosts";
    static final String UPSTREAMS = "upstreams";
    static final String PUBLIC_PORTS = "public_ports";

    private static final Schema SCHEMA = ServiceSchema.SCHEMA.withAttributes(List.of(
            DisposableData.ATTRIBUTE,
            Attribute.optional(
                            Kinds.HOST,
                            new Type.Reference(Kinds.HOST),
                            "The only host that runs the service's tasks: host.NAME.")
                    .neededToPlan(),
            Attribute.optional(
                            ServiceSchema.KEEP_IMAGE,
                            new Type.Bool(),
                            "Whether every node that could run the service keeps its image, so that a task can start without the registry. Default: false.")
                    .neededToPlan(),
            Attribute.optional(
                            ON_HOSTS,
                            new Type.ListOf(new Type.Reference(Kinds.HOST), false),
                            "The only hosts that run the service's tasks: [host.NAME, ...].")
                    .neededToPlan(),
            Attribute.optional(
                    UPSTREAMS,
                    new Type.MapOf(new Type.Anything(), false),
                    "The services that it connects to, by purpose. It joins a network of each that is given by"
                            + " reference, and the plan warns of a name that it cannot reach."),
            Attribute.optional(
                    PUBLIC_PORTS,
                    new Type.ListOf(new Type.Number(true), false),
                    "The published TCP ports that clients must reach. The plan warns if a firewall closes one.")));

    private final BlockType service = ServiceType.block();

    /** Returns the topology with the placement and the networks that these attributes imply, and reports what cannot work. */
    public static Topology complete(Topology topology, List<PortFilter> filters, Diagnostics diagnostics) {
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        Map<Address, Value> hosts = take(resources, Kinds.HOST);
        hosts.putAll(take(resources, ON_HOSTS));
        Map<Address, Value> upstreams = take(resources, UPSTREAMS);
        Map<Address, Value> publicPorts = take(resources, PUBLIC_PORTS);
        hosts.forEach(new HostPlacement(resources, diagnostics)::place);
        Upstreams connections = new Upstreams(resources, diagnostics);
        upstreams.forEach(connections::join);
        upstreams.forEach(connections::check);
        publicPorts.forEach(new PublicPorts(resources, filters, diagnostics)::check);
        return topology.with(resources);
    }

    /** Removes an attribute from the services that have it, and returns its values. */
    public static Map<Address, Value> take(SortedMap<Address, Resource> resources, String attribute) {
        Map<Address, Value> values = new TreeMap<>();
        services(resources).replaceAll((address, service) -> {
            Value value = service.spec().get(attribute);
            if (value instanceof Value.Nothing) {
                return service;
            }
            values.put(address, value);
            return service.withSpec(service.spec().with(attribute, Value.NOTHING));
        });
        return values;
    }

    /** Returns a view of the services among the resources. */
    static SortedMap<Address, Resource> services(SortedMap<Address, Resource> resources) {
        return Address.ofKind(resources, Kinds.SERVICE);
    }

    @Override
    public String name() {
        return service.name();
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return service.outputs();
    }

    @Override
    public Entries knownOutputs(Address address, Entries values) {
        return Entries.NONE.with("name", Values.text(ObjectNames.dockerName(address)));
    }

    @Override
    public List<List<String>> specPaths(String kind, List<String> path) {
        boolean isPlacement = path.equals(List.of("." + Kinds.HOST)) || path.equals(List.of("." + ON_HOSTS));
        return service.specPaths(kind, isPlacement ? List.of(".constraints") : path);
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        for (String attribute : List.of(Kinds.HOST, ON_HOSTS)) {
            if (OpaqueValues.containsUnknown(block.body().get(attribute))) {
                block.error(
                        attribute, "Value not known until apply", "\"" + attribute + "\" must be known at plan time.");
            }
        }
        Value hosts = block.body().get(ON_HOSTS);
        if (!(hosts instanceof Value.Nothing)) {
            if (!(block.body().get(Kinds.HOST) instanceof Value.Nothing)) {
                block.error(ON_HOSTS, "Conflicting attributes", "Set either \"host\" or \"on_hosts\".");
            } else if (OpaqueValues.leaves(hosts).findAny().isEmpty()) {
                block.error(
                        ON_HOSTS, "Service has no host", "List a host, or remove \"on_hosts\" to allow every node.");
            }
        }
        EvaluatedBlock plain = block.withBody(block.body().with(DisposableData.ATTRIBUTE.name(), Value.NOTHING));
        return DisposableData.mark(block, service.resources(plain), source -> source);
    }
}
