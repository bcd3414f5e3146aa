package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.NULLABLE;
import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.hcl.codec.YamlEncoder;
import io.skep.plans.text.eval.function.decoder.CsvDecoder;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.eval.function.decoder.YamlDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Text;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Functions that encode and decode Base64, JSON, YAML, CSV and URLs. */
public final class EncodingFunctions {

    static final List<Function> ALL = List.of(
            Function.named("jsonencode")
                    .param(NULLABLE, "val")
                    .implementedBy(args -> new Text(JsonEncoder.encode(args.get(0)))),
            Function.named("jsondecode").param(TEXT, "str").implementedBy(args -> JsonDecoder.decode(args.text(0))),
            Function.named("yamlencode")
                    .param(NULLABLE, "value")
                    .implementedBy(args -> new Text(YamlEncoder.encode(args.get(0)))),
            Function.named("yamldecode").param(TEXT, "src").implementedBy(args -> YamlDecoder.decode(args.text(0))),
            Function.named("csvdecode").param(TEXT, "str").implementedBy(args -> CsvDecoder.decode(args.text(0))),
            Function.named("base64encode")
                    .param(TEXT, "str")
                    .implementedBy(args -> base64(args.text(0).getBytes(StandardCharsets.UTF_8))),
            Function.named("base64decode")
                    .param(TEXT, "str")
                    .implementedBy(args -> new Text(decodeText(args, StandardCharsets.UTF_8))),
            Function.named("base64gzip")
                    .param(TEXT, "str")
                    .implementedBy(args -> base64(gzip(args.text(0).getBytes(StandardCharsets.UTF_8)))),
            Function.named("base64gunzip").param(TEXT, "str").implementedBy(EncodingFunctions::gunzip),
            Function.named("urldecode").param(TEXT, "str").implementedBy(EncodingFunctions::urlDecode),
            Function.named("textencodebase64")
                    .param(TEXT, "string")
                    .param(TEXT, "encoding")
                    .implementedBy(EncodingFunctions::encodeText),
            Function.named("textdecodebase64")
                    .param(TEXT, "source")
                    .param(TEXT, "encoding")
                    .implementedBy(args -> new Text(decodeText(args, charset(args)))),
            Function.named("urlencode").param(TEXT, "str").implementedBy(args -> new Text(urlEncode(args.text(0)))));

    private EncodingFunctions() {}

    /** Returns the result of {@code urlencode}. */
    public static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("%7E", "~")
                .replace("*", "%2A");
    }

    static Value base64(byte[] bytes) {
        return new Text(Base64.getEncoder().encodeToString(bytes));
    }

    private static byte[] gzip(byte[] bytes) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(compressed)) {
            zip.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot compress in memory", e);
        }
        return compressed.toByteArray();
    }

    private static Value gunzip(FunctionArguments args) {
        try (InputStream zip =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(args.text(0))))) {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            for (byte[] chunk = zip.readNBytes(65_536); chunk.length > 0; chunk = zip.readNBytes(65_536)) {
                text.writeBytes(chunk);
                ValueLimits.checkStringLength(text.size());
            }
            return new Text(text.toString(StandardCharsets.UTF_8));
        } catch (IOException | IllegalArgumentException _) {
            throw OperandException.invalidArgument(0, "The string is not Base64 of data that gzip has compressed.");
        }
    }

    private static Value urlDecode(FunctionArguments args) {
        try {
            return new Text(URLDecoder.decode(args.text(0), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            throw OperandException.invalidArgument(0, "Each \"%\" must be followed by two hexadecimal digits.");
        }
    }

    private static Value encodeText(FunctionArguments args) {
        Charset charset = charset(args);
        try {
            ByteBuffer bytes = charset.newEncoder().encode(CharBuffer.wrap(args.text(0)));
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            return base64(copy);
        } catch (CharacterCodingException e) {
            throw OperandException.invalidArgument(
                    0, "The string contains characters that cannot be encoded in " + charset.name() + ".");
        } catch (UnsupportedOperationException e) {
            throw OperandException.invalidArgument(1, charset.name() + " is supported only for decoding.");
        }
    }

    private static Charset charset(FunctionArguments args) {
        try {
            return Charset.forName(args.text(1));
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw OperandException.invalidArgument(
                    1, "The encoding is not supported. Use an IANA name, such as UTF-16LE.");
        } catch (IllegalArgumentException e) {
            throw OperandException.invalidArgument(1, "An encoding name is required, such as UTF-16LE.");
        }
    }

    private static String decodeText(FunctionArguments args, Charset charset) {
        String base64 = args.text(0).replace("\n", "").replace("\r", "");
        try {
            if (base64.length() % 4 != 0) {
                throw OperandException.invalidArgument(
                        0, "Invalid Base64: the length must be padded with \"=\" to a multiple of 4.");
            }
            byte[] bytes = Base64.getDecoder().decode(base64);
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IllegalArgumentException e) {
            throw OperandException.invalidArgument(0, "The string is not valid Base64.");
        } catch (CharacterCodingException e) {
            throw OperandException.invalidArgument(0, "The decoded data is not valid " + charset.name() + " text.");
        }
    }
}
