package io.skep.plans.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Opens a directory of class-path resources as a path, whether it is on disk or in a jar. Read its files with {@link
 * io.skep.plans.text.UserFiles}: if a thread is interrupted during any other read, the jar is closed for all threads.
 */
public final class ClassPathDirectory {

    /** A jar stays open until skep exits, as it does in its class loader. */
    private static final Map<String, Path> OPENED = new ConcurrentHashMap<>();

    /** Keeps a query of a file's attributes from reading the jar for extended timestamps, which can be interrupted. */
    private static final Map<String, String> ZIP_OPTIONS = Map.of("zipinfo-time", "false");

    private ClassPathDirectory() {}

    /** Returns the directory with a name that {@link Class#getResource} finds. */
    public static Path of(Class<?> owner, String name) {
        URL url = Objects.requireNonNull(owner.getResource(name), () -> name + " is missing from the class path");
        return OPENED.computeIfAbsent(url.toString(), _ -> open(url));
    }

    private static Path open(URL url) {
        try {
            return url.openConnection() instanceof JarURLConnection jar
                    ? FileSystems.newFileSystem(Path.of(jar.getJarFileURL().toURI()), ZIP_OPTIONS)
                            .getPath("/" + jar.getEntryName())
                    : Path.of(url.toURI());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + url, e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
