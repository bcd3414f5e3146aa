package io.skep.plans.text.jackson;

import java.io.DataInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.FormatSchema;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.Version;
import tools.jackson.core.base.TextualTSFactory;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.io.IOContext;

/**
 * Creates HCL parsers and generators for Jackson's streaming API and for {@link HclMapper}. Immutable and thread-safe.
 */
public final class HclFactory extends TextualTSFactory {
    static final Version VERSION = new Version(0, 1, 0, null, "io.skep", "plans-hcl");

    private static final long serialVersionUID = 1L;

    private final transient @Nullable Evaluation evaluation;

    /** Creates a factory that returns expressions with variables or function calls as template strings. */
    public HclFactory() {
        this(new HclFactoryBuilder());
    }

    /** Creates a factory that evaluates expressions. */
    public HclFactory(Evaluation evaluation) {
        this(new HclFactoryBuilder().evaluation(evaluation));
    }

    HclFactory(HclFactoryBuilder builder) {
        super(builder);
        this.evaluation = builder.evaluation();
    }

    @Nullable
    Evaluation evaluation() {
        return evaluation;
    }

    @Override
    public HclFactoryBuilder rebuild() {
        return new HclFactoryBuilder(this);
    }

    @Override
    public HclFactory copy() {
        return rebuild().build();
    }

    @Override
    public TokenStreamFactory snapshot() {
        return this;
    }

    @Override
    public Version version() {
        return VERSION;
    }

    @Override
    public String getFormatName() {
        return "HCL";
    }

    @Override
    public boolean canParseAsync() {
        return false;
    }

    @Override
    public boolean canUseSchema(FormatSchema schema) {
        return false;
    }

    @Override
    protected JsonParser _createParser(ObjectReadContext readContext, IOContext ioContext, InputStream input) {
        try {
            byte[] content = input.readAllBytes();
            return _createParser(readContext, ioContext, content, 0, content.length);
        } catch (IOException e) {
            throw JacksonIOException.construct(e, null);
        }
    }

    @Override
    protected JsonParser _createParser(ObjectReadContext readContext, IOContext ioContext, Reader input) {
        try {
            return newParser(readContext, ioContext, input.readAllAsString());
        } catch (IOException e) {
            throw JacksonIOException.construct(e, null);
        }
    }

    @Override
    protected JsonParser _createParser(
            ObjectReadContext readContext, IOContext ioContext, byte[] content, int offset, int length) {
        try {
            return newParser(
                    readContext,
                    ioContext,
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(content, offset, length))
                            .toString());
        } catch (CharacterCodingException e) {
            throw new StreamReadException(null, "The input is not valid UTF-8.", null, e);
        }
    }

    @Override
    protected JsonParser _createParser(
            ObjectReadContext readContext,
            IOContext ioContext,
            char[] content,
            int offset,
            int length,
            boolean recyclable) {
        return newParser(readContext, ioContext, new String(content, offset, length));
    }

    @Override
    protected JsonParser _createParser(ObjectReadContext readContext, IOContext ioContext, DataInput input) {
        return _unsupported();
    }

    private HclParser newParser(ObjectReadContext readContext, IOContext ioContext, String text) {
        return new HclParser(
                readContext, ioContext, readContext.getStreamReadFeatures(_streamReadFeatures), text, evaluation);
    }

    @Override
    protected JsonGenerator _createGenerator(ObjectWriteContext writeContext, IOContext ioContext, Writer output) {
        return new HclGenerator(
                writeContext, ioContext, writeContext.getStreamWriteFeatures(_streamWriteFeatures), output);
    }

    @Override
    protected JsonGenerator _createUTF8Generator(
            ObjectWriteContext writeContext, IOContext ioContext, OutputStream output) {
        return _createGenerator(writeContext, ioContext, _createWriter(ioContext, output, JsonEncoding.UTF8));
    }
}
