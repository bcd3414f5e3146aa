package io.skep.provision.engine.installer.debian;

import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.facts.HostFacts;

/**
 * Docker's repository of packages for Debian or Ubuntu, or a mirror of it. Addresses, parts and the key's fingerprint: Docker's guide "Install Docker
 * Engine on Debian". How apt is told of it: sources.list(5), "deb822-style format".
 *
 * @param url of the folder that holds {@code dists} and the key {@code gpg}
 * @param suite the release it is for: {@code bookworm}
 * @param channel the part of it: {@code stable}, {@code test}
 * @param fingerprint of the one key that may sign it, 40 digits
 */
public record AptRepository(String url, String suite, String channel, String fingerprint) {

    /** What apt is told of it, on a host. */
    public static final String LIST = "/etc/apt/sources.list.d/skep-docker.sources";

    static final String KEYRING = "/etc/apt/keyrings/skep-docker.gpg";

    private static final String DOCKERS_KEY = "9DC858229FC7DD38854AE2D88D81803C0EBFCD88";

    /** The one for such a host. */
    static AptRepository of(DockerRepository docker, HostFacts facts) {
        return new AptRepository(
                docker.url(facts.system()), facts.codename(), docker.channel(), docker.key(DOCKERS_KEY));
    }

    /** Only the key with the fingerprint counts for apt, whatever else its file holds. */
    String list() {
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
