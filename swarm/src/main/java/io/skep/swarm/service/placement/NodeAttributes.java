package io.skep.swarm.service.placement;

import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.OwnerLabels;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the attributes of a topology's resources into a node document of the Engine API, which a {@link Constraint}
 * can evaluate. A value that is known only after the apply becomes a JSON null.
 */
public final class NodeAttributes {
    private static final SpecReader<Declared> READER = SpecReader.of(Declared.class);

    /**
     * The attributes of a node, an engine or a host that a constraint can test. They are read without a schema, so that
     * an unknown value is not replaced by its default.
     */
    private record Declared(
            MaybeKnown<String> name,
            MaybeKnown<String> role,
            MaybeKnown<String> availability,
            Value labels,
            @Named("labels") PartlyKnown<Map<String, String>> knownLabels) {}

    private NodeAttributes() {}

    /** Writes the role, the availability and the labels of a {@code node} resource. */
    public static void putSpec(ObjectNode node, Entries values, List<Difference> differences) {
        ObjectNode spec = node.withObject("/Spec");
        Declared declared = READER.read(values);
        spec.put("Role", declared.role().known().orElse(null));
        spec.put("Availability", declared.availability().known().orElse(null));
        putLabels(spec, values, differences);
    }

    /** Sets and removes labels as the apply will. Labels that the topology has never set are kept. */
    public static void putLabels(ObjectNode owner, Entries values, List<Difference> differences) {
        Declared declared = READER.read(values);
        Value desired = Values.revealed(declared.labels());
        if (OpaqueValues.isUnknown(desired)) {
            owner.putNull("Labels");
            return;
        }
        ObjectNode labels = owner.withObjectProperty("Labels");
        OwnerLabels.remove(labels, OwnerLabels.removedLabels(differences));
        if (desired instanceof Entries(var entries)) {
            entries.keySet()
                    .forEach(key ->
                            labels.put(key, declared.knownLabels().known().get(key)));
        }
    }

    /**
     * Returns the document of a planned node, built only from the specs of its host, its engine and the node itself.
     */
    public static NodeView declared(Entries host, Entries engine, Entries node) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.putObject("Description")
                .put("Hostname", READER.read(host).name().known().orElse(null));
        putLabels(document.withObject("/Description/Engine"), engine, List.of());
        putSpec(document, node, List.of());
        return new NodeView(document);
    }

    /** Does the same for a node of a topology. */
    public static NodeView declared(Map<Address, Resource> resources, Address node) {
        return declared(spec(resources, node.host()), spec(resources, node.engine()), spec(resources, node));
    }

    private static Entries spec(Map<Address, Resource> resources, Address address) {
        Resource resource = resources.get(address);
        return resource == null ? Entries.NONE : resource.spec();
    }
}
