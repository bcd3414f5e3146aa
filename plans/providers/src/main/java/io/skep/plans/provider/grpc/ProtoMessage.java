package io.skep.plans.provider.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * A Protocol Buffers message, by field number. The two protocols then share their code, and a nested message is parsed only when it
 * is read, which keeps a large schema small. Immutable.
 */
record ProtoMessage(UnknownFieldSet fields) {
    static final ProtoMessage EMPTY = new ProtoMessage(UnknownFieldSet.getDefaultInstance());

    static ProtoMessage parse(ByteString bytes) {
        try {
            return new ProtoMessage(UnknownFieldSet.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException("a message of the provider is malformed", e);
        }
    }

    ProtoMessage with(int number, ByteString bytes) {
        return new ProtoMessage(
                fields.toBuilder().mergeLengthDelimitedField(number, bytes).build());
    }

    ProtoMessage with(int number, String text) {
        return with(number, ByteString.copyFromUtf8(text));
    }

    ProtoMessage with(int number, ProtoMessage message) {
        return with(number, message.fields.toByteString());
    }

    ProtoMessage with(int number, long value) {
        return new ProtoMessage(fields.toBuilder()
                .mergeField(
                        number,
                        UnknownFieldSet.Field.newBuilder().addVarint(value).build())
                .build());
    }

    boolean has(int number) {
        return fields.hasField(number);
    }

    List<ByteString> all(int number) {
        return fields.getField(number).getLengthDelimitedList();
    }

    ByteString bytes(int number) {
        return all(number).isEmpty() ? ByteString.EMPTY : all(number).getLast();
    }

    String text(int number) {
        return bytes(number).toStringUtf8();
    }

    long number(int number) {
        List<Long> values = fields.getField(number).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    boolean flag(int number) {
        return number(number) != 0;
    }

    ProtoMessage message(int number) {
        return parse(bytes(number));
    }

    List<ProtoMessage> messages(int number) {
        return all(number).stream().map(ProtoMessage::parse).toList();
    }
}
