package io.skep.drivers.machine.gob;

import io.skep.drivers.machine.gob.GobType.Basic;
import io.skep.drivers.machine.gob.GobType.Field;
import io.skep.drivers.machine.gob.GobType.ListOf;
import io.skep.drivers.machine.gob.GobType.MapOf;
import io.skep.drivers.machine.gob.GobType.Struct;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Reads values from a gob stream. Structs and maps are entries, without the fields that hold their type's zero; bytes are text, as plugins
 * send nothing else in them; what Go keeps in an interface is {@link GobInterfaceValue}. For one thread.
 */
public final class GobReader {

    private static final int LARGEST = 1 << 26;

    private final DataInputStream in;
    private final GobTypes types = new GobTypes();
    private ByteBuffer message = ByteBuffer.allocate(0);

    public GobReader(InputStream in) {
        this.in = new DataInputStream(in);
    }

    /** The next value; waits for it. */
    public Value read() throws IOException {
        if (message.hasRemaining()) {
            throw new IOException("a value of the stream ended too early");
        }
        try {
            return whole(type());
        } catch (BufferUnderflowException ended) {
            throw new IOException("a value of the stream ends in its middle", ended);
        }
    }

    /** The type of what follows. Definitions stand before it, each in a message of its own or behind a length. */
    private int type() throws IOException {
        while (true) {
            if (!message.hasRemaining()) {
                receive();
            }
            int id = (int) signed();
            if (id >= 0) {
                return id;
            }
            types.define(-id, (Entries) value(types.get(GobTypes.DEFINITION)));
            if (message.hasRemaining()) {
                unsigned();
            }
        }
    }

    private void receive() throws IOException {
        int first = in.readUnsignedByte();
        ByteBuffer length = ByteBuffer.allocate(9).put((byte) first);
        if (first > Byte.MAX_VALUE) {
            length.put(in.readNBytes(Math.min(8, -(byte) first)));
        }
        message = length.flip();
        long size = unsigned();
        if (size < 0 || size > LARGEST) {
            throw new IOException("the stream has a message of " + Long.toUnsignedString(size) + " bytes");
        }
        byte[] content = in.readNBytes((int) size);
        if (content.length < size) {
            throw new EOFException("the stream ended in the middle of a message");
        }
        message = ByteBuffer.wrap(content);
    }

    /** A value that is no part of another one: a zero stands before all but structs. */
    private Value whole(int type) throws IOException {
        if (!(types.get(type) instanceof Struct)) {
            unsigned();
        }
        return value(types.get(type));
    }

    private Value value(GobType type) throws IOException {
        return switch (type) {
            case Basic basic ->
                switch (basic) {
                    case TRUTH -> Values.bool(unsigned() != 0);
                    case SIGNED -> Values.number(signed());
                    case UNSIGNED -> Values.number(unsigned());
                    case BYTES, TEXT -> Values.text(text());
                    case ANYTHING -> named();
                };
            case Struct(List<Field> fields) -> struct(fields);
            case ListOf(int element) -> {
                List<Value> items = new ArrayList<>();
                for (long left = unsigned(); left > 0; left--) {
                    items.add(value(types.get(element)));
                }
                yield new Value.Items(items);
            }
            case MapOf(int element) -> {
                TreeMap<String, Value> entries = new TreeMap<>();
                for (long left = unsigned(); left > 0; left--) {
                    entries.put(text(), value(types.get(element)));
                }
                yield new Entries(entries);
            }
        };
    }

    private Value struct(List<Field> fields) throws IOException {
        TreeMap<String, Value> entries = new TreeMap<>();
        int at = -1;
        for (long step = unsigned(); step != 0; step = unsigned()) {
            at += (int) step;
            if (at < 0 || at >= fields.size()) {
                throw new IOException("a struct of the stream has more fields than its type");
            }
            entries.put(fields.get(at).name(), value(types.get(fields.get(at).type())));
        }
        return new Entries(entries);
    }

    private Value named() throws IOException {
        String name = text();
        if (name.isEmpty()) {
            return Value.NOTHING;
        }
        int type = type();
        unsigned(); // its length, for those who would skip it
        return new GobInterfaceValue(name, whole(type)).toEntries();
    }

    private String text() {
        byte[] content = new byte[(int) Math.min(unsigned(), message.remaining() + 1L)];
        message.get(content);
        return new String(content, StandardCharsets.UTF_8);
    }

    private long signed() {
        long bits = unsigned();
        return (bits & 1) == 0 ? bits >>> 1 : ~(bits >>> 1);
    }

    /** Small numbers are a byte; others their bytes behind the negated count of these. */
    private long unsigned() {
        byte first = message.get();
        if (first >= 0) {
            return first;
        }
        long number = 0;
        for (int left = -first; left > 0; left--) {
            number = (number << 8) | (message.get() & 0xff);
        }
        return number;
    }
}
