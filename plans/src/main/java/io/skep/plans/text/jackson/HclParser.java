package io.skep.plans.text.jackson;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.Base64Variant;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.Version;
import tools.jackson.core.base.ParserMinimalBase;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.util.ByteArrayBuilder;
import tools.jackson.core.util.SimpleStreamReadContext;

/**
 * A Jackson parser for HCL. The whole file is parsed before the first token is returned. Every token and every error
 * has a line, a column, a char offset and a byte offset. Created by {@link HclFactory}. Not thread-safe.
 */
public final class HclParser extends ParserMinimalBase {
    private final SourceFile source;
    private final @Nullable Evaluation evaluation;
    private SimpleStreamReadContext context = SimpleStreamReadContext.createRootContext(null);
    private @Nullable NodeCursor cursor;
    private int charsCounted;
    private long bytesCounted;

    HclParser(
            ObjectReadContext readContext,
            IOContext ioContext,
            int features,
            String text,
            @Nullable Evaluation evaluation) {
        super(readContext, ioContext, features);
        this.source = new SourceFile("hcl", text);
        this.evaluation = evaluation;
    }

    @Override
    public @Nullable JsonToken nextToken() {
        if (isClosed()) {
            return null;
        }
        NodeCursor nodeCursor = cursor();
        JsonToken token = nodeCursor.advance();
        if (token == null) {
            _updateTokenToNull();
            close();
            return null;
        }
        switch (token) {
            case PROPERTY_NAME -> context.setCurrentName(nodeCursor.name());
            case START_OBJECT -> context = context.createChildObjectContext(line(), column());
            case START_ARRAY -> context = context.createChildArrayContext(line(), column());
            case END_OBJECT, END_ARRAY -> context = context.getParent();
            default -> context.valueRead();
        }
        return _updateToken(token);
    }

    private NodeCursor cursor() {
        if (cursor == null) {
            Diagnostics diagnostics = new Diagnostics();
            Body body = HclSyntax.parseHcl(source, diagnostics).body();
            List<Diagnostic> reported = diagnostics.list();
            if (diagnostics.hasErrors()) {
                Diagnostic first = reported.getFirst();
                String moreSuffix = reported.size() > 1 ? " (and " + (reported.size() - 1) + " more)" : "";
                throw readException(
                        first.summary() + ": " + first.detail() + moreSuffix,
                        first.subject().orElse(body.range()));
            }
            try {
                cursor = new NodeCursor(new BodyNodes(new ExpressionNodes(source, evaluation)::convert).convert(body));
            } catch (HclReadException e) {
                throw readException(Objects.requireNonNull(e.getMessage()), e.range());
            }
        }
        return cursor;
    }

    private StreamReadException readException(String message, SourceRange range) {
        return new StreamReadException(this, message, location(range.start()));
    }

    // Block handling for databind

    /**
     * If the current token starts one or more blocks, presents them to Jackson as a list. See {@link
     * NodeCursor#convertToList}.
     */
    void presentBlocksAsList(int labelCount) {
        if (_currToken == JsonToken.START_OBJECT && cursor().convertToList(labelCount)) {
            context = context.getParent().createChildArrayContext(line(), column());
            _updateToken(JsonToken.START_ARRAY);
        }
    }

    /**
     * If the current token starts a level of block labels, presents the only block under those labels to Jackson as an
     * object.
     */
    void presentSingleBlock(int labelCount) {
        if (_currToken == JsonToken.START_OBJECT) {
            try {
                cursor().convertToSingleBlock(labelCount);
            } catch (HclReadException e) {
                throw readException(Objects.requireNonNull(e.getMessage()), e.range());
            }
        }
    }

    /** Returns whether the object that is open, or that ends at the current token, is the body of a block or file. */
    boolean isInBlock() {
        return cursor().isInBody();
    }

    /**
     * Adds the labels of the current block as properties with the given names. If the block has more labels than names,
     * uses the last labels. Returns false if it has too few.
     */
    boolean presentLabelsAs(List<String> properties) {
        NodeCursor nodeCursor = cursor();
        List<HclNode.Label> labels = nodeCursor.labels();
        int first = labels.size() - properties.size();
        if (first < 0) {
            return false;
        }
        nodeCursor.insert(IntStream.range(0, properties.size())
                .mapToObj(index -> {
                    HclNode.Label label = labels.get(first + index);
                    return new HclNode.Entry(
                            properties.get(index), label.range(), new HclNode.Scalar(label.text(), label.range()));
                })
                .toList());
        if (_currToken == JsonToken.END_OBJECT) {
            context = context.createChildObjectContext(line(), column());
            nextToken();
        }
        return true;
    }

    // Locations

