# shellcheck shell=sh disable=SC2154,SC2034,SC2016
# The kinds mount and swap. See common.sh. $fstab_path and $fstab_device have their spaces escaped, as in fstab(5).

# entries FILE FIELD: prints the lines whose field is the path.
entries() { if [ -e "$1" ]; then KEY=$fstab_path awk -v field="$2" '$1 !~ /^#/ && $field == ENVIRON["KEY"]' "$1"; fi; }

# set_entry FIELD LINES: replaces the path's lines in fstab, and keeps those that were there before skep's first.
set_entry() {
    [ -e "$rec/fstab" ] || entries /etc/fstab "$1" > "$rec/fstab"
    printf %s "$2" > "$rec/entry"
    [ "$(entries /etc/fstab "$1")" != "$2" ] || return 0
    others=
    if [ -e /etc/fstab ]; then others=$(KEY=$fstab_path awk -v field="$1" '$1 ~ /^#/ || $field != ENVIRON["KEY"]' /etc/fstab); fi
    write_file /etc/fstab "$(encode "$others${2:+${others:+$nl}$2}")" 644
}
has_entry() { [ -s "$rec/entry" ] && [ "$(entries /etc/fstab "$1")" = "$(cat "$rec/entry")" ]; }

is_mounted() { [ -n "$(entries /proc/mounts 2)" ]; }
is_local() { case $type in ext[234] | xfs | btrfs) ;; *) return 1 ;; esac; }
probe() { blkid -c /dev/null "$disk" 2> /dev/null | sed -n "s/.* $1=\"\\([^\"]*\\)\".*/\\1/p"; }

# Sets disk, and blank if it may be formatted. Data need not have a signature, so the first MiB must be zero too.
check_disk() {
    case $device in *=*) disk=$(findfs "$device" 2> /dev/null || :) ;; *) disk=$(readlink -f "$device" || :) ;; esac
    if [ ! -b "$disk" ] && [ ! -f "$disk" ]; then
        missing "device $device"
        return
    fi
    has blkid || missing "program blkid"
    found=$(probe TYPE)$(probe PTTYPE)
    if [ "$found" = "$type" ]; then
        return
    elif [ -n "$found" ]; then
        refuse "$device holds data of type $found, not $type, and skep never formats a device with data"
    elif [ "$(cat "$rec.formatting" 2> /dev/null)" != "$disk" ] && [ "$(head -c 1048576 "$disk" | sha256sum)" != "$(head -c 1048576 /dev/zero | sha256sum)" ]; then
        refuse "$device has no known file system but is not blank, and skep never formats a device with data"
    elif [ "$(cat "$rec/formatted" 2> /dev/null)" = "$device" ]; then
        refuse "$device is blank although skep has formatted it before, so it may be the wrong disk"
    elif [ "$format" != true ]; then
        refuse "$device is blank, and format is false"
    else
        blank=yes
        has "mkfs.$type" || missing "program mkfs.$type"
        if [ "$action" = read ]; then say formats; fi
    fi
}

mount_check() {
    blank='' disk=''
    if is_local; then check_disk; fi
    if ! is_mounted; then
        if [ -L "$path" ] || { [ -e "$path" ] && [ ! -d "$path" ]; }; then
            refuse "$path exists and is not a directory"
        elif [ -d "$path" ] && [ -n "$(ls -A "$path")" ]; then
            refuse "$path is not empty, and the mount would hide its contents"
        fi
    elif [ ! -e "$rec" ] && [ ! -f "$disk" ]; then
        source=$(entries /proc/mounts 2 | tail -n 1 | cut -d ' ' -f 1)
        [ "${source%/}" = "${fstab_device%/}" ] || { [ -n "$disk" ] && [ "$(readlink -f "$source")" = "$disk" ]; } || refuse "$source is already mounted at $path"
    fi
}

mount_read() {
    is_mounted || [ -n "$(entries /etc/fstab 2)" ] || return 0
    say exists
    if ! is_mounted || ! has_entry 2 || { [ "$init" = systemd ] && [ ! -e "$(drop_in)" ]; }; then say in_effect false; fi
    if [ -b "$disk" ] && ! keeps device; then
        case $(cat "$rec/entry" 2> /dev/null) in "UUID=$(probe UUID) "*) ;; UUID=*) say another_disk ;; esac
    fi
    if covers_containerd && [ ! -e "$(drop_in containerd)" ]; then say containerd_ignores; fi
    if [ -e "$rec/existed" ]; then
        say removal "it stays mounted"
    elif listed "$type" "tmpfs${nl}ramfs" && is_mounted && [ -n "$(ls -A "$path")" ]; then
        say removal "it is unmounted, and its files are lost"
        say loses
    else
        say removal "it is unmounted, and its data stays"
    fi
}

unmount() {
    after mount "$path"
    umount "$path" || die "cannot unmount $path; stop what uses it"
    changed=yes
}

# field LINE NUMBER
field() { printf '%s\n' "$1" | awk -v field="$2" '{ print $field }'; }

