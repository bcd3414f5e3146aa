# shellcheck shell=sh disable=SC2154,SC2034,SC2046,SC2086
# The kinds unit, sysctl and command. See common.sh.

unit_file() { if [ "$init" = systemd ]; then echo "/etc/systemd/system/$name"; else echo "/etc/init.d/${name%.service}"; fi; }

unit_check() {
    [ "$init" = systemd ] || [ "${name##*.}" = service ] || refuse "$name needs systemd"
    unit_state "$name"
    $loaded || [ -n "$has_content" ] || missing "unit $name"
}

unit_read() {
    $loaded || return 0
    say exists
    if $fixed; then say enabled "$enabled"; else say enabled "$boots"; fi
    if $brief; then say running "$running"; else say running "$active"; fi
    [ -z "$has_content" ] || say_content "$(unit_file)"
    if [ -e "$rec/existed" ]; then say removal "the unit returns to its earlier state"; fi
    say_release "$(unit_file)"
}

# set_unit ENABLED RUNNING
set_unit() {
    unit_state "$name"
    case $fixed:$boots:$1 in
    false:false:true) undo $(unit_command disable "$name"); control enable "$name"; changed=yes ;;
    false:true:false) after $(unit_command enable "$name"); control disable "$name"; changed=yes ;;
    esac
    case $brief:$active:$2 in
    false:false:true) undo $(unit_command stop "$name"); control start "$name"; changed=yes ;;
    false:true:false) after $(unit_command start "$name"); control stop "$name"; changed=yes ;;
    esac
}

release_unit() { if belongs_to_others "$(unit_file)"; then spare_displaced "$(unit_file)"; else release_file "$(unit_file)"; fi; }

unit_apply() {
    if open_record && $loaded; then printf '%s\n' "$boots" "$active" > "$rec/existed"; fi
    if $loaded && keeps enabled; then enabled=$boots; fi
    if $loaded && keeps running; then running=$active; fi
    if $loaded && keeps content; then
        claim_content "$(unit_file)"
    elif [ -n "$has_content" ]; then
        claim_content "$(unit_file)"
        if [ "$init" = systemd ]; then default_mode=${default_mode:-644}; else default_mode=700; fi
        write_content "$(unit_file)" "$content" "$default_mode"
    else
        release_unit
    fi
    if [ -n "$changed" ] && $running && $active; then refresh_unit restart "$name"; fi
    set_unit "$enabled" "$running"
}

unit_remove() {
    [ -e "$rec" ] || return 0
    undo_record
    if [ -e "$rec/existed" ]; then
        release_unit
        [ -z "$changed" ] || refresh_unit restart "$name"
        unit_state "$name"
        set -- $(cat "$rec/existed")
        if keeps enabled; then set -- "$boots" "$2"; fi
        if keeps running; then set -- "$1" "$active"; fi
        if $loaded; then set_unit "$@"; fi
    else
        set_unit false false
        release_unit
    fi
    rm -rf "$rec"
}

# As for the sysctl program, a slash in a key stands for a dot in a name, such as that of a VLAN.
select_key() {
    key=${1%%=*}
    safe=$(printf %s "$key" | tr / +)
    rec=$store/sysctl/$safe conf=/etc/sysctl.d/zz-skep-$safe.conf proc=/proc/sys/$(printf %s "$key" | tr ./ /.)
}

sysctl_check() {
    for entry in $values; do
        select_key "$entry"
        [ -f "$proc" ] || missing "kernel parameter $key"
    done
}

sysctl_read() {
    for entry in $values; do
        select_key "$entry"
        [ -f "$proc" ] || continue
        say exists
        say values "$key=$(cat "$proc")"
        if [ -e "$rec" ]; then say managed; fi
        if [ -e "$rec/shared" ] || keeps values || keeps "values.$key"; then continue; fi
        # A refresh-only apply reads again with the values that it saves, and must get the same answer.
        [ "$(cat "$conf" 2> /dev/null)" = "$entry" ] || { [ -n "$refreshing" ] && [ -e "$conf" ]; } || say in_effect false
    done
    say removal "the earlier values are restored"
}

set_parameter() {
    was=$(cat "$proc")
    [ "$(printf %s "$was" | tr '\t' ' ')" != "$1" ] || return 0
    case $key in net.*) guard ;; esac
    # shellcheck disable=SC2016
    undo sh -c 'printf "%s\n" "$1" > "$2"' sh "$was" "$proc"
    printf '%s\n' "$1" > "$proc" || die "the kernel does not accept $1 for $key"
    changed=yes
}

sysctl_apply() {
    for entry in $values; do
        select_key "$entry"
        open_record || :
        if keeps values || keeps "values.$key"; then : > "$rec/shared"; continue; fi
        rm -f "$rec/shared"
        [ -e "$rec/earlier" ] || tr '\t' ' ' < "$proc" > "$rec/earlier"
        set_parameter "${entry#*=}"
        [ "$(tr '\t' ' ' < "$proc")" = "${entry#*=}" ] || die "the kernel reports $key as $(cat "$proc"), so write it that way"
        write_file "$conf" "$(encode "$entry")" 644
    done
    sysctl_remove
}

is_set_by_others() {
    { [ -e "$rec/shared" ] || keeps values || keeps "values.$key"; } && [ "$key=$(tr '\t' ' ' < "$proc")" != "$(cat "$conf" 2> /dev/null)" ]
}

sysctl_remove() {
    for entry in $dropped; do
        select_key "$entry"
        if [ -e "$rec/earlier" ] && [ -f "$proc" ] && ! is_set_by_others; then set_parameter "$(cat "$rec/earlier")"; fi
        delete_file "$conf"
        close_record
    done
}

# The subshell keeps the user's environment away from skep's variables, and out of any argument list.
user_command() { (cd / && limit="timeout -k 5 $timeout $1" && eval "$environment${nl}exec $limit"); }

command_check() { :; }

command_read() {
    say exists
    say managed
    user_command "$check" > /dev/null 2>&1 || say in_effect false
}

command_apply() {
    if user_command "$check" > /dev/null 2>&1; then return; fi
    user_command "$command" 2>&1 || case $? in
        124) die "the command did not finish within $timeout s" ;;
        *) die "the command exited with status $?" ;;
        esac
    user_command "$check" 2>&1 || die "the command succeeded, but its check still fails"
    changed=yes
}
