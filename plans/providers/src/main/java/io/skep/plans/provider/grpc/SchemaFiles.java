package io.skep.plans.provider.grpc;

import com.google.protobuf.ByteString;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.SchemaCache;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The files in which providers' schemas are cached. Each is a message with the fields below. */
public final class SchemaFiles implements SchemaCache {
    static final int PROTOCOL = 1;
    static final int RESPONSE = 2;
    static final int IDENTITIES = 3;

    @Override
    public Optional<ProviderSchema> read(Path file, String version) {
        return Optional.of(content(file)).filter(cached -> cached.has(RESPONSE)).map(cached -> schema(cached, version));
    }

    /** Returns the content of a file, which is empty if it cannot be read. */
    static ProtoMessage content(Path file) {
        try (InputStream bytes = Files.newInputStream(file)) {
            return ProtoMessage.parse(ByteString.readFrom(bytes));
        } catch (IOException | UncheckedIOException _) {
            return ProtoMessage.EMPTY; // The next run asks the provider instead.
        }
    }

    static PluginSchema schema(ProtoMessage content, String version) {
        return new PluginSchema(
                version, (int) content.number(PROTOCOL), content.message(RESPONSE), content.message(IDENTITIES));
    }
}
