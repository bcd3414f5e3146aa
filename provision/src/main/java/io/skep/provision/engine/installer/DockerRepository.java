package io.skep.provision.engine.installer;

import io.skep.provision.engine.spec.EngineSpec;
import java.util.Locale;

/**
 * Docker's package repository as configured in an engine's spec, independent of the package format.
 *
 * @param channel the release channel, {@code stable} or {@code test}
 * @param mirror the URL of a mirror for the host's operating system; empty for Docker's own server
 * @param fingerprint the 40-digit fingerprint of the only key that may sign the mirror; empty for Docker's own server
 */
public record DockerRepository(String channel, String mirror, String fingerprint) {

    /** The repository that is used when none is configured. */
    public static final DockerRepository DEFAULT = of(EngineSpec.NONE);

    private static final String SERVER = "https://download.docker.com/linux/";

    public DockerRepository {
        mirror = mirror.replaceFirst("/+$", "");
        fingerprint = fingerprint.replace(" ", "").toUpperCase(Locale.ROOT);
    }

    /** Reads the repository from a spec whose values are all known. */
    public static DockerRepository of(EngineSpec spec) {
        EngineSpec.Repository configured = spec.repository();
        return new DockerRepository(
                configured.channel().known().orElse("stable"),
                configured.url().known().orElse(""),
                configured.fingerprint().known().orElse(""));
    }

    /** Returns the repository URL, given the operating system's directory name on Docker's server. */
    public String url(String directory) {
        return mirror.isEmpty() ? SERVER + directory : mirror;
    }

    /**
     * Returns the fingerprint of the trusted signing key: the mirror's if there is a mirror, otherwise {@code
     * dockerFingerprint}.
     */
    public String signingKey(String dockerFingerprint) {
        return mirror.isEmpty() ? dockerFingerprint : fingerprint;
    }

    /** Describes the package source for messages. */
    public String description() {
        return mirror.isEmpty() ? "Docker's own packages" : "the packages at " + mirror;
    }
}
