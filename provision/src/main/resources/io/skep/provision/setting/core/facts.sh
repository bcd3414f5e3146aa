# shellcheck shell=sh disable=SC2034
# How a host reports what SettingFacts reads. skep sends this text, the text of each kind, and then calls of their functions.
# These functions decide nothing and change nothing. A list has one item per line, so words split only there.
# Starting processes is most of what a setting costs, so the functions that every setting runs prefer the shell's builtins.
nl='
'
tab='	'
IFS=$nl
set -f
store=/var/lib/skep/settings run=/run/skep-settings
trial=$store/trial log=$run/log
if [ -d /run/systemd/system ]; then init=systemd; elif [ -d /run/openrc ]; then init=openrc; else init=sysv; fi

has() { command -v "$1" > /dev/null 2>&1; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }
# listed ITEM LIST
listed() { case $nl$2$nl in *"$nl$1$nl"*) ;; *) return 1 ;; esac; }

# say NAME [VALUE] prints one fact.
say() { printf '=%s %s\n' "$1" "${2-}"; }
# say_each NAME LIST
say_each() { for each in $2; do say "$1" "$each"; done; }
# say_of NAME KEY VALUE
say_of() { say "$1" "$2$tab${3-}"; }
# say_lines NAME KEY FILE
say_lines() { while IFS= read -r line || [ -n "$line" ]; do say_of "$1" "$2" "$line"; done < "$3"; }

# say_host ID: what concerns every setting.
say_host() {
    say init $init
    [ ! -e "$run/revision" ] || say_lines revision last "$run/revision"
    [ ! -e "$run/due/$1" ] || say due
    [ ! -e "$trial/subject" ] || say_lines trial subject "$trial/subject"
    set +f; set -- "$store"/undo-failed.*; set -f
    for each; do [ ! -d "$each" ] || say undo_failed "$each"; done
}

# say_record NAME: reports a record's notes with their lines. The saved file and the private notes stay on the host.
# A package's record is a file instead of a directory, and is empty in format 1.
say_record() {
    record=$1
    [ ! -e "$store/$1" ] || say_of record "$1"
    if [ -f "$store/$1" ] && [ -s "$store/$1" ]; then say_of note "$1" format; fi
    if [ -e "$store/$1/claimed" ] && [ ! -e "$store/$1/written" ]; then say_file "$store/$1/claimed"; fi
    if [ -e "$store/$1/claimed" ] && [ -e "$store/$1/shared" ]; then say_fingerprint "$store/$1/earlier"; fi
    set +f; set -- "$store/$1"/* "$store/$1".owner.*; set -f
    for each; do
        exists "$each" || continue
        note=${each#"$store/$record"?}
        say_of note "$record" "$note"
        case $note in private-*) continue ;; earlier) [ ! -e "$store/$record/claimed" ] || continue ;; esac
        if [ -f "$each" ]; then say_lines line "$record/$note" "$each"; fi
    done
}

say_file() {
    exists "$1" || return 0
    say_of file "$1" "$(stat -c "%f$tab%u$tab%g$tab%s$tab%Y$tab%U$tab%G" "$1")"
}

fingerprint() {
    if [ -L "$1" ]; then printf 'link %s\n' "$(readlink "$1" | tr -d '\n')"
    elif [ -f "$1" ]; then sha256sum < "$1"
    elif [ -e "$1" ]; then echo other
    else echo none
    fi
}
say_fingerprint() {
    say_file "$1"
    found=$(fingerprint "$1")
    say_of fingerprint "$1" "$found"
}

# say_content PATH [FINGERPRINT]: leaves out content with that fingerprint, which skep has already, and content above 4 MiB.
say_content() {
    say_fingerprint "$1"
    if [ "$found" != "${2-}" ] && [ -f "$1" ] && [ ! -L "$1" ] && [ "$(wc -c < "$1")" -le 4194304 ]; then
        say_of content "$1" "$(base64 < "$1" | tr -d '\n')"
    fi
}

# say_text PATH: reports a file whose lines skep edits. If the path is a link, that is the file at its end.
say_text() {
    real=$1
    if exists "$1"; then real=$(readlink -f "$1" || readlink -m "$1" 2> /dev/null || echo "$1"); fi
    say_of real "$1" "$real"
    say_content "$real"
}

# Reports where a path leads through linked directories.
say_place() {
    real=$(readlink -m "${1%/*}/" 2> /dev/null || readlink -f "${1%/*}/" || echo "${1%/*}")
    say_of place "$1" "${real%/}/${1##*/}"
}
# say_former RECORD FUNCTION: reports the file that a record's path led to.
say_former() { [ ! -s "$store/$1/place" ] || "$2" "$(cat "$store/$1/place")"; }

# say_packaged PATH RECORD: for a path where skep found no file, reports whether a package owns it.
# A package that finds skep's file there puts its own version beside it, which is reported too.
say_packaged() {
    if exists "$store/$2/earlier" || { exists "$1" && [ ! -e "$store/$2/claimed" ]; }; then return; fi
    for each in dpkg-dist ucf-dist rpmnew apk-new pacnew; do [ ! -f "$1.$each" ] || say_of packaged "$1" "$1.$each"; done
    if { dpkg-query -S "$1" || rpm -qf "$1" || apk info -W "$1" || pacman -Qo "$1"; } > /dev/null 2>&1; then say_of packaged "$1"; fi
}

