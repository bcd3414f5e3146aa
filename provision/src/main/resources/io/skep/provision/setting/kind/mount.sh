# shellcheck shell=sh disable=SC2154,SC2034
# The kind mount. See facts.sh and transaction.sh.

# say_mount PATH ESCAPED-PATH RECORD
say_mount() {
    line=$(POINT=$2 awk '$2 == ENVIRON["POINT"] { line = $0 } END { print line }' /proc/mounts)
    if [ -n "$line" ]; then say_of mounted "$1" "$line"; say_of source "$1" "$(readlink -f "${line%% *}" || :)"; fi
    # A share whose server is down would not answer.
    case $line in '' | *' tmpfs '* | *' ramfs '*)
        say_file "$1"
        say_of real "$1" "$(readlink -m "$1" 2> /dev/null || echo "$1")"
        if [ -d "$1" ] && [ -n "$(find "$1/." -mindepth 1 -maxdepth 1 | head -n 1)" ]; then say_of filled "$1"; fi ;;
    esac
    if covers_containerd "$1"; then say_of holds_containerd "$1"; fi
    line=$(cat "$store/$3/entry" 2> /dev/null || :)
    case $line in UUID=*) say_disk "${line%% *}" ;; esac
}

# Data need not have a signature, so the first MiB must be zero too.
is_blank() { [ "$(head -c 1048576 "$1" | sha256sum)" = "$(head -c 1048576 /dev/zero | sha256sum)" ]; }
signature() { blkid -c /dev/null "$1" 2> /dev/null || :; }

say_disk() {
    case $1 in *=*) disk=$(findfs "$1" 2> /dev/null || :) ;; *) disk=$(readlink -f "$1" || :) ;; esac
    if [ -b "$disk" ]; then say_of block "$1"; elif [ ! -f "$disk" ]; then return 0; fi
    say_of disk "$1" "$disk"
    found=$(signature "$disk")
    say_of signature "$1" "$found"
    case $found in *' UUID="'*)
        found=${found#* UUID=\"}
        found=$(findfs "UUID=${found%%\"*}" 2> /dev/null || :)
        [ -z "$found" ] || say_of by_uuid "$1" "$(readlink -f "$found")" ;;
    esac
    if is_blank "$disk"; then say_of blank "$1"; fi
}

# format_disk DISK TYPE DEVICE RECORD. The record is outside the transaction, because a revert leaves the file system.
format_disk() {
    case $(signature "$1") in *TYPE=*) false ;; *) is_blank "$1" ;; esac || die "$3 is no longer blank"
    echo "formatting $3 as $2"
    if ! "mkfs.$2" -q "$1"; then
        # Makes the disk blank again, so that the next attempt need not be trusted with one that is not.
        dd if=/dev/zero of="$1" bs=1048576 count=1 conv=notrunc,fsync 2> /dev/null || :
        die "cannot format $3"
    fi
    lasting "$3 stays formatted"
    mkdir -p "$store/$4"
    printf '%s\n' "$3" > "$store/$4/device"
}

# note_entry DISK REST NOTE: the line for fstab of a disk whose UUID is new.
note_entry() {
    uuid=$(signature "$1" | sed -n 's/.* UUID="\([^"]*\)".*/\1/p')
    [ -n "$uuid" ] || die "$1 has no UUID"
    put_note "$3" "UUID=$uuid $2$nl"
}

# attach PATH [OPTIONS]
attach() {
    undo ensure_detached "$1"
    timeout 120 mount ${2:+-o} ${2:+"$2"} "$1" || die "cannot mount $1"
    # With nofail, mount succeeds without its device.
    is_mount_point "$1" || die "nothing was mounted at $1"
    changed=yes
}
ensure_detached() { if is_mount_point "$(readlink -f "$1")"; then umount "$1"; fi; }
detach() {
    umount "$1" || die "cannot unmount $1; stop what uses it"
    after attach "$1"
    changed=yes
}
# remount PATH SOURCE PRESENT-OPTIONS OPTIONS. With the source, mount adds no options from fstab or the present mount.
remount() {
    mount -o "remount,$4" "$2" "$1" || die "cannot mount $1 with the options $4"
    undo mount -o "remount,$3" "$2" "$1"
    changed=yes
}
# check_options ESCAPED-PATH OPTIONS: a remount does not reset a file system's own options.
check_options() {
    found=$(POINT=$1 awk '$2 == ENVIRON["POINT"] { options = $4 } END { print options }' /proc/mounts)
    [ "$found" = "$2" ] || echo "warning: $1 has the options $found until it is mounted again; it had $2"
}
