package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Functions that read files and operate on their paths. {@link RootDirectory} defines how paths are
 * resolved. The path separator is always {@code /}.
 */
final class FileFunctions {

    private final RootDirectory directory;

    FileFunctions(RootDirectory directory) {
        this.directory = directory;
    }

    List<Function> all() {
        return List.of(
                Function.named("basename").param(TEXT, "path").implementedBy(args -> new Text(baseName(args.text(0)))),
                Function.named("dirname").param(TEXT, "path").implementedBy(args -> new Text(dirName(args.text(0)))),
                Function.named("pathexpand")
                        .param(TEXT, "path")
                        .implementedBy(args -> new Text(RootDirectory.expandHome(args.text(0)))),
                Function.named("abspath").param(TEXT, "path").implementedBy(args -> new Text(toAbsolute(args.text(0)))),
                Function.named("fileset")
                        .param(TEXT, "path")
                        .param(TEXT, "pattern")
                        .implementedBy(this::fileSet),
                Function.named("file")
                        .param(TEXT, "path")
                        .implementedBy(args -> new Text(directory.readText(args.text(0)))),
                Function.named("filebase64")
                        .param(TEXT, "path")
                        .implementedBy(args -> EncodingFunctions.base64(readBytes(args))),
                Function.named("fileexists")
                        .param(TEXT, "path")
                        .implementedBy(args -> new Bool(Inspection.isFile(directory.resolve(args.text(0))))),
                hexDigestFunction("filemd5", "MD5"),
                hexDigestFunction("filesha1", "SHA-1"),
                hexDigestFunction("filesha256", "SHA-256"),
                hexDigestFunction("filesha512", "SHA-512"),
                base64DigestFunction("filebase64sha256", "SHA-256"),
                base64DigestFunction("filebase64sha512", "SHA-512"));
    }

    private static String baseName(String path) {
        String trimmed = path.replaceAll("/+$", "");
        if (trimmed.isEmpty()) {
            return path.isEmpty() ? "." : "/";
        }
        return trimmed.substring(trimmed.lastIndexOf('/') + 1);
    }

    private static String dirName(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "." : normalize(path.substring(0, slash + 1));
    }

    /** Normalizes a path lexically, without accessing the file system. */
    private static String normalize(String path) {
        boolean isAbsolute = path.startsWith("/");
        List<String> parts = new ArrayList<>();
        for (String part : path.split("/", -1)) {
            boolean isParent = part.equals("..");
            if (isParent && !parts.isEmpty() && !parts.getLast().equals("..")) {
                parts.removeLast();
            } else if (!part.isEmpty() && !part.equals(".") && !(isParent && isAbsolute)) {
                parts.add(part);
            }
        }
        String joined = (isAbsolute ? "/" : "") + String.join("/", parts);
        return joined.isEmpty() ? "." : joined;
    }

    private String toAbsolute(String path) {
        return normalize(path.startsWith("/") ? path : directory.path() + "/" + path);
    }

    /** Returns the files under a directory whose relative path matches a glob pattern. */
    private Value fileSet(FunctionArguments args) {
        Path start = Inspection.dependOn(directory.resolve(args.text(0)));
        Pattern pattern = compileGlob(args.text(1));
        TreeSet<String> matches = new TreeSet<>();
        if (!Files.isDirectory(start)) {
            return new Unique(matches);
        }
        try (Stream<Path> paths = Files.walk(start)) {
            int visitedCount = 0;
            for (Iterator<Path> iterator = paths.iterator(); iterator.hasNext(); ) {
                Path file = iterator.next();
                if (Inspection.isActive() && Files.isDirectory(file)) {
                    Inspection.dependOn(file);
                }
                ValueLimits.checkElementCount(visitedCount++);
                String path = start.relativize(file).toString().replace('\\', '/');
                if (pattern.matches(path) && Files.isRegularFile(file)) {
                    matches.add(path);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw OperandException.invalidArgument(
                    0, "Cannot read directory \"" + args.text(0) + "\": " + e.getMessage() + ".");
        }
        return new Unique(matches);
    }

    /**
     * Compiles a glob. {@code *} and {@code ?} match within one directory, <code>**</code> matches across directories,
     * and <code>{a,b}</code> and {@code [a-c]} match alternatives.
     */
    private static Pattern compileGlob(String glob) {
        StringBuilder regex = new StringBuilder("(?s)");
        int braceDepth = 0;
        for (int position = 0; position < glob.length(); position++) {
            char c = glob.charAt(position);
            if (glob.startsWith("**/", position)) {
                regex.append("(?:.*/)?");
                position += 2;
            } else if (glob.startsWith("**", position)) {
                regex.append(".*");
                position++;
            } else if (c == '[') {
                int end = glob.indexOf(']', position);
                if (end < 0) {
                    throw OperandException.invalidArgument(1, "The pattern has an unclosed bracket.");
                }
                regex.append(glob.substring(position, end + 1).replace("\\", "\\\\"));
                position = end;
            } else {
                braceDepth += c == '{' ? 1 : c == '}' ? -1 : 0;
                regex.append(
                        switch (c) {
                            case '*' -> "[^/]*";
                            case '?' -> "[^/]";
                            case '{' -> "(?:";
                            case '}' -> ")";
                            case ',' -> braceDepth > 0 ? "|" : ",";
                            default -> Pattern.quote(String.valueOf(c));
                        });
            }
        }
        try {
            return Pattern.compile(regex.toString());
        } catch (PatternSyntaxException e) {
            throw OperandException.invalidArgument(1, "The pattern is not a valid glob, such as \"conf/**/*.json\".");
        }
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
}
