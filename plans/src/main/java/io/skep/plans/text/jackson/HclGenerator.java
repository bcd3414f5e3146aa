package io.skep.plans.text.jackson;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.format.HclFormatter;
import io.skep.plans.hcl.lexer.Escapes;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.jackson.HclPrinter.PendingNode;
import io.skep.plans.text.jackson.HclPrinter.PendingNode.PendingList;
import io.skep.plans.text.jackson.HclPrinter.PendingNode.PendingObject;
import io.skep.plans.text.jackson.HclPrinter.PendingNode.Scalar;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.Base64Variant;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteCapability;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.Version;
import tools.jackson.core.base.GeneratorBase;
import tools.jackson.core.exc.StreamWriteException;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.util.JacksonFeatureSet;
import tools.jackson.core.util.SimpleStreamWriteContext;

/**
 * A Jackson generator that writes HCL, formatted as by {@code skep fmt}. The root value must be an object, which
 * represents the file; output is buffered until that object ends. A raw value is written verbatim as an expression.
 * Created by {@link HclFactory}. Not thread-safe.
 */
public final class HclGenerator extends GeneratorBase {
    private static final int NO_LABEL = -1;

    private final Writer output;
    private final Deque<PendingNode> openNodes = new ArrayDeque<>();
    private SimpleStreamWriteContext context = SimpleStreamWriteContext.createRootContext(null);
    private int pendingLabelIndex = NO_LABEL;
    private boolean pendingBlock;

    HclGenerator(ObjectWriteContext writeContext, IOContext ioContext, int features, Writer output) {
        super(writeContext, ioContext, features);
        this.output = output;
    }

    // Block and label hints from databind

    /** Marks the next property as a label of the current object. */
    void markNextAsLabel(int index) {
        pendingLabelIndex = index;
    }

    /** Marks the next property as a block. */
    void markNextAsBlock() {
        pendingBlock = true;
    }

    /** Clears the label and block flags, which remain set if the flagged property was omitted. */
    void clearPropertyFlags() {
        pendingLabelIndex = NO_LABEL;
        pendingBlock = false;
    }

    // Structure

    @Override
    public JsonGenerator writeStartArray() {
        return startContainer(new PendingList(), null);
    }

    @Override
    public JsonGenerator writeStartArray(Object value) {
        return startContainer(new PendingList(), value);
    }

    @Override
    public JsonGenerator writeStartObject() {
        return startContainer(new PendingObject(), null);
    }

    @Override
    public JsonGenerator writeStartObject(Object value) {
        return startContainer(new PendingObject(), value);
    }

    private JsonGenerator startContainer(PendingNode node, @Nullable Object value) {
        if (openNodes.isEmpty() && node instanceof PendingList) {
            throw new StreamWriteException(this, "The root value of an HCL file must be an object, not a list.");
        }
        if (!openNodes.isEmpty()) {
            add(node);
        }
        openNodes.push(node);
        context = node instanceof PendingList
                ? context.createChildArrayContext(value)
                : context.createChildObjectContext(value);
        streamWriteConstraints().validateNestingDepth(context.getNestingDepth());
        return this;
    }

    @Override
    public JsonGenerator writeEndArray() {
        endContainer(context.inArray(), "list");
        return this;
    }

    @Override
    public JsonGenerator writeEndObject() {
        endContainer(context.inObject(), "object");
        return this;
    }

    private void endContainer(boolean matchesContext, String containerKind) {
        if (!matchesContext) {
            throw new StreamWriteException(
                    this, "Cannot end the " + containerKind + ": the current context is " + context.typeDesc() + ".");
        }
        PendingNode ended = openNodes.pop();
        context = context.clearAndGetParent();
        if (openNodes.isEmpty() && ended instanceof PendingObject file) {
            print(file);
        }
    }

    private void print(PendingObject file) {
        try {
            Diagnostics diagnostics = new Diagnostics();
            String text = HclFormatter.format(new SourceFile("hcl", HclPrinter.print(file)), diagnostics)
                    .orElseThrow(() -> new StreamWriteException(
                            this,
                            "A raw value is not a valid expression: "
                                    + diagnostics.list().getFirst()));
            output.write(text);
        } catch (HclPrinter.UnrepresentableException e) {
            throw new StreamWriteException(this, Objects.requireNonNull(e.getMessage()));
        } catch (IOException e) {
            throw _wrapIOFailure(e);
        }
    }

    @Override
    public JsonGenerator writeName(String name) {
        if (!context.writeName(name)) {
            throw new StreamWriteException(this, "Expected a value, but got the property name \"" + name + "\".");
        }
        return this;
    }

    @Override
    public JsonGenerator writePropertyId(long id) {
        return writeName(Long.toString(id));
    }

