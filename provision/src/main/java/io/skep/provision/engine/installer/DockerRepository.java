package io.skep.provision.engine.installer;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSource;
import java.util.Locale;

/**
 * Docker's repository of packages as an engine's spec names it, whatever the kind of packages.
 *
 * @param channel the part of it: {@code stable}, {@code test}
 * @param mirror the address of a mirror for the host's system; empty for Docker's own server
 * @param fingerprint of the one key that may sign the mirror, 40 digits; empty for Docker's own server
 */
public record DockerRepository(String channel, String mirror, String fingerprint) {

    /** Where nothing is written of it. */
    public static final DockerRepository USUAL = new DockerRepository("stable", "", "");

    private static final String SERVER = "https://download.docker.com/linux/";

    public DockerRepository {
        mirror = mirror.replaceFirst("/+$", "");
        fingerprint = fingerprint.replace(" ", "").toUpperCase(Locale.ROOT);
    }

    /** The one of a spec whose values are all known. */
    public static DockerRepository of(Entries spec) {
        Entries written = Values.entriesOf(spec, EngineSource.REPOSITORY);
        return new DockerRepository(
                Values.textOf(written, EngineSource.CHANNEL).orElse(USUAL.channel),
                Values.textOf(written, EngineSource.URL).orElse(""),
                Values.textOf(written, EngineSource.FINGERPRINT).orElse(""));
    }

    /** Where it is, for a system that has a folder of that name on Docker's server. */
    public String url(String folder) {
        return mirror.isEmpty() ? SERVER + folder : mirror;
    }

    /** The key that may sign it, where Docker signs with {@code dockers}. */
    public String key(String dockers) {
        return mirror.isEmpty() ? dockers : fingerprint;
    }

    /** Where its packages come from, for people. */
    public String shown() {
        return mirror.isEmpty() ? "Docker's own packages" : "the packages at " + mirror;
    }
}
