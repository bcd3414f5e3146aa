# shellcheck shell=sh disable=SC2154
# What a timer records for skep to read. A short symbolic link needs no free block, and the copy in memory needs no disk at all.
record() {
    ln -sfn -- "$2" "$run/$1"
    ln -sfn -- "$2" "$state/$1" 2> /dev/null || ln -sfn -- "$(printf %.59s "$2")" "$state/$1" || echo "a reboot loses the record $1"
}
erase() { rm -f "$run/$1" "$state/$1"; }
