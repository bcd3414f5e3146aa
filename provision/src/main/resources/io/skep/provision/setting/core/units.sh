# shellcheck shell=sh disable=SC2154,SC2034,SC2046
# The actions on units, which any setting may restart. See transaction.sh. They look at the unit when they run, because an
# earlier action may have given it another file.

# control VERB UNIT
control() {
    if [ "$init" = systemd ]; then systemctl reset-failed -- "$2" 2> /dev/null || :; fi
    # shellcheck disable=SC2091 # It prints the words of a command.
    $(unit_command "$1" "$2") > "$log" 2>&1 || unit_failed "cannot $1 $2" "$2"
    case $1 in start | restart | reload)
        # A program that rejects its configuration may exit only after it counts as started.
        sleep 0.5
        unit_state "$2"
        $active || $brief || unit_failed "$2 did not stay up after its $1" "$2" ;;
    esac
}
unit_failed() {
    if [ "$init" = systemd ]; then journalctl -u "$2" -n 6 --no-pager -q -o cat >> "$log" 2>&1 || :; fi
    die "$1: $(tail -n 10 "$log")"
}

# set_unit UNIT ENABLED RUNNING: an empty value leaves that as it is.
set_unit() {
    unit_state "$1"
    case $fixed:$boots:$2 in
    false:false:true) undo set_unit "$1" false ''; control enable "$1"; changed=yes ;;
    false:true:false) after control enable "$1"; disable_unit "$1"; changed=yes ;;
    esac
    case $brief:$active:$failed:$3 in
    false:false:*:true) undo set_unit "$1" '' false; control start "$1"; changed=yes ;;
    false:true:*:false) after control start "$1"
        for each in $(followers "$1"); do after start_follower "$each"; done
        control stop "$1"; changed=yes ;;
    false:false:true:false) attempt $(unit_command stop "$1") > /dev/null 2>&1; attempt systemctl reset-failed -- "$1" 2> /dev/null ;;
    esac
}

start_follower() {
    unit_state "$1"
    if $loaded && ! $masked; then set_unit "$1" '' true; fi
}

# systemd also deletes the link through which it found a unit from elsewhere.
disable_unit() {
    link=/etc/systemd/system/$1
    target=$(readlink "$link" || :)
    control disable "$1"
    if [ -n "$target" ] && ! exists "$link"; then ln -s -- "$target" "$link"; systemctl daemon-reload; fi
}

# relink_unit UNIT EARLIER-LINKS: systemd reads a unit's [Install] section only when it is enabled.
relink_unit() {
    unit_state "$1"
    links=$(install_lines "$1")
    if ! $boots || [ -z "$links" ] || [ "$links" = "$2" ]; then return; fi
    after enable_anew "$1"
    enable_anew "$1"
}
enable_anew() {
    disable_unit "$1"
    control enable "$1"
}

# The unit may have lost its only file, or have its mask back.
restore_unit() {
    unit_state "$1"
    if $loaded && ! $masked; then set_unit "$@"; else set_unit "$1" '' false; fi
}

# refresh_unit VERB UNIT: restarts or reloads a unit, also after a revert. One that was stopped on purpose stays stopped.
refresh_unit() {
    unit_state "$2"
    if ! $loaded || $masked || { ! $active && ! $failed; }; then return; fi
    if $active; then after control "$1" "$2"; else after attempt $(unit_command "$1" "$2"); fi
    following=$(followers "$2")
    for each in $following; do after start_follower "$each"; done
    control "$1" "$2"
    [ -z "$following" ] || check_followers "$1" "$2"
}
# A unit such as Debian's postgresql.service stays up whatever becomes of its parts, and systemctl does not wait for those.
check_followers() {
    for each in $(seq 240); do
        # shellcheck disable=SC2086
        [ -n "$(systemctl list-jobs --no-legend -- $following)" ] || break
        sleep 0.5
    done
    sleep 0.5
    : > "$log"
    for follower in $following; do
        unit_state "$follower"
        ! $failed || unit_failed "$follower did not stay up after the $1 of $2" "$follower"
    done
}

check_sshd() {
    has sshd || return 0
    # A socket's service creates this directory only while it runs.
    [ "$init" != systemd ] || mkdir -p /run/sshd
    sshd -t > "$log" 2>&1 || die "sshd rejects its new configuration: $(tail -n 10 "$log")"
}

# refresh_ssh VERB: makes SSH listen as it will after a boot, when no timer runs any more.
refresh_ssh() {
    socket='' service=''
    for each in ssh sshd; do
        unit_state $each.service
        if $active && [ -z "$service" ]; then service=$each.service; fi
        if [ "$init" = systemd ] && systemctl is-active --quiet $each.socket; then socket=$each.socket; fi
    done
    after restart_ssh "$1" "$socket" "$service"
    restart_ssh "$1" "$socket" "$service"
}
# A socket takes its ports from a generator, and does not start while its service runs. The next login starts that again.
restart_ssh() {
    if [ "$init" = systemd ]; then systemctl daemon-reload; fi
    if [ -n "$2" ]; then
        [ -z "$3" ] || control stop "$3"
        control restart "$2"
    elif [ -n "$3" ]; then
        control "$1" "$3"
    fi
}

boots_any() {
    for each; do
        unit_state "$each"
        $boots || $runtime || continue
        # An alias alone makes a unit count as enabled.
        if [ "$init" != systemd ] || systemctl show -p WantedBy -p RequiredBy -- "$each" | grep -q '=.'; then return 0; fi
    done
    return 1
}
# note_boot SUBJECT UNIT... and check_boot SUBJECT UNIT... enclose the actions.
note_boot() {
    subject=$1
    shift
    if boots_any "$@"; then booting=${booting-}$nl$subject; fi
}
check_boot() {
    subject=$1
    shift
    if listed "$subject" "${booting-}" && ! boots_any "$@"; then
        die "this change locks skep out at the next boot, when no unit starts $subject. Enable another one first, with depends_on."
    fi
}

# mark ID MARKER: a later step restarts the engine or the host, once that is safe.
mark() {
    [ "$2" = reboot ] || pidof dockerd > /dev/null || return 0
    for marker in "$run/$2" "$run/due/$1"; do
        [ -e "$marker" ] || undo rm -f "$marker"
        : > "$marker"
    done
}
