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
 * Decodes values from a gob stream. Structs and maps become entries, without the fields that have a zero value. Byte
 * slices become text, because plugins send only text in them. Interface values become {@link GobInterfaceValue}. Not
 * thread-safe.
 */
public final class GobReader {

    private static final int MAX_MESSAGE_SIZE = 1 << 26;

    private final DataInputStream in;
    private final GobTypes types = new GobTypes();
    private ByteBuffer message = ByteBuffer.allocate(0);

    public GobReader(InputStream in) {
        this.in = new DataInputStream(in);
    }

    /** Reads the next value, blocking until it arrives. */
    public Value read() throws IOException {
        if (message.hasRemaining()) {
            throw new IOException("a gob message has unread data after its value");
        }
        try {
            return readTopLevel(readTypeId());
        } catch (BufferUnderflowException e) {
            throw new IOException("a gob value is truncated", e);
        }
    }

    /**
     * Reads the type ID of the next value, and any type definitions before it. Each definition is in its own message or
     * follows a length prefix.
     */
    private int readTypeId() throws IOException {
        while (true) {
            if (!message.hasRemaining()) {
                readMessage();
            }
            int id = (int) readSigned();
            if (id >= 0) {
                return id;
            }
            types.define(-id, (Entries) readValue(types.get(GobTypes.DEFINITION)));
            if (message.hasRemaining()) {
                readUnsigned();
            }
        }
    }

    private void readMessage() throws IOException {
        int first = in.readUnsignedByte();
        ByteBuffer length = ByteBuffer.allocate(9).put((byte) first);
        if (first > Byte.MAX_VALUE) {
            length.put(in.readNBytes(Math.min(8, -(byte) first)));
        }
        message = length.flip();
        long size = readUnsigned();
        if (size < 0 || size > MAX_MESSAGE_SIZE) {
            throw new IOException("a gob message is too large: " + Long.toUnsignedString(size) + " bytes");
        }
        byte[] content = in.readNBytes((int) size);
        if (content.length < size) {
            throw new EOFException("the gob stream ended in the middle of a message");
        }
        message = ByteBuffer.wrap(content);
    }

    /** Reads a top-level value. A zero byte precedes every such value except a struct. */
    private Value readTopLevel(int type) throws IOException {
        if (!(types.get(type) instanceof Struct)) {
            readUnsigned();
        }
        return readValue(types.get(type));
    }

    private Value readValue(GobType type) throws IOException {
        return switch (type) {
            case Basic basic ->
                switch (basic) {
                    case BOOL -> Values.bool(readUnsigned() != 0);
                    case INT -> Values.number(readSigned());
                    case UINT -> Values.number(readUnsigned());
                    case BYTES, STRING -> Values.text(readString());
                    case INTERFACE -> readInterface();
                };
            case Struct(List<Field> fields) -> readStruct(fields);
            case ListOf(int element) -> {
                List<Value> items = new ArrayList<>();
                for (long remaining = readUnsigned(); remaining > 0; remaining--) {
                    items.add(readValue(types.get(element)));
                }
                yield new Value.Items(items);
            }
            case MapOf(int element) -> {
                TreeMap<String, Value> entries = new TreeMap<>();
                for (long remaining = readUnsigned(); remaining > 0; remaining--) {
                    entries.put(readString(), readValue(types.get(element)));
                }
                yield new Entries(entries);
            }
        };
    }

    private Value readStruct(List<Field> fields) throws IOException {
        TreeMap<String, Value> entries = new TreeMap<>();
        int index = -1;
        for (long delta = readUnsigned(); delta != 0; delta = readUnsigned()) {
            index += (int) delta;
            if (index < 0 || index >= fields.size()) {
                throw new IOException("a gob struct has more fields than its type defines");
            }
            entries.put(
                    fields.get(index).name(),
                    readValue(types.get(fields.get(index).type())));
        }
        return new Entries(entries);
    }

    private Value readInterface() throws IOException {
        String name = readString();
        if (name.isEmpty()) {
            return Value.NOTHING;
        }
        int type = readTypeId();
        readUnsigned(); // skip the value's length
        return new GobInterfaceValue(name, readTopLevel(type)).toEntries();
    }

    private String readString() {
        byte[] content = new byte[(int) Math.min(readUnsigned(), message.remaining() + 1L)];
        message.get(content);
        return new String(content, StandardCharsets.UTF_8);
    }

    private long readSigned() {
        long bits = readUnsigned();
        return (bits & 1) == 0 ? bits >>> 1 : ~(bits >>> 1);
    }

    /** Reads an unsigned integer: one byte if it is small, otherwise the negated byte count followed by the bytes. */
    private long readUnsigned() {
        byte first = message.get();
        if (first >= 0) {
            return first;
        }
        long number = 0;
        for (int remaining = -first; remaining > 0; remaining--) {
            number = (number << 8) | (message.get() & 0xff);
        }
        return number;
    }
}
