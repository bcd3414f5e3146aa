package io.skep.swarm.service.spec;

import io.skep.plans.schema.Attribute;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A table of attributes that each map to a single document field. A row fully describes its attribute. Immutable.
 *
 * @param rows the fields, in the order in which they are written
 */
record FieldTable(List<MappedField> rows) {

    FieldTable {
        rows = List.copyOf(rows);
    }

    /** Returns a table with the rows of this table followed by those of another. */
    FieldTable concat(FieldTable other) {
        return new FieldTable(Stream.concat(rows.stream(), other.rows.stream()).toList());
    }

    /** Returns the fields inside the object at a JSON pointer that a spec leaves unset or at their defaults. */
    FieldTable unsetWithin(String pointer, Entries spec) {
        return new FieldTable(rows.stream()
                .filter(field -> field.pointer().startsWith(pointer + "/"))
                .filter(field -> {
                    Value value =
                            blockAt(spec, field.block()).get(field.attribute().name());
                    return value instanceof Value.Nothing
                            || value.equals(field.attribute().defaultValue());
                })
                .toList());
    }

    /** Returns the attributes of a block. */
    List<Attribute> attributesOf(String block) {
        return rows.stream()
                .filter(field -> field.block().equals(block))
                .map(MappedField::attribute)
                .toList();
    }

    /** Writes a spec into a document. A parent object is not created just to hold a default value. */
    void write(ObjectNode document, Entries spec) {
        for (MappedField field : rows) {
            Entries block = blockAt(spec, field.block());
            String name = field.attribute().name();
            boolean isSet = !(block.get(name) instanceof Value.Nothing);
            boolean isDefault = block.get(name).equals(field.attribute().defaultValue());
            if (isSet && !(isDefault && document.at(field.parentPointer()).isMissingNode())) {
                field.codec().write(block, name, document.withObject(field.parentPointer()), field.key());
            }
        }
    }

    /** Returns the observed values with this table's fields from the document added. */
    Entries read(JsonNode document, Entries reference, Entries observed) {
        Entries result = observed;
        for (MappedField field : rows) {
            Value value = field.codec()
                    .read(
                            document.at(field.pointer()),
                            blockAt(reference, field.block()),
                            field.attribute().name());
            result = withValueAt(result, field.path(), value);
        }
        return result;
    }

    /**
     * Removes this table's fields from the document, along with any objects that become empty, and returns the
     * document.
     */
    ObjectNode removeFields(ObjectNode document) {
        for (MappedField field : rows) {
            String parentPointer = field.parentPointer();
            if (document.at(parentPointer) instanceof ObjectNode object) {
                object.remove(field.key());
            }
            while (!parentPointer.isEmpty() && document.at(parentPointer).isEmpty()) {
                int last = parentPointer.lastIndexOf('/');
                if (document.at(parentPointer.substring(0, last)) instanceof ObjectNode parent) {
                    parent.remove(parentPointer.substring(last + 1));
                }
                parentPointer = parentPointer.substring(0, last);
            }
        }
        return document;
    }

    /** Returns the JSON pointer of an attribute's field, so that the field can be removed. */
    Optional<String> pointerOf(String attribute) {
        return rows.stream()
                .filter(field -> field.path().equals(attribute))
                .map(MappedField::pointer)
                .findFirst();
    }

    private static Entries blockAt(Entries spec, String path) {
        Entries block = spec;
        if (!path.isEmpty()) {
            for (String segment : path.split("\\.", -1)) {
                block = Values.entriesOf(block, segment);
            }
        }
        return block;
    }

    private static Entries withValueAt(Entries spec, String path, Value value) {
        if (value instanceof Value.Nothing) {
            return spec;
        }
        int dot = path.indexOf('.');
        if (dot < 0) {
            return spec.with(path, value);
        }
        String block = path.substring(0, dot);
        return spec.with(block, withValueAt(Values.entriesOf(spec, block), path.substring(dot + 1), value));
    }
}
