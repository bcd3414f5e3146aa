package io.skep.swarm.image.context;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Converts between paths and the bytes of their names, whatever the locale. Java decodes a name with the locale's
 * charset, which loses bytes, but a path's URI keeps them.
 */
public final class FileNames {
    private FileNames() {}

    /** Resolves a path that is written in the topology, and therefore in UTF-8. */
    public static Path resolve(Path directory, String path) {
        Path result = path.startsWith("/") ? Path.of("/") : directory;
        for (String name : path.split("/", -1)) {
            if (!name.isEmpty()) {
                String escaped = HexFormat.of().withPrefix("%").formatHex(name.getBytes(StandardCharsets.UTF_8));
                result =
                        result.resolve(Path.of(URI.create("file:///" + escaped)).getFileName());
            }
        }
        return result;
    }

    /** Returns the bytes of a path, each as one character. */
    static String bytesOf(Path path) {
        String text = path.toString();
        int plain = 0;
        while (plain < text.length() && text.charAt(plain) < 0x80 && text.charAt(plain) != '?') {
            plain++;
        }
        if (plain == text.length()) {
            return text;
        }
        String escaped = Path.of("/").resolve(path).toUri().getRawPath();
        // The URI of an existing directory ends with a slash.
        String bytes = URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
                .replaceFirst("/\\z", text.endsWith("/") ? "/" : "");
        return path.isAbsolute() ? bytes : bytes.substring(1);
    }

    /** Returns a path as UTF-8 text, with a replacement character for each invalid byte. */
    static String textOf(Path path) {
        return textOf(bytesOf(path));
    }

    static String textOf(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    static boolean isUtf8(Path path) {
        return bytesOf(path)
                .equals(new String(textOf(path).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }
}
