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
}