mount_apply() {
    line_now=$(entries /etc/fstab 2 | tail -n 1)
    if keeps in_effect || { keeps device && [ -n "$line_now" ]; }; then blank=; fi
    if [ -n "$blank" ]; then
        # Outside the transaction: a mkfs that is interrupted leaves data without a signature, and may be repeated.
        printf '%s\n' "$disk" > "$rec.formatting"
        echo "formatting $device as $type"
        "mkfs.$type" -q "$disk"
        rm "$rec.formatting"
    fi
    if open_record && is_mounted; then : > "$rec/existed"; fi
    if keeps in_effect; then return; fi
    [ -z "$blank" ] || printf '%s\n' "$device" > "$rec/formatted"
    # The kernel's names for disks can change at boot. nofail keeps the host reachable without the disk.
    source=$fstab_device extra=nofail pass=0
    if [ -b "$disk" ] && [ -n "$(probe UUID)" ]; then source=UUID=$(probe UUID) pass=2; fi
    case $type in nfs* | cifs | smb3 | glusterfs | ceph | ocfs2 | fuse.*) extra=nofail,_netdev ;; esac
    entry="$source $fstab_path $type $options,$extra 0 $pass" previous=$(cat "$rec/entry" 2> /dev/null || :)
    if [ -n "$line_now" ] && { keeps device || keeps type || keeps options; }; then
        all_options=$options,$extra
        if keeps device; then source=$(field "$line_now" 1); fi
        if keeps type; then type=$(field "$line_now" 3); fi
        if keeps options; then all_options=$(field "$line_now" 4); fi
        entry="$source $fstab_path $type $all_options 0 $pass"
        if [ "$(field "$line_now" 1) $(field "$line_now" 3) $(field "$line_now" 4)" = "$source $type $all_options" ]; then
            entry=$line_now previous=$line_now
        fi
    fi
    remount=
    if is_mounted && [ -n "$previous" ] && [ "$previous" != "$entry" ]; then
        if [ "${previous%% *}" = "$source" ] && [ "$extra" = nofail ]; then remount=yes; else unmount; fi
    fi
    make_directory "$path"
    set_entry 2 "$entry"
    if [ -n "$remount" ]; then
        # BusyBox's mount takes no options from fstab for a remount.
        after mount -o "remount,$(printf %s "$previous" | cut -d ' ' -f 4 | sed 's/,nofail$//')" "$path"
        mount -o "remount,$options" "$path"
        changed=yes
    elif ! is_mounted; then
        undo umount "$path"
        timeout 120 mount "$path" || die "cannot mount $device at $path"
        # With nofail, mount succeeds without its device.
        is_mounted || die "$device was not mounted at $path"
        changed=yes
    fi
    if [ "$init" = systemd ]; then require_mount docker; fi
    hold_containerd
}

mount_order() { hold_containerd; }

mount_remove() {
    [ -e "$rec" ] || return 0
    undo_record
    # First, so that the engine does not stop with the mount.
    delete_file "$(drop_in)"
    delete_file "$(drop_in containerd)"
    if is_mounted && [ ! -e "$rec/existed" ]; then unmount; fi
    [ ! -e "$rec/fstab" ] || set_entry 2 "$(cat "$rec/fstab")"
    remove_directories
    rm -rf "$rec"
}

is_swapping() { [ -n "$(entries /proc/swaps 1)" ]; }

swap_check() {
    if exists "$path" && [ ! -e "$rec/created" ]; then
        if [ ! -f "$path" ] || [ "$(tail -c +$(($(getconf PAGESIZE) - 9)) "$path" | head -c 10 | tr -d '\0')" != SWAPSPACE2 ]; then
            refuse "$path exists and is not a swap file"
        elif [ "$(stat -c %s "$path")" != "$size" ]; then
            refuse "$path is a swap file of $(stat -c %s "$path") bytes that skep did not create"
        fi
    elif [ ! -d "${path%/*}/" ]; then
        missing "directory ${path%/*}"
    elif [ $(($(stat -f -c '%a * %S' "${path%/*}/") + $(stat -c %s "$path" 2> /dev/null || echo 0))) -le "$size" ]; then
        refuse "the file system of $path has less than $size bytes free"
    fi
}

swap_read() {
    [ -f "$path" ] || return 0
    say exists
    say size "$(stat -c %s "$path")"
    if ! is_swapping || ! has_entry 1; then say in_effect false; fi
    [ -e "$rec/created" ] || say removal "the earlier swap file stays"
}

delete_swap() {
    if is_swapping; then swapoff "$path" || die "cannot turn off $path; the host may lack the memory"; fi
    rm -f "$path"
    changed=yes
}

swap_apply() {
    if open_record && is_swapping; then : > "$rec/existed"; fi
    if keeps in_effect; then return; fi
    if keeps size && [ -f "$path" ]; then size=$(stat -c %s "$path"); fi
    if [ "$(stat -c %s "$path" 2> /dev/null)" != "$size" ]; then
        delete_swap
        : > "$rec/created"
        undo rm -f "$path"
        (umask 077 && : > "$path")
        # Btrfs swaps only to a file without copy-on-write. Not every file system can swap to preallocated space.
        [ "$(stat -f -c %T "$path")" != btrfs ] || chattr +C "$path"
        echo "writing $size bytes to $path"
        dd if=/dev/zero of="$path" bs=1048576 count=$((size / 1048576)) 2> "$trial/log" || die "$(cat "$trial/log")"
        mkswap "$path" > /dev/null
    fi
    if ! is_swapping; then
        undo swapoff "$path"
        swapon "$path"
        changed=yes
    fi
    set_entry 1 "$fstab_path none swap sw,nofail 0 0"
}

swap_remove() {
    [ -e "$rec" ] || return 0
    undo_record
    [ ! -e "$rec/fstab" ] || set_entry 1 "$(cat "$rec/fstab")"
    if [ -e "$rec/created" ]; then delete_swap; elif is_swapping && [ ! -e "$rec/existed" ]; then swapoff "$path"; fi
    rm -rf "$rec"
}
