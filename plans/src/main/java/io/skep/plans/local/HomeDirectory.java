package io.skep.plans.local;

import java.nio.file.Path;
import java.util.Map;

/** The directory that {@code ~} stands for. */
public final class HomeDirectory {

    private HomeDirectory() {}

    /** Returns {@code HOME} if it is set, as shells do. Java's own {@code user.home} ignores it. */
    public static Path of(Map<String, String> environment) {
        String home = environment.getOrDefault("HOME", "");
        return Path.of(home.isEmpty() ? System.getProperty("user.home") : home).toAbsolutePath();
    }

    /**
     * Returns skep's cache directory, which all of a user's topologies share: {@code skep} in XDG_CACHE_HOME, or {@code
     * ~/.cache/skep}.
     */
    public static Path cacheDirectory(Map<String, String> environment) {
        String configured = environment.getOrDefault("XDG_CACHE_HOME", "");
        return (configured.isEmpty() ? of(environment).resolve(".cache") : Path.of(configured)).resolve("skep");
    }
}
