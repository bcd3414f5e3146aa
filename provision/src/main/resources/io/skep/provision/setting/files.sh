# shellcheck shell=sh disable=SC2154,SC2034
# The kinds file and directory. See common.sh.

check_owner() {
    case $owner in *[!0-9]*) getent passwd "$owner" > /dev/null || missing "user $owner" ;; esac
    case $group in *[!0-9]*) getent group "$group" > /dev/null || missing "group $group" ;; esac
    parent=${path%/*}
    while [ -n "$parent" ] && ! exists "$parent"; do parent=${parent%/*}; done
    [ -d "${parent:-/}" ] || refuse "$parent is not a directory"
}

say_owner() {
    say exists
    stat -c "=owner %U$nl=owner %u$nl=group %G$nl=group %g$nl=mode %a" "$path"
}

file_check() {
    check_owner
    if [ -e "$path" ] && [ ! -f "$path" ] && [ ! -L "$path" ]; then refuse "$path exists and is not a regular file"; fi
}

file_read() {
    exists "$path" || return 0
    say_owner
    say_content "$path"
    if [ -e "$rec" ]; then say_release "$path"; else say removal "the file stays"; fi
}

keep_owner() {
    exists "$path" || return 0
    if keeps owner; then owner=; fi
    if keeps group; then group=; fi
    if keeps mode; then mode=; fi
}

file_apply() {
    open_record || :
    claim_content "$path"
    keep_owner
    if ! keeps content || ! exists "$path"; then
        write_content "$path" "$content" "$default_mode" "$mode" "$owner" "$group" "$validate"
    elif [ -n "$owner$group$mode" ]; then
        [ ! -L "$path" ] || die "$path is a link, so name the file that it points to"
        # In place, because another program may be writing to it.
        set_owner "$owner" "$group" "$mode"
    fi
}

file_remove() {
    [ -e "$rec" ] || return 0
    undo_record
    if ! belongs_to_others "$path"; then
        release_file "$path"
    elif [ -f "$path" ] && [ ! -L "$path" ] && [ -f "$rec/earlier" ] && [ ! -L "$rec/earlier" ]; then
        # shellcheck disable=SC2046
        set_owner $(stat -c "%u$nl%g${nl}0%04a" "$rec/earlier")
    fi
    remove_directories
    rm -rf "$rec"
}

directory_check() {
    check_owner
    if [ -L "$path" ]; then
        refuse "$path is a link, so name the directory that it points to"
    elif [ -e "$path" ] && [ ! -d "$path" ]; then
        refuse "$path exists and is not a directory"
    fi
}

directory_read() {
    [ -d "$path" ] || return 0
    say_owner
    if [ -e "$rec/directories" ]; then say removal "it is deleted only if it is empty"; else say removal "it stays, with its earlier owner and mode"; fi
}

# set_owner OWNER GROUP MODE. A mode has five digits, because chmod otherwise keeps a directory's setgid bit.
set_owner() {
    was=$(stat -c %u:%g:%04a "$path")
    guard_path "$path"
    undo chmod "0${was##*:}" "$path"
    undo chown "${was%:*}" "$path"
    [ -z "$1$2" ] || chown "$1${2:+:$2}" "$path"
    [ -z "$3" ] || chmod "$3" "$path"
    [ "$was" = "$(stat -c %u:%g:%04a "$path")" ] || changed=yes
}

directory_apply() {
    if open_record && [ -d "$path" ]; then stat -c "%u$nl%g${nl}0%04a" "$path" > "$rec/earlier"; fi
    [ -d "$path" ] || changed=yes
    keep_owner
    make_directory "$path"
    set_owner "$owner" "$group" "$mode"
}

directory_remove() {
    # shellcheck disable=SC2046
    if [ -e "$rec/earlier" ] && [ -d "$path" ]; then set_owner $(cat "$rec/earlier"); fi
    if [ -e "$rec/directories" ]; then changed=yes; fi
    remove_directories
    close_record
}
