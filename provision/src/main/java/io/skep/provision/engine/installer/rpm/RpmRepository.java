package io.skep.provision.engine.installer.rpm;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.facts.HostFacts;
import java.util.List;

/**
 * Docker's repository of rpm packages, or a mirror of it. Its key is fetched once, and taken only if it is the one whose fingerprint is known
 * beforehand; Docker's is in <a href="https://docs.docker.com/engine/install/centos/">Install Docker Engine</a>.
 *
 * @param url of the folder that holds one for each release, and the key {@code gpg}
 * @param channel the part of it: {@code stable}, {@code test}
 * @param fingerprint of its key, without blanks
 */
record RpmRepository(String url, String channel, String fingerprint) {

    private static final String DOCKERS_KEY = "060A61C51B558A7F742B77AAC52FEB6B621E9F35";
    private static final String KEYS = "/etc/pki/rpm-gpg";
    private static final String FILE = "/etc/yum.repos.d/skep-docker.repo";

    /** The line that takes it from a host again. */
    static final String REMOVAL = "rm -f " + FILE + " " + KEYS + "/RPM-GPG-KEY-skep-docker-*\n";

    /** The one of a system whose folder on Docker's server is {@code folder}: {@code centos}, {@code rhel}, {@code fedora}. */
    static RpmRepository of(DockerRepository docker, String folder) {
        return new RpmRepository(docker.url(folder), docker.channel(), docker.key(DOCKERS_KEY));
    }

    /** The lines that make it known to a host; {@code $tool} is its package tool. */
    String script(HostFacts facts) {
        String release = facts.version().split("\\.", 2)[0];
        String key = KEYS + "/RPM-GPG-KEY-skep-docker-" + fingerprint.substring(fingerprint.length() - 8);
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
                exit 1
              fi
              mkdir -p "${key%%/*}"
              chmod 644 "$work/key"
              mv "$work/key" "$key"
            fi
            """.formatted(key, Command.quoted(List.of(url)), fingerprint)
                + """
            cat > %s <<'END'
            [skep-docker]
            name=Docker Engine, written by skep
            baseurl=%s/%s/$basearch/%s
            enabled=1
            gpgcheck=1
            gpgkey=file://%s
            END
            """.formatted(FILE, url, release, channel, key);
    }
}
