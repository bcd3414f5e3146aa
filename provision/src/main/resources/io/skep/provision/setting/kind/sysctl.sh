# shellcheck shell=sh disable=SC2154,SC2034
# The kind sysctl. See facts.sh and transaction.sh.

say_parameter() { [ ! -f "$1" ] || say_of parameter "$1" "$(tr '\t\n' '  ' < "$1")"; }
say_engine() { if pidof dockerd > /dev/null; then say engine; fi; }

# A module that is built in needs no loading.
say_module() {
    if [ -e "/sys/module/$1/initstate" ] || modprobe -n -v "$1" 2> /dev/null | grep -q insmod; then
        if modprobe -qn "$1" 2> /dev/null; then say_of module "$1"; fi
    fi
}
load_module() {
    modprobe "$1" || die "cannot load the kernel module $1"
    lasting "the kernel module $1 stays loaded"
}

# keep_parameter FILE NOTE
keep_parameter() {
    tr '\t' ' ' < "$1" > "$trial/note"
    save_note "$2"
}

# set_parameter FILE KEY VALUE [TWIN-FILE]: of twins, the one that is not 0 restores both.
set_parameter() {
    [ "$(tr '\t' ' ' < "$1")" != "$3" ] || return 0
    file=$1
    if [ -n "${4-}" ] && [ "$(cat "$1")" = 0 ]; then file=$4; fi
    undo set_parameter "$file" "$2" "$(tr '\t' ' ' < "$file")"
    printf '%s\n' "$3" > "$1" || die "the kernel does not accept $3 for $2"
    changed=yes
}
check_parameter() { [ "$(tr '\t' ' ' < "$1")" = "$3" ] || die "the kernel reports $2 as $(cat "$1"), so write it that way"; }

# Some parameters can only be raised, or turned on.
restore_parameter() {
    [ "$(tr '\t' ' ' < "$1")" != "$3" ] || return 0
    if (set_parameter "$@") > /dev/null 2>&1; then changed=yes; else echo "warning: the kernel does not take $2 back to $3, so it stays until the next boot"; fi
}
