package io.skep.plans.provider.install;

import java.util.Locale;

/** One version of a provider, for this machine's platform. */
record ProviderRelease(ProviderSource source, ProviderVersion version) {

    /** Go's names for the operating system and the architecture, such as {@code linux_amd64}. */
    static final String PLATFORM = platform();

    private static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT).replaceFirst(" .*", "");
        String architecture = System.getProperty("os.arch");
        return (system.equals("mac") ? "darwin" : system) + "_"
                + switch (architecture) {
                    case "x86_64" -> "amd64";
                    case "aarch64" -> "arm64";
                    case "x86", "i386" -> "386";
                    default -> architecture;
                };
    }

    String zipName() {
        return "terraform-provider-" + source.type() + "_" + version + "_" + PLATFORM + ".zip";
    }

    @Override
    public String toString() {
        return source + " " + version;
    }
}
