# shellcheck shell=sh disable=SC2154,SC2034,SC2046,SC2086,SC2013,SC2030,SC2031,SC2091
# What the scripts of all settings share. skep sends this text, the text of each kind, and then calls. A call sets the
# variables that SettingCall lists, and runs `inspect` or `change`. A list has one item per line, so words split only there.
#
# A kind defines KIND_check, KIND_read, KIND_apply and KIND_remove. Each item that skep has touched has a record under $store,
# which holds what is needed to put it back. A change is a transaction: it notes how to undo each action before it acts.
nl='
'
IFS=$nl
set -f
store=/var/lib/skep/settings run=/run/skep-settings
trial=$store/trial
if [ -d /run/systemd/system ]; then init=systemd; elif [ -d /run/openrc ]; then init=openrc; else init=sysv; fi

say() { printf '=%s %s\n' "$1" "${2-}"; }
say_each() { for each in $2; do say "$1" "$each"; done; }
die() { printf '%s\n' "$1"; exit 1; }
has() { command -v "$1" > /dev/null 2>&1; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }
listed() { case $nl$2$nl in *"$nl$1$nl"*) ;; *) return 1 ;; esac; }
# Succeeds if ignore_changes leaves the field as it is on the host.
keeps() { listed "$1" "$kept"; }
encode() { printf '%s\n' "$@" | base64; }
# A refresh reports both. What is missing may still be provided by an earlier step.
refuse() { if [ "$action" = read ]; then say problem "$1"; else die "$1"; fi; }
missing() { if [ "$action" = read ]; then say missing "$1"; else die "$1 does not exist"; fi; }
say_restic() { say_each version "$("$1" version 2> /dev/null | sed -n 's/^restic \([0-9][^ ]*\).*/\1/p')"; }

inspect() {
    rec=$store/$kind/$id
    # A removal that is still on trial may yet be undone.
    if [ -e "$rec" ] || { [ -e "$trial/subject" ] && [ "$(cat "$trial/subject")" = "$kind $id" ]; }; then say managed; fi
    if [ -e "$run/due/$id" ]; then say due; fi
    for each in $restart $reload; do unit_state "$each"; $loaded || missing "unit $each"; done
    "${kind}_check"
    "${kind}_read"
}

