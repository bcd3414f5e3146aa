package io.skep.provision.engine.installer.debian;

import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.facts.HostFacts;

/**
 * Docker's apt repository for Debian or Ubuntu, or a mirror of it. The URLs, channels and key fingerprint come from
 * Docker's guide "Install Docker Engine on Debian". The sources file uses the "deb822-style format" of sources.list(5).
 *
 * @param url the URL of the directory that contains {@code dists} and the key {@code gpg}
 * @param suite the release codename, such as {@code bookworm}
 * @param channel the release channel, {@code stable} or {@code test}
 * @param fingerprint the 40-digit fingerprint of the only key that may sign the repository
 */
public record AptRepository(String url, String suite, String channel, String fingerprint) {

    /** The path of the apt sources file on a host. */
    public static final String SOURCES_FILE = "/etc/apt/sources.list.d/skep-docker.sources";

    static final String KEYRING = "/etc/apt/keyrings/skep-docker.gpg";

    private static final String DOCKER_FINGERPRINT = "9DC858229FC7DD38854AE2D88D81803C0EBFCD88";

    /** Returns the repository for the host's distribution and release. */
    static AptRepository of(DockerRepository docker, HostFacts facts) {
        return new AptRepository(
                docker.url(facts.system()), facts.codename(), docker.channel(), docker.signingKey(DOCKER_FINGERPRINT));
    }

    /**
     * Returns the contents of the sources file. It makes apt trust only the key with the pinned fingerprint, even if
     * the keyring contains others.
     */
    String sourcesEntry() {
        return """
                # Written by skep; changes made here are lost.
                Types: deb
                URIs: %s
                Suites: %s
                Components: %s
                Signed-By: %s %s
                Check-Valid-Until: yes""".formatted(url, suite, channel, KEYRING, fingerprint);
    }
}
