package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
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
    private static final String FUNCTIONS = """
            refuse() {
              echo "E: $1"
              exit 1
            }
            fingerprint() {
              set -- "$1" $(od -An -tu1 -N3 "$1")
              case ${2:-0} in
                152|198) head=2 size=${3:-0} ;;
                *) head=3 size=$((${3:-0} * 256 + ${4:-0})) ;;
              esac
              {
                printf "\\\\231\\\\$(printf %03o $((size / 256)))\\\\$(printf %03o $((size % 256)))"
                tail -c +$((head + 1)) "$1" | head -c "$size"
              } | sha1sum | cut -d ' ' -f 1 | tr a-f A-F
            }
            """;

    private static final String ADD_REPOSITORY = """
            fresh=$(mktemp -d)
            trap 'rm -rf "$said" "$said.status" "$fresh"' EXIT
            case $url in
              https:*) [ -e /etc/ssl/certs/ca-certificates.crt ] || apt install --no-install-recommends ca-certificates || exit 1 ;;
            esac
            /usr/lib/apt/apt-helper -o Acquire::Retries=3 -o APT::Sandbox::User=root download-file "$url/gpg" "$fresh/fetched" 2>&1 ||
              refuse "the key $url/gpg cannot be fetched"
            if head -n 1 "$fresh/fetched" | grep -q '^-----BEGIN PGP'; then
              sed '1,/^[[:space:]]*$/d; /^=/,$d; /^-----END/,$d' "$fresh/fetched" | base64 -di > "$fresh/key"
            else
              cat "$fresh/fetched" > "$fresh/key"
            fi
            found=$(fingerprint "$fresh/key")
            [ "$found" = "$pinned" ] || refuse "the key $url/gpg is not trusted: its fingerprint is $found, not $pinned"
            aside=
            for other in /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
              if [ "$other" != "$list" ] && grep -qsF "$url" "$other" && ! grep '^[^#]*:/' "$other" | grep -qvF "$url"; then
                echo "setting $other aside"
                mv "$other" "$other.disabled"
                aside="$aside $other"
              fi
            done
            mkdir -p /etc/apt/keyrings
            for file in "$key" "$list"; do [ ! -e "$file" ] || cp "$file" "$fresh/"; done
            cat "$fresh/key" > "$key"
            printf '%s\\n' "$wanted" > "$list"
            apt update -o Dir::Etc::sourcelist="$list" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any && exit 0
            for file in "$key" "$list"; do
              if [ -e "$fresh/${file##*/}" ]; then cat "$fresh/${file##*/}" > "$file"; else rm -f "$file"; fi
            done
            for other in $aside; do mv "$other.disabled" "$other"; done
            refuse "$url was refused, and apt's sources are as they were"
            """;

    /**
     * Exits early if the repository is already configured and the package indexes, including the distribution's, are
     * less than a day old.
     */
    private static final String EXIT_IF_CONFIGURED = """
            if [ "$(cat "$list" 2> /dev/null)" = "$wanted" ] && apt-cache madison docker-ce | grep -q .; then
            %sfi
            """.formatted(AptScript.EXIT_IF_INDEXES_RECENT);

    private static final String DNS_CHECK_SCRIPT = """
            apt-config dump | grep -qiE '^Acquire::https?::(.*::)?Proxy' && exit 0
            [ -n "$http_proxy$https_proxy" ] && exit 0
            timeout 5 getent ahosts SERVER > /dev/null || echo SERVER
            """;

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

    /**
     * Builds the script that adds a repository to apt. The key is trusted only if it has the pinned fingerprint. The
     * repository stays in apt's sources only if its indexes are signed by that key and have not expired. Other entries for
     * the same repository are disabled, because apt rejects entries that differ in their keys.
     *
     * <p>The script uses only tools that a minimal Debian has. It computes the fingerprint as the SHA-1 of the key's first
     * packet (RFC 4880, sections 4.2 and 12.2).
     */
    static String prepareScript(AptRepository repository, boolean forceUpdate) {
        String updateScript = forceUpdate
                ? "apt update\n"
                : EXIT_IF_CONFIGURED + "(\n" + AptScript.EXIT_IF_INDEXES_RECENT + "apt update\n)\n";
        return "umask 022"
                + "\nurl=" + Command.quote(repository.url())
                + "\npinned=" + repository.fingerprint()
                + "\nwanted=" + Command.quote(repository.sourcesEntry())
                + "\nkey=" + AptRepository.KEYRING
                + "\nlist=" + AptRepository.SOURCES_FILE
                + "\n" + FUNCTIONS + updateScript + "\n" + ADD_REPOSITORY;
    }

    /** Returns a script that prints the URL's host name if it cannot be resolved and no proxy is configured. */
    static String dnsCheck(String url) {
        String server = url.replaceFirst("^[a-z]+:/+", "").replaceFirst("[:/].*", "");
        return url.startsWith("file:") ? "exit 0\n" : DNS_CHECK_SCRIPT.replace("SERVER", Command.quote(server));
    }
}
