package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts an attribute to and from its representation in Engine API documents. Implementations are stateless. */
sealed interface FieldCodec permits ScalarCodec, ListCodec {

    /** Writes a block's attribute {@code name} to a field of a document. Called only if the attribute has a value. */
    void write(Entries block, String name, ObjectNode document, String field);

    /**
     * Reads the value of the attribute {@code name} from a field. Returns an absent value if the field is missing and
     * {@code reference}, the block that the result is compared with, does not set the attribute.
     */
    Value read(JsonNode node, Entries reference, String name);
}