    private void add(PendingNode node) {
        _verifyValueWrite("write a value");
        switch (openNodes.getFirst()) {
            case PendingList list -> list.items().add(node);
            case PendingObject object -> {
                String name = context.currentName();
                if (pendingLabelIndex != NO_LABEL) {
                    object.labels().put(pendingLabelIndex, node);
                } else if (object.entries().put(name, node) != null) {
                    throw new StreamWriteException(this, "The property \"" + name + "\" is written twice.");
                }
                if (pendingBlock) {
                    object.blocks().add(name);
                }
                clearPropertyFlags();
            }
            case Scalar _ -> throw new IllegalStateException("A scalar cannot be an open container");
        }
    }

    private JsonGenerator writeScalar(String text) {
        if (openNodes.isEmpty()) {
            throw new StreamWriteException(this, "The root value of an HCL file must be an object, not " + text + ".");
        }
        add(new Scalar(text));
        return this;
    }

    @Override
    protected void _verifyValueWrite(String description) {
        if (!context.writeValue()) {
            throw new StreamWriteException(this, "Cannot " + description + ": expected a property name.");
        }
    }

    // Scalars

    @Override
    public JsonGenerator writeString(@Nullable String text) {
        return text == null ? writeNull() : writeScalar(Escapes.quote(text));
    }

    @Override
    public JsonGenerator writeString(char[] buffer, int offset, int length) {
        return writeString(new String(buffer, offset, length));
    }

    @Override
    public JsonGenerator writeRawUTF8String(byte[] buffer, int offset, int length) {
        return writeUTF8String(buffer, offset, length);
    }

    @Override
    public JsonGenerator writeUTF8String(byte[] buffer, int offset, int length) {
        return writeString(new String(buffer, offset, length, StandardCharsets.UTF_8));
    }

    @Override
    public JsonGenerator writeRaw(String text) {
        return _reportUnsupportedOperation();
    }

    @Override
    public JsonGenerator writeRaw(String text, int offset, int length) {
        return _reportUnsupportedOperation();
    }

    @Override
    public JsonGenerator writeRaw(char[] text, int offset, int length) {
        return _reportUnsupportedOperation();
    }

    @Override
    public JsonGenerator writeRaw(char text) {
        return _reportUnsupportedOperation();
    }

    @Override
    public JsonGenerator writeRawValue(String expression) {
        return writeScalar(expression.lines().count() == 1 ? expression : "(" + expression + ")");
    }

    @Override
    public JsonGenerator writeRawValue(String text, int offset, int length) {
        return writeRawValue(text.substring(offset, offset + length));
    }

    @Override
    public JsonGenerator writeRawValue(char[] text, int offset, int length) {
        return writeRawValue(new String(text, offset, length));
    }

    @Override
    public JsonGenerator writeBinary(Base64Variant variant, byte[] data, int offset, int length) {
        return writeString(variant.encode(Arrays.copyOfRange(data, offset, offset + length)));
    }

    @Override
    public JsonGenerator writeNumber(short number) {
        return writeScalar(Short.toString(number));
    }

    @Override
    public JsonGenerator writeNumber(int number) {
        return writeScalar(Integer.toString(number));
    }

    @Override
    public JsonGenerator writeNumber(long number) {
        return writeScalar(Long.toString(number));
    }

    @Override
    public JsonGenerator writeNumber(@Nullable BigInteger number) {
        return number == null ? writeNull() : writeScalar(number.toString());
    }

    @Override
    public JsonGenerator writeNumber(double number) {
        return Double.isFinite(number) ? writeScalar(Double.toString(number)) : writeNumber(Double.toString(number));
    }

    @Override
    public JsonGenerator writeNumber(float number) {
        return Float.isFinite(number) ? writeScalar(Float.toString(number)) : writeNumber(Float.toString(number));
    }

    @Override
    public JsonGenerator writeNumber(@Nullable BigDecimal number) {
        return number == null ? writeNull() : writeScalar(number.toString());
    }

    @Override
    public JsonGenerator writeNumber(String number) {
        try {
            return writeNumber(new BigDecimal(number));
        } catch (NumberFormatException e) {
            throw new StreamWriteException(this, "HCL cannot represent the number " + number + ".", e);
        }
    }

    @Override
    public JsonGenerator writeBoolean(boolean value) {
        return writeScalar(Boolean.toString(value));
    }

    @Override
    public JsonGenerator writeNull() {
        return writeScalar("null");
    }

    // Remaining JsonGenerator methods

    @Override
    public Version version() {
        return HclFactory.VERSION;
    }

    @Override
    public TokenStreamContext streamWriteContext() {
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
    public Object streamWriteOutputTarget() {
        return output;
    }

    @Override
    public int streamWriteOutputBuffered() {
        return 0;
    }

    @Override
    public JacksonFeatureSet<StreamWriteCapability> streamWriteCapabilities() {
        return DEFAULT_TEXTUAL_WRITE_CAPABILITIES;
    }

    @Override
    public void flush() {
        try {
            output.flush();
        } catch (IOException e) {
            throw _wrapIOFailure(e);
        }
    }

    @Override
    protected void _closeInput() throws IOException {
        output.close();
    }

    @Override
    protected void _releaseBuffers() {}
}
