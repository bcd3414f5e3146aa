# shellcheck shell=sh disable=SC2154
# The kind restic. See facts.sh and transaction.sh. skep unpacks the archive, and uploads the binary before the change.

say_restic() {
    say machine "$(uname -m)"
    say_fingerprint "$1"
    # Only a binary that skep installed is run.
    if [ -x "$1" ] && [ "$(cat "$store/restic/binary/checksums" 2> /dev/null)" = "$2 $found" ]; then
        say_each version "$("$1" version 2> /dev/null | sed -n 's/^restic \([0-9][^ ]*\).*/\1/p')"
    fi
    if [ -x /usr/local/sbin/restic ] && [ "$(readlink -f /usr/local/sbin/restic)" != "$(readlink -f "$1")" ]; then say shadowed; fi
    say_file /usr/sbin
    say_fingerprint /usr/sbin/restic
}

# install_restic PATH UPLOAD SHA256
install_restic() {
    stage "$1"
    cat "$2" > "$staged"
    chmod 755 "$staged"
    case $("$staged" version 2> /dev/null) in restic\ *) ;; *) die "the archive has no restic that runs on this host; is it for Linux on $(uname -m)?" ;; esac
    install_file "$1" 0 0 755
    put_note restic/binary/checksums "$3 $(fingerprint "$1")$nl"
}