quoted() {
    line=
    for word; do
        line="$line '"
        while case $word in *\'*) ;; *) false ;; esac; do
            line="$line${word%%\'*}'\\''"
            word=${word#*\'}
        done
        line="$line$word'"
    done
    printf '%s\n' "$line"
}
# A revert runs the commands of `undo` backward, and then those of `after`.
undo() { quoted "$@" >> "$trial/undo"; }
after() { quoted "$@" >> "$trial/after"; }

change() {
    trap : HUP PIPE
    umask 022
    mkdir -p "$store/$kind" "$run/due" && chmod 700 "$store" && exec 9> "$run/lock" && flock 9 || exit 1
    [ ! -s "$trial/revert" ] || sh "$trial/revert"
    rm -rf "$trial"
    mkdir "$trial" || exit 1
    printf '%s\n' "$kind $id" > "$trial/subject"
    printf '%s\n' "exec < /dev/null > /dev/null 2>&1 9>&-" "sed '1!G;h;\$!d' $trial/undo | sh" "sh $trial/after" "rm -rf $trial" > "$trial/revert" || exit 1
    # A daemon that starts here must not inherit the lock.
    (
        set -e
        rec=$store/$kind/$id changed='' saved=0
        [ "$action" != apply ] || "${kind}_check"
        "${kind}_$action"
        [ -z "$changed" ] || notify
    ) 9>&-
    status=$?
    if [ $status != 0 ]; then
        sh "$trial/revert"
    elif [ -e "$trial/armed" ]; then
        say trial "$(cat "$trial/armed")"
    else
        rm -rf "$trial"
    fi
    return $status
}

# Starts the timer that reverts this change unless skep logs in again and confirms it.
guard() {
    [ ! -e "$trial/armed" ] || return 0
    token=$(date +%s)-$$
    printf '%s\n' "flock $run/lock true" "sleep $trial_seconds" "exec 9> $run/lock" "flock 9" \
        "if [ \"\$(cat $trial/armed 2> /dev/null)\" = $token ]; then sh $trial/revert; fi" "rm $store/watch-$token" > "$store/watch-$token"
    if [ $init = systemd ]; then
        systemd-run --quiet --collect --unit "skep-setting-undo-$token" /bin/sh "$store/watch-$token"
    else
        setsid sh "$store/watch-$token" < /dev/null > /dev/null 2>&1 &
    fi
    echo "$token" > "$trial/armed"
}

account() { getent passwd "$1" | cut -d : -f "$2"; }

# Guards the paths that a login or sudo reads. Guarding all would trip a host's limit on new connections.
guard_path() {
    case $1 in
    /etc/sudoers.d/skep-*) if [ "$kind" != user ] || [ "$name" = "$login" ]; then guard; fi ;;
    /etc/ssh/sshd_config*) guard; sshd_changed=yes ;;
    /etc | /etc/ssh* | /etc/sudo* | /etc/pam* | /etc/security* | /etc/passwd | /etc/shadow | /etc/group | /etc/nologin | /run/nologin) guard ;;
    /etc/hosts* | /etc/nsswitch.conf | /etc/shells | /etc/bash* | /etc/environment | /etc/ld.so* | /etc/default/ssh | /etc/crypto-policies*) guard ;;
    /home | /usr | /bin* | /sbin* | /lib* | /usr/bin* | /usr/sbin* | /usr/lib* | /usr/local/bin/sudo | /usr/local/bin/sh | /usr/local/bin/env) guard ;;
    *) case $1/ in "$(account "$login" 6)"/*) guard ;; esac ;;
    esac
}

guard_unit() {
    case $1 in *ssh* | dropbear* | *[nN]etwork* | *tables* | netfilter* | ufw* | firewalld* | fail2ban* | sssd* | wg-* | tailscale*) guard ;; esac
}

# Succeeds if the item had no record yet.
open_record() {
    undo_record
    [ ! -e "$rec" ] && mkdir "$rec"
}
close_record() { undo_record; rm -rf "$rec"; }
undo_record() {
    saved=$((saved + 1))
    if [ -e "$rec" ]; then
        cp -a "$rec" "$trial/$saved" || exit 1
        undo mv "$trial/$saved" "$rec"
    fi
    undo rm -rf "$rec"
}

# Notes how to put back a file or link, or its absence.
preserve() {
    saved=$((saved + 1))
    if exists "$1"; then cp -a "$1" "$trial/$saved"; undo cp -a "$trial/$saved" "$1"; fi
    undo rm -f "$1"
}

make_directory() {
    [ ! -d "${1:-/}" ] || return 0
    make_directory "${1%/*}"
    undo rmdir "$1"
    mkdir "$1"
    printf '%s\n' "$1" >> "$rec/directories"
}
remove_directories() {
    [ -e "$rec/directories" ] || return 0
    for each in $(sort -r "$rec/directories"); do
        if rmdir "$each" 2> /dev/null; then undo mkdir "$each"; fi
    done
}

# write_file PATH BASE64 DEFAULT-MODE [MODE OWNER GROUP VALIDATE]: what is not given stays as it is.
write_file() {
    make_directory "${1%/*}"
    staged=$(mktemp "${1%/*}/.skep.XXXXXX")
    undo rm -f "$staged"
    printf %s "$2" | base64 -d > "$staged"
    was=
    if [ -f "$1" ] && [ ! -L "$1" ]; then was=$(stat -c %u:%g:%a "$1"); fi
    ids=${was:-0:0:$3}
    ids=${ids%:*}
    chown "${5:-${ids%:*}}:${6:-${ids#*:}}" "$staged"
    ids=${was:-$3}
    chmod "${4:-${ids##*:}}" "$staged"
    if [ "$was" = "$(stat -c %u:%g:%a "$staged")" ] && [ "$(sha256sum < "$staged")" = "$(sha256sum < "$1")" ]; then
        rm "$staged"
        return
    fi
    if [ -n "${7-}" ]; then
        (eval "exec $7") > "$trial/log" 2>&1 || die "validate rejected the new content of $1: $(tail -n 10 "$trial/log")"
    fi
    sync "$staged"
    replace "$1"
}

replace() {
    guard_path "$1"
    preserve "$1"
    [ ! -L "$1" ] || rm "$1"
    mv -f "$staged" "$1"
    if has restorecon; then restorecon "$1"; fi
    touched "$1"
}
delete_file() {
    exists "$1" || return 0
    guard_path "$1"
    preserve "$1"
    rm "$1"
    touched "$1"
}
touched() {
    changed=yes
    case $init:$1 in systemd:/etc/systemd/* | systemd:/etc/fstab) after systemctl daemon-reload; systemctl daemon-reload ;; esac
}

# Keeps the file that was there before skep first wrote it.
claim_file() {
    [ ! -e "$rec/claimed" ] || return 0
    if exists "$1"; then cp -a "$1" "$rec/earlier"; [ -L "$1" ] || sync "$rec/earlier"; fi
    : > "$rec/claimed"
}
release_file() {
    [ -e "$rec/claimed" ] || return 0
    if exists "$rec/earlier"; then
        make_directory "${1%/*}"
        staged=${1%/*}/.skep.$$
        cp -a "$rec/earlier" "$staged"
        replace "$1"
    else
        delete_file "$1"
    fi
    rm -f "$rec/claimed" "$rec/earlier"
}

# The record of a file or unit has the digest of what skep wrote last, and is marked as shared while the content is ignored.
write_content() {
    write_file "$@"
    sha256sum < "$1" > "$rec/written"
}
claim_content() {
    if [ -e "$rec/claimed" ] && has_written; then : >> "$rec/written"; fi
    claim_file "$1"
    if keeps content; then : > "$rec/shared"; else rm -f "$rec/shared"; fi
}
# Release 0.3.0 always wrote the file, and recorded no digest.
has_written() { [ -e "$rec/written" ] || [ ! -e "$rec/shared" ]; }
is_written() { [ -f "$1" ] && [ ! -L "$1" ] && [ "$(sha256sum < "$1")" = "$(cat "$rec/written" 2> /dev/null)" ]; }
belongs_to_others() { { [ -e "$rec/shared" ] || keeps content; } && ! is_written "$1" && { exists "$1" || ! has_written; }; }
# The state's content is no proof by itself, because a refresh may have copied it from the host.
is_first_version() {
    [ ! -e "$rec/written" ] && [ -f "$1" ] && [ "$(sha256sum < "$1")" = "$digest  -" ] && [ "$(stat -c %Y "$1")" -le $(($(stat -c %Y "$rec/claimed") + 1)) ]
}
# A file that skep overwrote cannot return while another program's file stays in its place.
has_displaced() { exists "$rec/earlier" && has_written; }
spare_displaced() {
    has_displaced || return 0
    spared=$(mktemp -d "$rec.earlier.XXXXXX")
    undo rm -rf "$spared"
    cp -a "$rec/earlier" "$spared/${1##*/}"
}
say_release() {
    if keeps content && [ -e "$rec/claimed" ] && [ ! -e "$rec/shared" ]; then say unshared; fi
    if belongs_to_others "$1"; then
        say removal "the file stays, because skep did not write its content"
        if has_displaced; then say removal "the earlier file is kept in $rec.earlier.*"; fi
    elif [ -e "$rec/claimed" ]; then
        if exists "$rec/earlier"; then say removal "the earlier file is restored"; else say removal "the file is deleted"; fi
        if exists "$1" && ! is_written "$1" && ! is_first_version "$1"; then
            say removal "any changes made to its content on the host are lost"
            say loses
        fi
    fi
}

