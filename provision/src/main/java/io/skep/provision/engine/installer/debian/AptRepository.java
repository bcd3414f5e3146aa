package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Scripts;
import io.skep.plans.text.Digests;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/**
 * Docker's apt repository for Debian or Ubuntu, or a mirror of it. The URLs, channels and key fingerprint come from
 * Docker's guide "Install Docker Engine on Debian". The sources file uses the "deb822-style format" of sources.list(5).
 *
 * <p>apt rejects all of its sources if two entries for one URL differ in their keys, and the host's owner may list this
 * repository too, before or after skep. So skep's entry names a file that contains the URL (apt-transport-mirror(1)).
 * To apt, that is another repository, which conflicts with no entry and keeps its own key.
 *
 * @param url the URL of the directory that contains {@code dists} and the key {@code gpg}
 * @param suite the release codename, such as {@code bookworm}
 * @param channel the release channel, {@code stable} or {@code test}
 * @param fingerprint the 40-digit fingerprint of the only key that may sign the repository
 */
public record AptRepository(String url, String suite, String channel, String fingerprint) {

    private static final String DNS_CHECK_SCRIPT = """
            apt-config dump | grep -qiE '^Acquire::https?::(.*::)?Proxy' && exit 0
            [ -n "$http_proxy$https_proxy" ] && exit 0
            timeout 5 getent ahosts SERVER > /dev/null || echo SERVER
            """;

    private static final String SOURCES_FILE = "/etc/apt/sources.list.d/skep-docker.sources";
    private static final String KEYRING = "/etc/apt/keyrings/skep-docker.gpg";
    private static final String URL_FILE_PREFIX = "/etc/apt/skep-docker-url-";

    private static final String FUNCTIONS = "list=" + SOURCES_FILE + " key=" + KEYRING + " url_files=" + URL_FILE_PREFIX
            + "\n" + Scripts.load(AptRepository.class, "docker-repository.sh")
            + Scripts.load(AptRepository.class, "disabled-sources-migration.sh");

    /** Removes skep's entry, if the host has one, and gives back the owner's entries that skep has disabled. */
    static final Command REMOVE = PackageScript.of(FUNCTIONS + "remove_repository\n");

    /**
     * Gives back the owner's entries that skep has disabled, which then take the place of skep's. Otherwise skep's
     * entry stays, because a rollback may need its packages.
     */
    static final Command GIVE_BACK =
            PackageScript.of(FUNCTIONS + "[ -z \"$(set_aside_earlier)\" ] || remove_repository\n");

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
                # Written by skep for %s; changes made here are lost.
                Types: deb
                URIs: mirror+file:%s
                Suites: %s
                Components: %s
                Signed-By: %s %s
                Check-Valid-Until: yes""".formatted(url, urlFile(), suite, channel, KEYRING, fingerprint);
    }

    /** apt names its indexes after this file, so another URL or key never finds those of an earlier one. */
    private String urlFile() {
        byte[] identity = (url + " " + fingerprint).getBytes(StandardCharsets.UTF_8);
        return URL_FILE_PREFIX + Digests.hex("SHA-256", identity).substring(0, 8);
    }

    /**
     * Builds the script that adds the repository to apt. The key is trusted only if it has the pinned fingerprint. The
     * repository stays in apt's sources only if its indexes are signed by that key and have not expired, and if apt
     * accepts it together with all other sources. Unless an update is forced, the script does nothing if the repository
     * is there and the package indexes, including the distribution's, are less than a day old.
     */
    String prepareScript(boolean forceUpdate) {
        String updateScript = forceUpdate ? "apt update\n" : """
                if [ "$(cat "$list" 2> /dev/null)" = "$wanted" ] && apt-cache madison docker-ce | grep -qF "$url_file "; then
                %1$sfi
                (
                %1$sapt update
                )
                """.formatted(AptScript.EXIT_IF_INDEXES_RECENT);
        return "umask 022"
                + "\nurl=" + Command.quote(url)
                + "\nurl_file=" + urlFile()
                + "\npinned=" + fingerprint
                + "\nwanted=" + Command.quote(sourcesEntry())
                + "\nrefused=" + EngineInstaller.SOURCE_REFUSED
                + "\n" + FUNCTIONS + updateScript + "add_repository\n";
    }

    /**
     * Returns this repository's lines of a listing by {@code apt-cache madison}, because another entry may have another
     * channel or key. If the repository could not be reached, the listing has none, and is returned whole.
     */
    String ownLines(String listing) {
        String own =
                listing.lines().filter(line -> line.contains(urlFile() + " ")).collect(Collectors.joining("\n"));
        return own.isEmpty() ? listing : own;
    }

    /** Returns a script that prints the URL's host name if it cannot be resolved and no proxy is configured. */
    static String dnsCheck(String url) {
        String server = url.replaceFirst("^[a-z]+:/+", "").replaceFirst("[:/].*", "");
        return url.startsWith("file:") ? "exit 0\n" : DNS_CHECK_SCRIPT.replace("SERVER", Command.quote(server));
    }
}
