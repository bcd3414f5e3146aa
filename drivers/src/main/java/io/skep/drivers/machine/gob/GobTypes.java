package io.skep.drivers.machine.gob;

import io.skep.drivers.machine.gob.GobType.Basic;
import io.skep.drivers.machine.gob.GobType.Field;
import io.skep.drivers.machine.gob.GobType.ListOf;
import io.skep.drivers.machine.gob.GobType.MapOf;
import io.skep.drivers.machine.gob.GobType.Struct;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The type table for one direction of a gob stream: the predefined types and those that the stream defines. */
final class GobTypes {

    static final int BOOL = 1;
    static final int INT = 2;
    static final int UINT = 3;
    static final int BYTES = 5;
    static final int STRING = 6;
    static final int INTERFACE = 8;

    /** The type of type definitions (Go's wireType), which are encoded as values. */
    static final int DEFINITION = 16;

    private static final int ARRAY = 17;
    private static final int COMMON = 18;
    private static final int SLICE = 19;
    private static final int STRUCT = 20;
    private static final int FIELD = 21;
    private static final int FIELDS = 22;
    private static final int MAP = 23;

    private final Map<Integer, GobType> types = new HashMap<>(Map.of(
            BOOL,
            Basic.BOOL,
            INT,
            Basic.INT,
            UINT,
            Basic.UINT,
            BYTES,
            Basic.BYTES,
            STRING,
            Basic.STRING,
            INTERFACE,
            Basic.INTERFACE));

    GobTypes() {
        Field common = new Field("CommonType", COMMON);
        Field element = new Field("Elem", INT);
        types.put(
                DEFINITION,
                struct(
                        new Field("ArrayT", ARRAY),
                        new Field("SliceT", SLICE),
                        new Field("StructT", STRUCT),
                        new Field("MapT", MAP)));
        types.put(ARRAY, struct(common, element, new Field("Len", INT)));
        types.put(COMMON, struct(new Field("Name", STRING), new Field("Id", INT)));
        types.put(SLICE, struct(common, element));
        types.put(STRUCT, struct(common, new Field("Field", FIELDS)));
        types.put(FIELD, struct(new Field("Name", STRING), new Field("Id", INT)));
        types.put(FIELDS, new ListOf(FIELD));
        types.put(MAP, struct(common, new Field("Key", INT), element));
    }

    private static Struct struct(Field... fields) {
        return new Struct(List.of(fields));
    }

    GobType get(int id) throws IOException {
        GobType type = types.get(id);
        if (type == null) {
            throw new IOException("the gob stream has a value of the unknown type " + id);
        }
        return type;
    }

    boolean has(int id) {
        return types.containsKey(id);
    }

    /** Registers a type definition in its wire format. */
    void define(int id, Entries definition) throws IOException {
        if (has(id)) {
            throw new IOException("the gob stream defines type " + id + " twice");
        }
        types.put(id, parseDefinition(id, definition));
    }

    private static GobType parseDefinition(int id, Entries definition) throws IOException {
        if (definition.get("StructT") instanceof Entries struct) {
            return new Struct(Values.itemsOf(struct, "Field").stream()
                    .map(field -> (Entries) field)
                    .map(field -> new Field(Values.textOf(field, "Name").orElse(""), number(field, "Id")))
                    .toList());
        }
        if (definition.get("MapT") instanceof Entries map && number(map, "Key") == STRING) {
            return new MapOf(number(map, "Elem"));
        }
        for (String list : List.of("SliceT", "ArrayT")) {
            if (definition.get(list) instanceof Entries slice) {
                return new ListOf(number(slice, "Elem"));
            }
        }
        throw new IOException("the gob stream defines type " + id + ", which is of an unsupported kind");
    }

    private static int number(Entries entries, String name) {
        return Values.longOf(entries, name).orElse(0L).intValue();
    }

    /** Returns the wire definition of a struct type. */
    static Entries structDefinition(String name, int id, List<Map.Entry<String, Integer>> fields) {
        List<Value> fieldDefinitions = fields.stream()
                .map(field -> (Value)
                        Entries.of(Map.of("Name", Values.text(field.getKey()), "Id", Values.number(field.getValue()))))
                .toList();
        return definition("StructT", common(name, id).with("Field", new Value.Items(fieldDefinitions)));
    }

    /** Returns the wire definition of a slice type. */
    static Entries sliceDefinition(String name, int id, int element) {
        return definition("SliceT", common(name, id).with("Elem", Values.number(element)));
    }

    /** Returns the wire definition of a map type with string keys. */
    static Entries mapDefinition(String name, int id, int element) {
        return definition(
                "MapT", common(name, id).with("Key", Values.number(STRING)).with("Elem", Values.number(element)));
    }

    private static Entries definition(String kind, Entries type) {
        return Entries.NONE.with(kind, type);
    }

    private static Entries common(String name, int id) {
        return Entries.NONE.with("CommonType", Entries.of(Map.of("Name", Values.text(name), "Id", Values.number(id))));
    }
}
