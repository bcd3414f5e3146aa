package io.skep.plans.provider.grpc;

import com.google.protobuf.ByteString;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessageFormat;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.ValueType;

/**
 * Converts values to and from the protocol's {@code DynamicValue}, which is MessagePack in the shape of the schema.
 *
 * @param onSensitive receives the texts of sensitive attributes, in both directions
 */
record MsgpackValues(Consumer<String> onSensitive) {
    private static final int MSGPACK = 1;

    ProtoMessage encode(ValueSchema schema, Value value) {
        try (MessageBufferPacker packer =
                new MessagePack.PackerConfig().withBufferSize(512).newBufferPacker()) {
            write(schema, value, packer);
            return ProtoMessage.EMPTY.with(MSGPACK, ByteString.copyFrom(packer.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns null for an empty message. */
    Value decode(ValueSchema schema, ProtoMessage message) {
        if (message.bytes(MSGPACK).isEmpty() && !message.bytes(2).isEmpty()) {
            throw new UncheckedIOException(
                    new IOException("the provider answered in JSON, and skep reads only MessagePack"));
        }
        try (MessageUnpacker unpacker =
                MessagePack.newDefaultUnpacker(message.bytes(MSGPACK).toByteArray())) {
            return unpacker.hasNext() ? read(schema, unpacker) : Value.NOTHING;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(ValueSchema schema, Value value, MessagePacker packer) throws IOException {
        note(schema, value);
        switch (value) {
            case Nothing _ -> packer.packNil();
            case Later _ -> packer.packExtensionTypeHeader((byte) 0, 1).writePayload(new byte[1]);
            case Text(String text) -> packer.packString(text);
            case Bool(boolean truth) -> packer.packBoolean(truth);
            case Numeric number
            when number.whole().isPresent() -> packer.packLong(number.whole().getAsLong());
            case Numeric number -> packer.packString(number.plain());
            case Entries typed
            when schema.shape() == Shape.DYNAMIC -> {
                byte[] type = JsonEncoder.encode(typed.get("type")).getBytes(StandardCharsets.UTF_8);
                packer.packArrayHeader(2).packBinaryHeader(type.length).writePayload(type);
                write(ValueSchema.ofType(typed.get("type")), typed.get("value"), packer);
            }
            case Items _, Entries _ -> writeParts(schema, value, packer);
            case Unique _, Secret _, Masked _ ->
                throw new IllegalArgumentException("the value does not conform to its schema");
        }
    }

    private void writeParts(ValueSchema schema, Value value, MessagePacker packer) throws IOException {
        List<String> keys = schema.keys(value);
        if (value instanceof Items) {
            packer.packArrayHeader(keys.size());
        } else {
            packer.packMapHeader(keys.size());
        }
        for (String key : keys) {
            if (value instanceof Entries) {
                packer.packString(key);
            }
            write(schema.part(key).orElseThrow(), ValueSchema.part(value, key), packer);
        }
    }

    private Value read(ValueSchema schema, MessageUnpacker unpacker) throws IOException {
        MessageFormat format = unpacker.getNextFormat();
        if (format.getValueType() == ValueType.NIL || format.getValueType() == ValueType.EXTENSION) {
            unpacker.skipValue();
            return format.getValueType() == ValueType.NIL ? schema.unset() : OpaqueValues.UNKNOWN;
        }
        Value value = switch (schema.shape()) {
            case STRING -> Values.text(unpacker.unpackString());
            case BOOL -> Values.bool(unpacker.unpackBoolean());
            case NUMBER ->
                new Numeric(
                        switch (format.getValueType()) {
                            case INTEGER -> new BigDecimal(unpacker.unpackBigInteger());
                            case FLOAT -> BigDecimal.valueOf(unpacker.unpackDouble());
                            default -> new BigDecimal(unpacker.unpackString());
                        });
            case DYNAMIC -> {
                unpacker.unpackArrayHeader();
                Value type = JsonDecoder.decode(unpacker.unpackString());
                yield Entries.of(Map.of("type", type, "value", read(ValueSchema.ofType(type), unpacker)));
            }
            case LIST, SET, TUPLE -> {
                List<Value> items = new ArrayList<>();
                for (int remaining = unpacker.unpackArrayHeader(); remaining > 0; remaining--) {
                    items.add(read(part(schema, Integer.toString(items.size())), unpacker));
                }
                yield schema.collect(items);
            }
            case MAP, OBJECT -> {
                TreeMap<String, Value> parts = new TreeMap<>();
                for (int remaining = unpacker.unpackMapHeader(); remaining > 0; remaining--) {
                    String key = unpacker.unpackString();
                    parts.put(key, read(part(schema, key), unpacker));
                }
                yield schema.collect(parts);
            }
        };
        note(schema, value);
        return value;
    }

    private static ValueSchema part(ValueSchema schema, String key) throws IOException {
        return schema.part(key).orElseThrow(() -> new IOException("\"" + key + "\" is not in the provider's schema"));
    }

    private void note(ValueSchema schema, Value value) {
        if (schema.is(Trait.SENSITIVE) || schema.is(Trait.WRITE_ONLY)) {
            OpaqueValues.texts(value).forEach(onSensitive);
        }
    }
}
