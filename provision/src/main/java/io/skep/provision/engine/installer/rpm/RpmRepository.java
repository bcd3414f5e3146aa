package io.skep.provision.engine.installer.rpm;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;

/**
 * Docker's RPM repository, or a mirror of it. The signing key is downloaded once and accepted only if it has the pinned
 * fingerprint. Docker's fingerprint is published in <a href="https://docs.docker.com/engine/install/centos/">Install
 * Docker Engine</a>.
 *
 * @param url the URL of the directory that contains a subdirectory for each release, and the key {@code gpg}
 * @param channel the release channel, {@code stable} or {@code test}
 * @param fingerprint the key's fingerprint, without spaces
 * @param fallbackUrl a second repository with the same key, for the versions that the first one lacks
 */
record RpmRepository(String url, String channel, String fingerprint, Optional<String> fallbackUrl) {

    private static final String DOCKER_FINGERPRINT = "060A61C51B558A7F742B77AAC52FEB6B621E9F35";
    private static final String KEY_DIRECTORY = "/etc/pki/rpm-gpg";
    private static final String REPO_FILE = "/etc/yum.repos.d/skep-docker.repo";

    /**
     * Writes the repository's file, and takes that back if the repository cannot be read, because every later command of
     * the package manager would fail on it. The host's other repositories have their own IDs and cannot conflict with it.
     * One of them that is down is left out of the trial.
     */
    private static final String TRY_REPOSITORY = """
            former=$(cat "$list" 2> /dev/null)
            if [ "$former" != "$wanted" ]; then
              printf '%s\\n' "$wanted" > "$list"
              if ! "$tool" -y --disablerepo='*' --enablerepo='skep-docker*' makecache; then
                if [ -n "$former" ]; then printf '%s\\n' "$former" > "$list"; else rm -f "$list" "$key"; fi
                echo "E: $url cannot be read, and the host's repositories are as they were"
                exit 1
              fi
            fi
            """;

    /** The script line that removes the repository and its keys from a host. */
    static final String REMOVE_SCRIPT = "rm -f " + REPO_FILE + " " + KEY_DIRECTORY + "/RPM-GPG-KEY-skep-docker-*\n";

    /**
     * Returns the repository for a system, given its directory on Docker's server: {@code centos}, {@code rhel} or
     * {@code fedora}.
     */
    static RpmRepository of(DockerRepository docker, String directory) {
        return new RpmRepository(
                docker.url(directory), docker.channel(), docker.signingKey(DOCKER_FINGERPRINT), Optional.empty());
    }

    /**
     * Returns the repository for the rebuilds of RHEL: Docker's RHEL repository, with its CentOS repository as a
     * fallback unless a mirror is set. Docker stops publishing for a CentOS release years before it stops for the
     * matching RHEL release. But the CentOS repository goes back to older engine versions, which a pinned version or a
     * rollback may need.
     */
    static RpmRepository ofRebuilds(DockerRepository docker) {
        RpmRepository rhel = of(docker, "rhel");
        return docker.mirror().isEmpty()
                ? new RpmRepository(rhel.url, rhel.channel, rhel.fingerprint, Optional.of(docker.url("centos")))
                : rhel;
    }

    /**
     * Returns a script fragment that adds the repository to a host. It expects the package manager in {@code $tool}.
     */
    String script(HostFacts facts) {
        String key = KEY_DIRECTORY + "/RPM-GPG-KEY-skep-docker-" + fingerprint.substring(fingerprint.length() - 8);
        return """
            key=%1$s
            url=%2$s
            if [ ! -s "$key" ]; then
              work=$(mktemp -d) || exit 1
              trap 'rm -rf "$work"' EXIT
              curl -fsSL --retry 3 --max-time 60 -o "$work/key" "$url/gpg" || { echo "E: the key $url/gpg cannot be fetched"; exit 1; }
              command -v gpg > /dev/null || "$tool" -y install gnupg2 || exit 1
              found=$(GNUPGHOME="$work" gpg --batch --with-colons --with-fingerprint "$work/key" 2> /dev/null |
                awk -F: '$1 == "pub" { key = 1 } $1 == "fpr" && key { print $10; key = 0 }')
              if [ "$found" != %3$s ]; then
                echo "E: the key $url/gpg is not trusted: its fingerprint is" $found, not %3$s
                exit %4$d
              fi
              mkdir -p "${key%%/*}"
              chmod 644 "$work/key"
              mv "$work/key" "$key"
            fi
            """.formatted(key, Command.quote(url), fingerprint, EngineInstaller.SOURCE_REFUSED)
                + "list=" + REPO_FILE + "\nwanted="
                + Command.quote(sections(facts, key).strip()) + "\n" + TRY_REPOSITORY;
    }

    private String sections(HostFacts facts, String key) {
        // Docker builds for ppc64le only on CentOS, so such a host uses the fallback repository
        // alone.
        if (fallbackUrl.isEmpty() || facts.architecture().equals("ppc64le")) {
            return section("skep-docker", fallbackUrl.orElse(url), facts, key);
        }
        // Of two packages with one version, dnf takes the one with the lower cost, which is 1000 by default.
        return section("skep-docker", url, facts, key)
                + section("skep-docker-fallback", fallbackUrl.get(), facts, key)
                + "cost=2000\nskip_if_unavailable=1\n";
    }

    private String section(String id, String baseUrl, HostFacts facts, String key) {
        String release = facts.version().split("\\.", 2)[0];
        return """
            [%s]
            name=Docker Engine, written by skep
            baseurl=%s/%s/$basearch/%s
            enabled=1
            gpgcheck=1
            gpgkey=file://%s
            """.formatted(id, baseUrl, release, channel, key);
    }
}
