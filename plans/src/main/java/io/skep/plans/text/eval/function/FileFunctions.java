package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Text;
import java.nio.file.Files;
import java.util.List;

/** Functions that read files. {@link RootDirectory} defines how their paths are resolved. */
final class FileFunctions {

    private final RootDirectory directory;

    FileFunctions(RootDirectory directory) {
        this.directory = directory;
    }

    List<Function> all() {
        return List.of(
                Function.named("file")
                        .param(TEXT, "path")
                        .implementedBy(args -> new Text(directory.readText(args.text(0)))),
                Function.named("filebase64")
                        .param(TEXT, "path")
                        .implementedBy(args -> EncodingFunctions.base64(readBytes(args))),
                Function.named("fileexists")
                        .param(TEXT, "path")
                        .implementedBy(args -> new Bool(Files.isRegularFile(directory.resolve(args.text(0))))),
                hexDigestFunction("filemd5", "MD5"),
                hexDigestFunction("filesha1", "SHA-1"),
                hexDigestFunction("filesha256", "SHA-256"),
                hexDigestFunction("filesha512", "SHA-512"),
                base64DigestFunction("filebase64sha256", "SHA-256"),
                base64DigestFunction("filebase64sha512", "SHA-512"));
    }

    private Function hexDigestFunction(String name, String algorithm) {
        return Function.named(name)
                .param(TEXT, "path")
                .implementedBy(args -> HashFunctions.hexDigest(algorithm, readBytes(args)));
    }

    private Function base64DigestFunction(String name, String algorithm) {
        return Function.named(name)
                .param(TEXT, "path")
                .implementedBy(args -> HashFunctions.base64Digest(algorithm, readBytes(args)));
    }

    private byte[] readBytes(FunctionArguments args) {
        return directory.readBytes(args.text(0));
    }

    /** Returns whether a function's result depends on more than its arguments, so that a plan must store it. */
    static boolean readsExternalState(String name) {
        return name.startsWith("file")
                || List.of("plantimestamp", "pathexpand", "abspath").contains(name);
    }
}