# Reports the nearest ancestor that exists.
say_parent() {
    parent=${1%/*}
    while [ -n "$parent" ] && ! exists "$parent"; do parent=${parent%/*}; done
    say_of parent "$1" "${parent:-/}"
    [ ! -d "$parent/" ] || say_file "$parent/."
}

# Reports a directory that skep created.
say_created() { if grep -qsxF -- "$1" "$store/directories"; then say_of created "$1"; fi; }

# Reports the files that sshd reads for a login, as its configuration names them.
say_login_files() {
    entry=$(getent passwd "$1") || :
    home=${entry%:*}
    say_each login_file "$(readlink -f "${home##*:}/.ssh/authorized_keys")"
    has sshd || return 0
    sshd -T 2> /dev/null | awk '$1 ~ /^(authorized(keys|principals)(file|command)|trustedusercakeys|revokedkeys|host(key|certificate)|forcecommand)$/ {
        for (i = 2; i <= NF; i++) if ($i ~ /^\//) print "=login_file " $i }'
}

say_account() { say_each account "$(getent passwd "$1")"; }
say_group() { say_each group "$(getent group "$1")"; }
say_program() { if has "$1"; then say_of program "$1"; fi; }

# Sets loaded, active, failed, boots and masked, and also fixed (it cannot be enabled), brief (it ends by design)
# and runtime (it is enabled until the next boot, when a generator such as netplan's may enable it again).
unit_state() {
    loaded=false active=false failed=false boots=false masked=false fixed=false brief=false runtime=false
    case $init:$1 in
    systemd:*@.*)
        # Only a template's instances have a state.
        fixed=true brief=true
        if systemctl cat -- "$1" > /dev/null 2>&1; then loaded=true; fi
        if [ "$(readlink "/etc/systemd/system/$1")" = /dev/null ]; then loaded=true masked=true; fi ;;
    systemd:*)
        shown=$(systemctl show -p LoadState -p ActiveState -p UnitFileState -p Type -p RemainAfterExit -p CanReload -p TriggeredBy -- "$1")
        listed LoadState=not-found "$shown" || loaded=true
        if listed LoadState=masked "$shown"; then masked=true; fi
        case $shown in *ActiveState=active* | *ActiveState=reloading*) active=true ;; *ActiveState=failed* | *ActiveState=activating*) failed=true ;; esac
        case $shown in *FileState=enabled-runtime*) runtime=true ;; *FileState=enabled*) boots=true ;; *FileState=static* | *FileState=generated* | *FileState=alias* | *FileState=indirect*) fixed=true ;; esac
        if listed Type=oneshot "$shown" && listed RemainAfterExit=no "$shown"; then brief=true; fi ;;
    *)
        [ -x "/etc/init.d/${1%.service}" ] || return 0
        loaded=true
        # shellcheck disable=SC2091 # It prints the words of a command.
        if $(unit_command status "$1") > /dev/null 2>&1; then active=true; fi
        [ -z "$(find /etc/runlevels /etc/rc2.d -name "${1%.service}" -o -name "S??${1%.service}" 2> /dev/null)" ] || boots=true ;;
    esac
}
say_unit() {
    unit_state "$1"
    say_of unit "$1" "$loaded $active $boots $masked $fixed $brief"
    if $runtime; then say_of runtime "$1"; fi
    if $masked && [ -n "$(find /etc/systemd/system -path "*.wants/$1")" ]; then say_of wanted "$1"; fi
    if listed CanReload=yes "${shown-}"; then say_of reloads "$1"; fi
    if $active || $failed; then for each in $(followers "$1"); do say_of follower "$1" "$each"; done; fi
}
# Follows say_unit, and reports the running sockets, timers and paths that start the unit.
say_triggers() {
    for each in $(printf '%s\n' "${shown-}" | sed -n 's/^TriggeredBy=//p' | tr ' ' '\n'); do
        if systemctl is-active --quiet -- "$each"; then say_of trigger "$1" "$each"; fi
    done
}
# Prints the links that enabling a unit makes, on one line.
install_lines() {
    [ $init = systemd ] || return 0
    systemctl cat -- "$1" 2> /dev/null | grep -E '^[[:space:]]*((Wanted|Required|Upheld)By|Alias)[[:space:]]*=' | tr '\r\n' '  '
}
say_install() { say_of install "$1" "$(install_lines "$1")"; }
# Prints the running units that stop or restart with a unit.
followers() {
    [ $init = systemd ] || return 0
    next=$1 reached=$1
    while [ -n "$next" ]; do
        # shellcheck disable=SC2086
        found=$(systemctl show -p RequiredBy -p RequisiteOf -p BoundBy -p ConsistsOf -p PropagatesStopTo -- $next |
            sed 's/^[A-Za-z]*=//' | tr ' ' '\n')
        next=
        for each in $found; do
            if ! listed "$each" "$reached" && systemctl is-active --quiet -- "$each"; then
                next=$next$each$nl reached=$reached$nl$each
                printf '%s\n' "$each"
            fi
        done
    done
}

# unit_command VERB UNIT: prints the words of the command that does this with the host's init system.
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

# Succeeds if a mount point is above, at or inside containerd's data directory.
covers_containerd() {
    [ $init = systemd ] || return 1
    root=$(sed -n "s/^ *root *= *[\"']\(\/[^\"']*\).*/\1/p; /^ *\[/q" /etc/containerd/config.toml 2> /dev/null || :)
    for each in /var/lib/containerd $root $(readlink -f "${root:-/var/lib/containerd}" || :); do
        case $each/ in "$1"/*) return 0 ;; esac
        case $1 in "$each"/*) return 0 ;; esac
    done
    return 1
}
