package io.skep.swarm.engineapi.document;

import io.skep.plans.resource.Address;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;

/**
 * An existing swarm object, expressed as the topology block that would declare it.
 *
 * @param address the resource's address in the topology
 * @param schema the schema of its block
 * @param body the attributes to write, which are those that differ from the defaults
 * @param id the ID that identifies the object in an import
 * @param unsupported one sentence for each setting that a topology cannot express; those settings are left unchanged
 */
public record AdoptedResource(Address address, Schema schema, Entries body, String id, List<String> unsupported) {
    public AdoptedResource {
        unsupported = List.copyOf(unsupported);
    }

    public AdoptedResource withBody(Entries other) {
        return new AdoptedResource(address, schema, other, id, unsupported);
    }
}
