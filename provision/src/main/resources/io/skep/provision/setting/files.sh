# shellcheck shell=sh disable=SC2154,SC2034,SC2046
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
    follow_containerd
}

# containerd's configuration comes after the mounts, and may move its data onto one of them.
follow_containerd() {
    [ "$path" = /etc/containerd/config.toml ] && [ -d "$store/mount" ] || return 0
    own_id=$id own_rec=$rec
    records=$(find "$store/mount" -mindepth 1 -maxdepth 1 -type d)
    for rec in $records; do
        id=${rec##*/}
        path=$(sed -n 's/%%/%/g; s/^RequiresMountsFor="\(.*\)"$/\1/p' "$(drop_in docker)" 2> /dev/null || :)
        [ -z "$path" ] || hold_containerd
    done
    id=$own_id rec=$own_rec path=/etc/containerd/config.toml
}

owner_of() { stat -c "%u$nl%g${nl}0%04a" "$1"; }
# restore_owner OWNER GROUP MODE
restore_owner() {
    owner=$1 group=$2 mode=$3
    keep_owner
    set_owner "$owner" "$group" "$mode"
}

file_remove() {
    [ -e "$rec" ] || return 0
    undo_record
    # A file that stays keeps its owner and mode, because the earlier ones may expose what it holds now.
    if belongs_to_others "$path"; then spare_displaced "$path"; else release_file "$path"; fi
    follow_containerd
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
    if open_record && [ -d "$path" ]; then owner_of "$path" > "$rec/earlier"; fi
    [ -d "$path" ] || changed=yes
    keep_owner
    make_directory "$path"
    set_owner "$owner" "$group" "$mode"
}

directory_remove() {
    if [ -e "$rec/earlier" ] && [ -d "$path" ]; then restore_owner $(cat "$rec/earlier"); fi
    if [ -e "$rec/directories" ]; then changed=yes; fi
    remove_directories
    close_record
}
