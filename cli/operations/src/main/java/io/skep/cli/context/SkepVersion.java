package io.skep.cli.context;

import io.skep.cli.terminal.JsonWriter;

/** The version of this build of skep. */
public final class SkepVersion {
    /**
     * The version number, which must match the POM. It is a constant because finding a resource in the jar takes longer
     * than the rest of {@code skep version}.
     */
    public static final String NUMBER = "0.8.0";

    private SkepVersion() {}

    /** Returns the output of {@code skep version}: skep's version, the platform and the Java version. */
    public static String text() {
        return "skep v" + NUMBER + "\non " + System.getProperty("os.name") + " " + System.getProperty("os.arch")
                + ", Java " + System.getProperty("java.version");
    }

    /** Returns the output of {@code skep version -json}. */
    public static String json() {
        return JsonWriter.toJson(JsonWriter.object()
                .with("skep_version", NUMBER)
                .with("platform", System.getProperty("os.name") + "_" + System.getProperty("os.arch"))
                .with("java_version", System.getProperty("java.version")));
    }
}
