# shellcheck shell=sh disable=SC2154,SC2034
# The kind restic. See common.sh. skep unpacks the archive, and leaves the binary at $upload before it applies the setting.

# On the RHEL family, sudo's secure_path lacks /usr/local/bin. Where /usr/sbin is a link, that name is the package's.
link=/usr/sbin/restic
lacks_link() { [ ! -L /usr/sbin ] && [ -d /usr/sbin ] && ! exists $link; }

has_binary() {
    [ -x "$path" ] && [ -f "$path" ] && [ "$(cat "$rec/checksums" 2> /dev/null)" = "$sha256 $(sha256sum < "$path")" ]
}

restic_check() {
    if [ -d "$path" ]; then refuse "$path is a directory"; fi
    if [ -x /usr/local/sbin/restic ] && [ "$(readlink -f /usr/local/sbin/restic)" != "$(readlink -f "$path")" ]; then
        refuse "/usr/local/sbin/restic would run instead of $path"
    fi
}

restic_read() {
    say machine "$(uname -m)"
    if has_binary; then say_restic "$path"; else say needs_binary; fi
    exists "$path" || return 0
    say exists
    if ! has_binary || lacks_link; then say in_effect false; fi
    if exists "$rec/earlier"; then say removal "the earlier file is restored"; elif [ ! -e "$rec" ]; then say removal "the file stays"; fi
}

restic_apply() {
    open_record || :
    after rm -f "$upload"
    if ! has_binary && ! { keeps in_effect && [ -x "$path" ] && grep -qs "^$sha256 " "$rec/checksums"; }; then
        make_directory "${path%/*}"
        staged=$(mktemp "${path%/*}/.skep.XXXXXX")
        undo rm -f "$staged"
        cat "$upload" > "$staged"
        chmod 755 "$staged"
        case $("$staged" version 2> /dev/null) in restic\ *) ;; *) die "the archive has no restic that runs on this host; is it for Linux on $(uname -m)?" ;; esac
        sync "$staged"
        claim_file "$path"
        replace "$path"
        echo "$sha256 $(sha256sum < "$path")" > "$rec/checksums"
    fi
    if lacks_link; then
        : > "$rec/link"
        undo rm -f $link
        ln -s "$path" $link
    fi
    rm -f "$upload"
}

restic_remove() {
    [ -e "$rec" ] || return 0
    undo_record
    if [ -e "$rec/link" ] && [ "$(readlink $link)" = "$path" ]; then preserve $link; rm $link; fi
    release_file "$path"
    remove_directories
    rm -rf "$rec"
}
