package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import java.util.List;

/**
 * The script that tells apt of a repository. Its key is trusted only where it has the fingerprint that is known beforehand, and the repository stays
 * in apt's sources only where its lists are signed by that key and not too old. Needs no program that a small Debian lacks: the fingerprint of a key
 * is the SHA-1 of its first packet (RFC 4880, sections 4.2 and 12.2). Others' entries for the same repository are set aside, since apt takes no two
 * that differ in their keys.
 */
final class RepositoryScript {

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

    private static final String TELL_APT = """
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

    /** Lists that are younger than a day are taken as they are, the distribution's too. */
    private static final String KNOWN = """
            if [ "$(cat "$list" 2> /dev/null)" = "$wanted" ] && apt-cache madison docker-ce | grep -q .; then
            %sfi
            """.formatted(AptScript.YOUNG);

    private static final String LOST = """
            apt-config dump | grep -qiE '^Acquire::https?::(.*::)?Proxy' && exit 0
            [ -n "$http_proxy$https_proxy" ] && exit 0
            timeout 5 getent ahosts SERVER > /dev/null || echo SERVER
            """;

    private RepositoryScript() {}

    /**
     * Fetches the key and the lists, and has apt know them from then on.
     *
     * @param anew whether lists that are young are fetched too
     */
    static String of(AptRepository repository, boolean anew) {
        String first = anew ? "apt update\n" : KNOWN + "(\n" + AptScript.YOUNG + "apt update\n)\n";
        return "umask 022"
                + "\nurl=" + quoted(repository.url())
                + "\npinned=" + repository.fingerprint()
                + "\nwanted=" + quoted(repository.list())
                + "\nkey=" + AptRepository.KEYRING
                + "\nlist=" + AptRepository.LIST
                + "\n" + FUNCTIONS + first + "\n" + TELL_APT;
    }

    /** Prints the server of an address where the host finds none of that name, and reaches it by no proxy. */
    static String lost(String url) {
        String server = url.replaceFirst("^[a-z]+:/+", "").replaceFirst("[:/].*", "");
        return url.startsWith("file:") ? "exit 0\n" : LOST.replace("SERVER", quoted(server));
    }

    private static String quoted(String word) {
        return Command.quoted(List.of(word));
    }
}
