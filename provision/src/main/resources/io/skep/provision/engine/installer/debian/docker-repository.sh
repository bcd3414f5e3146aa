# shellcheck shell=sh disable=SC2154,SC2046
# The functions of AptRepository, which sets $list, $key and $url_files. They use only tools that a minimal Debian has.

# fail STATUS MESSAGE
fail() {
    echo "E: $2"
    exit "$1"
}

# Prints the SHA-1 of a key's first packet (RFC 4880, sections 4.2 and 12.2).
fingerprint() {
    set -- "$1" $(od -An -tu1 -N3 "$1")
    case ${2:-0} in
    152 | 198) head=2 size=${3:-0} ;;
    *) head=3 size=$((${3:-0} * 256 + ${4:-0})) ;;
    esac
    {
        # shellcheck disable=SC2059
        printf "\\231\\$(printf %03o $((size / 256)))\\$(printf %03o $((size % 256)))"
        tail -c +$((head + 1)) "$1" | head -c "$size"
    } | sha1sum | cut -d ' ' -f 1 | tr a-f A-F
}

# Succeeds if apt accepts all of the host's sources together. It contacts no server, so a source that is down does not count.
sources_are_usable() { apt-cache policy > /dev/null; }

remove_repository() {
    aside=$(set_aside_earlier)
    rm -f "$list" "$key" "$url_files"*
    # shellcheck disable=SC2086
    give_back $aside
}

undo_repository() {
    for file in "$key" "$list" "$url_file"; do
        if [ -e "$fresh/${file##*/}" ]; then cat "$fresh/${file##*/}" > "$file"; else rm -f "$file"; fi
    done
}

# Needs the function apt of AptScript, $url, $pinned, $wanted, $url_file and the exit status $refused.
add_repository() {
    # The lists of an entry that was accepted earlier are still good for a rollback.
    [ "$(cat "$list" 2> /dev/null)" != "$wanted" ] || refused=1
    fresh=$(mktemp -d)
    trap 'rm -rf "$said" "$said.status" "$fresh"' EXIT
    case $url in
    https:*) [ -e /etc/ssl/certs/ca-certificates.crt ] || apt install --no-install-recommends ca-certificates || exit 1 ;;
    esac
    /usr/lib/apt/apt-helper -o Acquire::Retries=3 -o APT::Sandbox::User=root download-file "$url/gpg" "$fresh/fetched" 2>&1 ||
        fail 1 "the key $url/gpg cannot be fetched"
    if head -n 1 "$fresh/fetched" | grep -q '^-----BEGIN PGP'; then
        sed '1,/^[[:space:]]*$/d; /^=/,$d; /^-----END/,$d' "$fresh/fetched" | base64 -di > "$fresh/key"
    else
        cat "$fresh/fetched" > "$fresh/key"
    fi
    found=$(fingerprint "$fresh/key")
    [ "$found" = "$pinned" ] || fail "$refused" "the key $url/gpg is not trusted: its fingerprint is $found, not $pinned"

    aside=$(set_aside_earlier)
    mkdir -p "${key%/*}"
    for file in "$key" "$list" "$url_file"; do [ ! -e "$file" ] || cp "$file" "$fresh/"; done
    cat "$fresh/key" > "$key"
    printf '%s\n' "$url" > "$url_file"
    printf '%s\n' "$wanted" > "$list"
    # Only this repository is fetched, so that another one that is down does not stop it.
    if ! apt update -o Dir::Etc::sourcelist="$list" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any; then
        undo_repository
        fail "$refused" "$url was refused, and apt's sources are as they were"
    fi
    if ! sources_are_usable; then
        undo_repository
        sources_are_usable 2> /dev/null || fail 1 "apt rejects the host's own sources, also without skep's. Correct them until apt-get update works"
        fail 1 "apt rejects $url together with the host's other sources, so they are as they were"
    fi
    for file in "$url_files"*; do [ "$file" = "$url_file" ] || rm -f "$file"; done
    # shellcheck disable=SC2086
    give_back $aside
}
