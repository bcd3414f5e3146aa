# shellcheck shell=sh disable=SC2154,SC2034
# The kind swap. See facts.sh and transaction.sh.

# say_swap PATH ESCAPED-PATH
say_swap() {
    say_file "$1"
    if FILE=$2 awk '$1 == ENVIRON["FILE"] { found = 1 } END { exit !found }' /proc/swaps; then say_of swapping "$1"; fi
    if [ -f "$1" ] && [ "$(tail -c +$(($(getconf PAGESIZE) - 9)) "$1" | head -c 10 | tr -d '\0')" = SWAPSPACE2 ]; then say_of swap_file "$1"; fi
    [ ! -d "${1%/*}/" ] || say_of free "$1" $(($(stat -f -c '%a * %S' "${1%/*}/")))
}

# make_swap PATH BYTES
make_swap() {
    undo rm -f "$1"
    (umask 077 && : > "$1")
    # Btrfs swaps only to a file without copy-on-write. Not every file system can swap to preallocated space.
    [ "$(stat -f -c %T "$1")" != btrfs ] || chattr +C "$1"
    echo "writing $2 bytes to $1"
    dd if=/dev/zero of="$1" bs=1048576 count=$(($2 / 1048576)) 2> "$log" || die "$(cat "$log")"
    mkswap "$1" > /dev/null
    changed=yes
}
# A swap file that is off holds nothing, so a new one of its size restores it.
delete_swap() {
    undo make_swap "$1" "$(stat -c %s "$1")"
    rm "$1"
    changed=yes
}

start_swap() {
    swapon "$1"
    undo swapoff "$1"
    changed=yes
}
stop_swap() {
    swapoff "$1" || die "cannot turn off $1; the host may lack the memory"
    undo swapon "$1"
    changed=yes
}