    @Override
    public TokenStreamLocation currentTokenLocation() {
        return location(cursor == null ? SourcePosition.START : cursor.range().start());
    }

    @Override
    public TokenStreamLocation currentLocation() {
        return location(cursor == null ? SourcePosition.START : cursor.range().end());
    }

    private int line() {
        return cursor().range().start().line();
    }

    private int column() {
        return cursor().range().start().column();
    }

    private TokenStreamLocation location(SourcePosition position) {
        return new TokenStreamLocation(
                _ioContext.contentReference(),
                bytesBefore(position.offset()),
                position.offset(),
                position.line(),
                position.column());
    }

    /**
     * Returns the UTF-8 byte offset of a char offset. Counts from the previous lookup, because tokens mostly move
     * forward.
     */
    private long bytesBefore(int offset) {
        if (offset < charsCounted) {
            charsCounted = 0;
            bytesCounted = 0;
        }
        bytesCounted += source.text().substring(charsCounted, offset).getBytes(StandardCharsets.UTF_8).length;
        charsCounted = offset;
        return bytesCounted;
    }

    @Override
    public TokenStreamContext streamReadContext() {
        return context;
    }

    @Override
    public @Nullable Object currentValue() {
        return context.currentValue();
    }

    @Override
    public void assignCurrentValue(Object value) {
        context.assignCurrentValue(value);
    }

    @Override
    public @Nullable String currentName() {
        boolean atContainerStart = _currToken == JsonToken.START_OBJECT || _currToken == JsonToken.START_ARRAY;
        return (atContainerStart ? context.getParent() : context).currentName();
    }

    // Values

    @Override
    public @Nullable String getString() {
        return switch (_currToken) {
            case null -> null;
            case PROPERTY_NAME -> cursor().name();
            case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> scalarText();
            default -> _currToken.asString();
        };
    }

    private String scalarText() {
        Object value = cursor().value();
        return value instanceof BigDecimal number ? number.toPlainString() : String.valueOf(value);
    }

    @Override
    public char[] getStringCharacters() {
        return Objects.requireNonNullElse(getString(), "").toCharArray();
    }

    @Override
    public int getStringLength() {
        return getStringCharacters().length;
    }

    @Override
    public int getStringOffset() {
        return 0;
    }

    @Override
    public boolean hasStringCharacters() {
        return false;
    }

    private BigDecimal number() throws InputCoercionException {
        if (_currToken != null && _currToken.isNumeric() && cursor().value() instanceof BigDecimal number) {
            return number;
        }
        throw _constructNotNumericType(_currToken, 0);
    }

    @Override
    public Number getNumberValue() {
        return switch (getNumberType()) {
            case INT -> number().intValueExact();
            case LONG -> number().longValueExact();
            case BIG_INTEGER -> number().toBigIntegerExact();
            case null, default -> number();
        };
    }

    @Override
    public @Nullable NumberType getNumberType() {
        if (_currToken == JsonToken.VALUE_NUMBER_FLOAT) {
            return NumberType.BIG_DECIMAL;
        }
        if (_currToken != JsonToken.VALUE_NUMBER_INT) {
            return null;
        }
        int bits = number().toBigIntegerExact().bitLength();
        return bits < 32 ? NumberType.INT : bits < 64 ? NumberType.LONG : NumberType.BIG_INTEGER;
    }

    @Override
    public int getIntValue() {
        BigInteger integer = number().toBigInteger();
        if (integer.bitLength() >= 32) {
            _reportOverflowInt();
        }
        return integer.intValue();
    }

    @Override
    public long getLongValue() {
        BigInteger integer = number().toBigInteger();
        if (integer.bitLength() >= 64) {
            _reportOverflowLong();
        }
        return integer.longValue();
    }

    @Override
    public BigInteger getBigIntegerValue() {
        return number().toBigInteger();
    }

    @Override
    public float getFloatValue() {
        return number().floatValue();
    }

    @Override
    public double getDoubleValue() {
        return number().doubleValue();
    }

    @Override
    public BigDecimal getDecimalValue() {
        return number();
    }

    @Override
    public boolean isNaN() {
        return false;
    }

    @Override
    public byte[] getBinaryValue(Base64Variant variant) {
        try (ByteArrayBuilder bytes = new ByteArrayBuilder()) {
            _decodeBase64(Objects.requireNonNullElse(getString(), ""), bytes, variant);
            return bytes.toByteArray();
        }
    }

    // Remaining JsonParser methods

    @Override
    public Version version() {
        return HclFactory.VERSION;
    }

    @Override
    public Object streamReadInputSource() {
        return _ioContext.contentReference().getRawContent();
    }

    @Override
    protected void _closeInput() {}

    @Override
    protected void _releaseBuffers() {}

    @Override
    protected void _handleEOF() {}
}