# What belongs to another program may be secret, so it stays on the host. A block that is gone cannot say whose it is.
say_content() {
    if keeps content; then return; fi
    if [ -L "$1" ]; then
        say other "a link to $(readlink "$1" | tr -d '\n')"
    elif [ ! -f "$1" ]; then
        say other "no file"
    elif [ "$(sha256sum < "$1")" = "$digest  -" ]; then
        say same
    elif [ -e "$rec/shared" ] || [ -n "$leaving" ]; then
        say other "content that skep did not write"
    elif [ "$(wc -c < "$1")" -gt "$largest" ]; then
        say other "a file of $(wc -c < "$1") bytes"
    else
        say content "$(base64 < "$1" | tr -d '\n')"
    fi
}

drop_in() { echo "/etc/systemd/system/${1:-docker}.service.d/skep-mount-$id.conf"; }
require_mount() { write_file "$(drop_in "$1")" "$(encode '[Unit]' "RequiresMountsFor=\"$(printf %s "$path" | sed 's/%/%%/g')\"")" 644; }
# Succeeds if the mount is above, at or inside containerd's data directory.
covers_containerd() {
    [ "$init" = systemd ] || return 1
    root=$(sed -n "s/^ *root *= *[\"']\(\/[^\"']*\).*/\1/p; /^ *\[/q" /etc/containerd/config.toml 2> /dev/null || :)
    for each in /var/lib/containerd $root $(readlink -f "${root:-/var/lib/containerd}" || :); do
        case $each/ in "$path"/*) return 0 ;; esac
        case $path in "$each"/*) return 0 ;; esac
    done
    return 1
}
hold_containerd() {
    covers_containerd || return 0
    # This matters only at the next boot, so it is no reason to restart anything.
    changed_before=$changed
    require_mount containerd
    changed=$changed_before
}

# Sets loaded, active, failed and boots, and also fixed (it cannot be enabled) and brief (it ends by design).
unit_state() {
    loaded=false active=false failed=false boots=false fixed=false brief=false
    if [ $init = systemd ]; then
        shown=$(systemctl show -p LoadState -p ActiveState -p UnitFileState -p Type -p RemainAfterExit -- "$1")
        listed LoadState=not-found "$shown" || loaded=true
        case $shown in *ActiveState=active* | *ActiveState=reloading*) active=true ;; *ActiveState=failed* | *ActiveState=activating*) failed=true ;; esac
        case $shown in *FileState=enabled*) boots=true ;; *FileState=static* | *FileState=generated* | *FileState=alias* | *FileState=indirect*) fixed=true ;; esac
        if listed Type=oneshot "$shown" && listed RemainAfterExit=no "$shown"; then brief=true; fi
    elif [ -x "/etc/init.d/${1%.service}" ]; then
        loaded=true
        if $(unit_command status "$1") > /dev/null 2>&1; then active=true; fi
        [ -z "$(find /etc/runlevels /etc/rc2.d -name "${1%.service}" -o -name "S??${1%.service}" 2> /dev/null)" ] || boots=true
    fi
}

unit_command() {
    case $init:$1 in
    systemd:reload) set -- systemctl reload-or-restart -- "$2" ;;
    systemd:*) set -- systemctl "$1" -- "$2" ;;
    openrc:enable) set -- rc-update add "${2%.service}" default ;;
    openrc:disable) set -- rc-update --all del "${2%.service}" ;;
    openrc:*) set -- rc-service "${2%.service}" "$1" ;;
    sysv:enable) set -- update-rc.d "${2%.service}" defaults ;;
    sysv:disable) set -- update-rc.d -f "${2%.service}" remove ;;
    *) set -- service "${2%.service}" "$1" ;;
    esac
    printf '%s\n' "$@"
}

# control VERB UNIT
control() {
    guard_unit "$2"
    if [ $init = systemd ]; then systemctl reset-failed -- "$2" 2> /dev/null || :; fi
    $(unit_command "$1" "$2") > "$trial/log" 2>&1 || unit_failed "cannot $1 $2" "$2"
    case $1 in start | restart | reload)
        # A program that rejects its configuration may exit only after it counts as started.
        sleep 0.5
        unit_state "$2"
        $active || $brief || unit_failed "$2 did not stay up after its $1" "$2" ;;
    esac
}
unit_failed() {
    if [ $init = systemd ]; then journalctl -u "$2" -n 6 --no-pager -q -o cat >> "$trial/log" 2>&1 || :; fi
    die "$1: $(tail -n 10 "$trial/log")"
}
# Restarts or reloads a unit, also after a revert. One that was stopped on purpose stays stopped.
refresh_unit() {
    unit_state "$2"
    $active || $failed || return 0
    if [ $init = systemd ]; then after systemctl reset-failed -- "$2"; fi
    after $(unit_command "$1" "$2")
    control "$1" "$2"
}

notify() {
    # Otherwise the configuration would lock skep out at the next boot, when no timer runs.
    if [ -n "${sshd_changed-}" ] && has sshd; then
        sshd -t > "$trial/log" 2>&1 || die "sshd rejects its new configuration: $(tail -n 10 "$trial/log")"
        for each in ssh.service sshd.service; do
            unit_state $each
            if $active; then refresh_unit reload $each; break; fi
        done
    fi
    for unit in $reload; do refresh_unit reload "$unit"; done
    for unit in $restart; do refresh_unit restart "$unit"; done
    # A later step restarts the engine or the host, once that is safe.
    for each in $markers; do
        if [ "$each" = reboot ] || pidof dockerd > /dev/null; then
            for marker in "$run/$each" "$run/due/$id"; do preserve "$marker"; : > "$marker"; done
        fi
    done
}
