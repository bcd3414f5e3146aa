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

    static final int TRUTH = 1;
    static final int SIGNED = 2;
    static final int UNSIGNED = 3;
    static final int BYTES = 5;
    static final int TEXT = 6;
    static final int ANYTHING = 8;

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
            TRUTH, Basic.TRUTH,
            SIGNED, Basic.SIGNED,
            UNSIGNED, Basic.UNSIGNED,
            BYTES, Basic.BYTES,
            TEXT, Basic.TEXT,
            ANYTHING, Basic.ANYTHING));

    GobTypes() {
        Field common = new Field("CommonType", COMMON);
        Field element = new Field("Elem", SIGNED);
        types.put(
                DEFINITION,
                struct(
                        new Field("ArrayT", ARRAY),
                        new Field("SliceT", SLICE),
                        new Field("StructT", STRUCT),
                        new Field("MapT", MAP)));
        types.put(ARRAY, struct(common, element, new Field("Len", SIGNED)));
        types.put(COMMON, struct(new Field("Name", TEXT), new Field("Id", SIGNED)));
        types.put(SLICE, struct(common, element));
        types.put(STRUCT, struct(common, new Field("Field", FIELDS)));
        types.put(FIELD, struct(new Field("Name", TEXT), new Field("Id", SIGNED)));
        types.put(FIELDS, new ListOf(FIELD));
        types.put(MAP, struct(common, new Field("Key", SIGNED), element));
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
        types.put(id, defined(id, definition));
    }

    private static GobType defined(int id, Entries definition) throws IOException {
        if (definition.get("StructT") instanceof Entries struct) {
            return new Struct(Values.itemsOf(struct, "Field").stream()
                    .map(field -> (Entries) field)
                    .map(field -> new Field(Values.textOf(field, "Name").orElse(""), number(field, "Id")))
                    .toList());
        }
        if (definition.get("MapT") instanceof Entries map && number(map, "Key") == TEXT) {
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
    static Entries struct(String name, int id, List<Map.Entry<String, Integer>> fields) {
        List<Value> defined = fields.stream()
                .map(field -> (Value)
                        Entries.of(Map.of("Name", Values.text(field.getKey()), "Id", Values.number(field.getValue()))))
                .toList();
        return definition("StructT", common(name, id).with("Field", new Value.Items(defined)));
    }

    /** Returns the wire definition of a slice type. */
    static Entries list(String name, int id, int element) {
        return definition("SliceT", common(name, id).with("Elem", Values.number(element)));
    }

    /** Returns the wire definition of a map type with string keys. */
    static Entries map(String name, int id, int element) {
        return definition(
                "MapT", common(name, id).with("Key", Values.number(TEXT)).with("Elem", Values.number(element)));
    }

    private static Entries definition(String kind, Entries type) {
        return Entries.NONE.with(kind, type);
    }

    private static Entries common(String name, int id) {
        return Entries.NONE.with("CommonType", Entries.of(Map.of("Name", Values.text(name), "Id", Values.number(id))));
    }
}
