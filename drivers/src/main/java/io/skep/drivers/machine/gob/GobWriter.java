package io.skep.drivers.machine.gob;

import io.skep.drivers.machine.gob.GobType.Basic;
import io.skep.drivers.machine.gob.GobType.Field;
import io.skep.drivers.machine.gob.GobType.ListOf;
import io.skep.drivers.machine.gob.GobType.MapOf;
import io.skep.drivers.machine.gob.GobType.Struct;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Encodes values to a gob stream. Values have the representation that {@link GobReader} returns. Not thread-safe. */
public final class GobWriter {

    /** The IDs of predefined types. */
    public static final int UINT = GobTypes.UINT;

    public static final int BYTES = GobTypes.BYTES;
    public static final int STRING = GobTypes.STRING;

    /** The interface type. Its values are {@link GobInterfaceValue}s. */
    public static final int INTERFACE = GobTypes.INTERFACE;

    private static final int FIRST_USER_TYPE_ID = 65;

    private final OutputStream out;
    private final GobTypes types = new GobTypes();
    private final Map<String, Integer> typesByName =
            new HashMap<>(Map.of("bool", GobTypes.BOOL, "int", GobTypes.INT, "string", GobTypes.STRING));
    private int nextTypeId = FIRST_USER_TYPE_ID;

    public GobWriter(OutputStream out) {
        this.out = out;
    }

    /** Defines a struct type with the given field names and types, and returns its ID. */
    public int defineStruct(String name, List<Map.Entry<String, Integer>> fields) throws IOException {
        return define(GobTypes.structDefinition(name, nextTypeId, fields));
    }

    /** Defines a slice type and returns its ID. */
    public int defineSlice(String name, int element) throws IOException {
        return define(GobTypes.sliceDefinition(name, nextTypeId, element));
    }

    /** Defines a map type with string keys and returns its ID. */
    public int defineMap(String name, int element) throws IOException {
        return define(GobTypes.mapDefinition(name, nextTypeId, element));
    }

    /** Registers the name by which a {@link GobInterfaceValue} refers to a type. */
    public void register(String name, int type) {
        typesByName.put(name, type);
    }

    private int define(Entries definition) throws IOException {
        Buffer content = new Buffer();
        content.writeSigned(-nextTypeId);
        writeValue(content, types.get(GobTypes.DEFINITION), definition);
        types.define(nextTypeId, definition);
        send(content);
        return nextTypeId++;
    }

    /** Writes a value of the given type, and flushes it together with any preceding type definitions. */
    public void write(int type, Value value) throws IOException {
        Buffer content = new Buffer();
        content.writeSigned(type);
        writeTopLevel(content, type, value);
        send(content);
        out.flush();
    }

    private void send(Buffer content) throws IOException {
        Buffer length = new Buffer();
        length.writeUnsigned(content.size());
        length.writeTo(out);
        content.writeTo(out);
    }

    private void writeTopLevel(Buffer buffer, int type, Value value) throws IOException {
        if (!(types.get(type) instanceof Struct)) {
            buffer.writeUnsigned(0);
        }
        writeValue(buffer, types.get(type), value);
    }

    private void writeValue(Buffer buffer, GobType type, Value value) throws IOException {
        switch (type) {
            case Basic basic -> {
                switch (basic) {
                    case BOOL -> buffer.writeUnsigned(value.equals(Values.bool(true)) ? 1 : 0);
                    case INT -> buffer.writeSigned(toLong(value));
                    case UINT -> buffer.writeUnsigned(toLong(value));
                    case BYTES, STRING -> buffer.writeString(((Value.Text) value).text());
                    case INTERFACE -> writeInterface(buffer, GobInterfaceValue.of(value));
                }
            }
            case Struct(List<Field> fields) -> writeStruct(buffer, fields, (Entries) value);
            case ListOf(int element) -> {
                List<Value> items = ((Items) value).items();
                buffer.writeUnsigned(items.size());
                for (Value item : items) {
                    writeValue(buffer, types.get(element), item);
                }
            }
            case MapOf(int element) -> {
                Entries entries = (Entries) value;
                buffer.writeUnsigned(entries.entries().size());
                for (Map.Entry<String, Value> entry : entries.entries().entrySet()) {
                    buffer.writeString(entry.getKey());
                    writeValue(buffer, types.get(element), entry.getValue());
                }
            }
        }
    }

    private void writeStruct(Buffer buffer, List<Field> fields, Entries value) throws IOException {
        int last = -1;
        for (int index = 0; index < fields.size(); index++) {
            Value field = value.get(fields.get(index).name());
            if (!isZero(field)) {
                buffer.writeUnsigned(index - last);
                writeValue(buffer, types.get(fields.get(index).type()), field);
                last = index;
            }
        }
        buffer.writeUnsigned(0);
    }

    private static boolean isZero(Value value) {
        return value instanceof Value.Nothing
                || value.equals(Values.text(""))
                || value.equals(Values.number(0))
                || (value instanceof Bool(boolean bool) && !bool)
                || (value instanceof Items(List<Value> items) && items.isEmpty());
    }

    private void writeInterface(Buffer buffer, GobInterfaceValue value) throws IOException {
        Integer type = typesByName.get(value.type());
        if (type == null) {
            throw new IOException("no gob type is registered under the name " + value.type());
        }
        Buffer content = new Buffer();
        writeTopLevel(content, type, value.value());
        buffer.writeString(value.type());
        buffer.writeSigned(type);
        buffer.writeUnsigned(content.size());
        content.writeTo(buffer);
    }

    private static long toLong(Value value) {
        return ((Value.Numeric) value).whole().orElseThrow();
    }

    /** A buffer that writes integers and strings in the gob encoding. */
    private static final class Buffer extends ByteArrayOutputStream {

        void writeUnsigned(long number) {
            if (number >= 0 && number <= Byte.MAX_VALUE) {
                write((int) number);
                return;
            }
            int count = Long.BYTES - Long.numberOfLeadingZeros(number) / Byte.SIZE;
            write(-count);
            for (int index = count - 1; index >= 0; index--) {
                write((int) (number >>> (index * Byte.SIZE)));
            }
        }

        void writeSigned(long number) {
            writeUnsigned(number < 0 ? (~number << 1) | 1 : number << 1);
        }

        void writeString(String text) {
            byte[] content = text.getBytes(StandardCharsets.UTF_8);
            writeUnsigned(content.length);
            writeBytes(content);
        }
    }
}
