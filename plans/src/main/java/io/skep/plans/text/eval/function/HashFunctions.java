package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.Digests;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Text;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Hash functions, and name-based UUIDs (RFC 9562, section 5.5). */
final class HashFunctions {

    /** The namespaces listed in RFC 9562, section 6.6. */
    private static final Map<String, String> NAMESPACES = Map.of(
            "dns", "6ba7b810-9dad-11d1-80b4-00c04fd430c8",
            "url", "6ba7b811-9dad-11d1-80b4-00c04fd430c8",
            "oid", "6ba7b812-9dad-11d1-80b4-00c04fd430c8",
            "x500", "6ba7b814-9dad-11d1-80b4-00c04fd430c8");

    static final List<Function> ALL = List.of(
            Function.named("md5").param(TEXT, "str").implementedBy(args -> hexDigest("MD5", utf8Bytes(args))),
            Function.named("sha1").param(TEXT, "str").implementedBy(args -> hexDigest("SHA-1", utf8Bytes(args))),
            Function.named("sha256").param(TEXT, "str").implementedBy(args -> hexDigest("SHA-256", utf8Bytes(args))),
            Function.named("sha512").param(TEXT, "str").implementedBy(args -> hexDigest("SHA-512", utf8Bytes(args))),
            Function.named("base64sha256")
                    .param(TEXT, "str")
                    .implementedBy(args -> base64Digest("SHA-256", utf8Bytes(args))),
            Function.named("base64sha512")
                    .param(TEXT, "str")
                    .implementedBy(args -> base64Digest("SHA-512", utf8Bytes(args))),
            Function.named("uuidv5")
                    .param(TEXT, "namespace")
                    .param(TEXT, "name")
                    .implementedBy(HashFunctions::uuidV5));

    private HashFunctions() {}

    static Value hexDigest(String algorithm, byte[] bytes) {
        return new Text(Digests.hex(algorithm, bytes));
    }

    static Value base64Digest(String algorithm, byte[] bytes) {
        return new Text(Base64.getEncoder().encodeToString(Digests.of(algorithm, bytes)));
    }

    private static byte[] utf8Bytes(FunctionArguments args) {
        return args.text(0).getBytes(StandardCharsets.UTF_8);
    }

    private static Value uuidV5(FunctionArguments args) {
        UUID namespace = parseNamespace(args.text(0));
        byte[] name = args.text(1).getBytes(StandardCharsets.UTF_8);
        ByteBuffer input = ByteBuffer.allocate(Long.BYTES * 2 + name.length)
                .putLong(namespace.getMostSignificantBits())
                .putLong(namespace.getLeastSignificantBits())
                .put(name);
        ByteBuffer digest = ByteBuffer.wrap(Digests.of("SHA-1", input.array()));
        long highBits = (digest.getLong() & ~0xF000L) | 0x5000L;
        long lowBits = (digest.getLong() & 0x3FFFFFFFFFFFFFFFL) | 0x8000000000000000L;
        return new Text(new UUID(highBits, lowBits).toString());
    }

    private static UUID parseNamespace(String name) {
        try {
            UUID namespace = UUID.fromString(NAMESPACES.getOrDefault(name, name));
            if (name.length() == namespace.toString().length() || NAMESPACES.containsKey(name)) {
                return namespace;
            }
        } catch (IllegalArgumentException e) {
            throw OperandException.invalidArgument(0, "The namespace must be a UUID or one of dns, url, oid and x500.");
        }
        throw OperandException.invalidArgument(0, "The namespace must be a UUID or one of dns, url, oid and x500.");
    }
}
