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

/** Writes values to a gob stream; they look as {@link GobReader} gives them. For one thread. */
public final class GobWriter {

    /** Types that every stream knows. */
    public static final int UNSIGNED = GobTypes.UNSIGNED;

    public static final int BYTES = GobTypes.BYTES;
    public static final int TEXT = GobTypes.TEXT;

    /** Any type; the value is {@link GobInterfaceValue}. */
    public static final int ANYTHING = GobTypes.ANYTHING;

    private static final int FIRST = 65;

    private final OutputStream out;
    private final GobTypes types = new GobTypes();
    private final Map<String, Integer> named =
            new HashMap<>(Map.of("bool", GobTypes.TRUTH, "int", GobTypes.SIGNED, "string", GobTypes.TEXT));
    private int next = FIRST;

    public GobWriter(OutputStream out) {
        this.out = out;
    }

    /** Defines a struct of fields and their types, and gives its type. */
    public int struct(String name, List<Map.Entry<String, Integer>> fields) throws IOException {
        return define(GobTypes.struct(name, next, fields));
    }

    /** Defines a list. */
    public int list(String name, int element) throws IOException {
        return define(GobTypes.list(name, next, element));
    }

    /** Defines a map whose keys are strings. */
    public int map(String name, int element) throws IOException {
        return define(GobTypes.map(name, next, element));
    }

    /** The name by which {@link GobInterfaceValue} values are of a type. */
    public void name(String name, int type) {
        named.put(name, type);
    }

    private int define(Entries definition) throws IOException {
        Bytes content = new Bytes();
        content.signed(-next);
        value(content, types.get(GobTypes.DEFINITION), definition);
        types.define(next, definition);
        send(content);
        return next++;
    }

    /** Writes a value of a type, and all that was defined before it. */
    public void write(int type, Value value) throws IOException {
        Bytes content = new Bytes();
        content.signed(type);
        whole(content, type, value);
        send(content);
        out.flush();
    }

    private void send(Bytes content) throws IOException {
        Bytes length = new Bytes();
        length.unsigned(content.size());
        length.writeTo(out);
        content.writeTo(out);
    }

    private void whole(Bytes to, int type, Value value) throws IOException {
        if (!(types.get(type) instanceof Struct)) {
            to.unsigned(0);
        }
        value(to, types.get(type), value);
    }

    private void value(Bytes to, GobType type, Value value) throws IOException {
        switch (type) {
            case Basic basic -> {
                switch (basic) {
                    case TRUTH -> to.unsigned(value.equals(Values.bool(true)) ? 1 : 0);
                    case SIGNED -> to.signed(whole(value));
                    case UNSIGNED -> to.unsigned(whole(value));
                    case BYTES, TEXT -> to.text(((Value.Text) value).text());
                    case ANYTHING -> named(to, GobInterfaceValue.of(value));
                }
            }
            case Struct(List<Field> fields) -> struct(to, fields, (Entries) value);
            case ListOf(int element) -> {
                List<Value> items = ((Items) value).items();
                to.unsigned(items.size());
                for (Value item : items) {
                    value(to, types.get(element), item);
                }
            }
            case MapOf(int element) -> {
                Entries entries = (Entries) value;
                to.unsigned(entries.entries().size());
                for (Map.Entry<String, Value> entry : entries.entries().entrySet()) {
                    to.text(entry.getKey());
                    value(to, types.get(element), entry.getValue());
                }
            }
        }
    }

    private void struct(Bytes to, List<Field> fields, Entries value) throws IOException {
        int last = -1;
        for (int at = 0; at < fields.size(); at++) {
            Value field = value.get(fields.get(at).name());
            if (!isZero(field)) {
                to.unsigned(at - last);
                value(to, types.get(fields.get(at).type()), field);
                last = at;
            }
        }
        to.unsigned(0);
    }

    private static boolean isZero(Value value) {
        return value instanceof Value.Nothing
                || value.equals(Values.text(""))
                || value.equals(Values.number(0))
                || (value instanceof Bool(boolean truth) && !truth)
                || (value instanceof Items(List<Value> items) && items.isEmpty());
    }

    private void named(Bytes to, GobInterfaceValue value) throws IOException {
        Integer type = named.get(value.type());
        if (type == null) {
            throw new IOException("no type has the name " + value.type());
        }
        Bytes content = new Bytes();
        whole(content, type, value.value());
        to.text(value.type());
        to.signed(type);
        to.unsigned(content.size());
        content.writeTo(to);
    }

    private static long whole(Value value) {
        return ((Value.Numeric) value).whole().orElseThrow();
    }

    /** Numbers and texts as they stand in the stream. */
    private static final class Bytes extends ByteArrayOutputStream {

        void unsigned(long number) {
            if (number >= 0 && number <= Byte.MAX_VALUE) {
                write((int) number);
                return;
            }
            int count = Long.BYTES - Long.numberOfLeadingZeros(number) / Byte.SIZE;
            write(-count);
            for (int left = count - 1; left >= 0; left--) {
                write((int) (number >>> (left * Byte.SIZE)));
            }
        }

        void signed(long number) {
            unsigned(number < 0 ? (~number << 1) | 1 : number << 1);
        }

        void text(String text) {
            byte[] content = text.getBytes(StandardCharsets.UTF_8);
            unsigned(content.length);
            writeBytes(content);
        }
    }
}
