# shellcheck shell=sh disable=SC2154,SC2034,SC2046,SC2086
# The kind user. See common.sh. The record lists the keys and groups that the block names, and those that skep added.

find_user() {
    home=$(account "$name" 6)
    keys_file=$home/.ssh/authorized_keys sudoers=/etc/sudoers.d/skep-$(printf %s "$name" | tr . +)
}
lines_of() { if [ -f "$1" ]; then tr -d '\r' < "$1" | sed '/^[[:space:]]*$/d; /^#/d; s/[[:space:]]*$//'; fi; }
groups_of() { id -Gn "$name" | tr ' ' '\n'; }
sudo_rule() { printf '%s ALL=(ALL) NOPASSWD:ALL\n' "$name"; }

user_check() {
    find_user
    [ "$sudo" != true ] || has sudo || missing "program sudo"
    [ -z "$shell" ] || [ -x "$shell" ] || missing "shell $shell"
    # The engine's packages would create its group, but may come later.
    for each in $groups; do [ "$each" = docker ] || getent group "$each" > /dev/null || missing "group $each"; done
    if [ -n "$uid" ] && [ "$(account "$name" 3)" != "$uid" ]; then
        [ -z "$home" ] || refuse "$name has the UID $(account "$name" 3), and skep does not renumber an account"
        [ -z "$(account "$uid" 1)" ] || refuse "the UID $uid belongs to $(account "$uid" 1)"
    fi
    # Root must not follow a link that the user controls.
    if [ -n "$home" ] && { [ -L "$home/.ssh" ] || [ -L "$keys_file" ]; }; then
        keys_file=
        [ -z "$keys" ] || refuse "$home/.ssh or its authorized_keys is a link"
    fi
}

user_read() {
    [ -n "$home" ] || return 0
    say exists
    say uid "$(account "$name" 3)"
    say shell "$(account "$name" 7)"
    if [ "$(cat "$sudoers" 2> /dev/null)" = "$(sudo_rule)" ]; then say sudo true; else say sudo false; fi
    for each in $(groups_of); do if listed "$each" "$groups"; then say groups "$each"; fi; done
    for each in $(lines_of "$keys_file"); do
        if [ -e "$rec/created" ] || listed "$each" "$keys"; then say keys "$each"; fi
    done
    if [ -e "$rec/created" ]; then say removal "the home directory stays"; else say removal "the account stays, without what skep added"; fi
}

edit_accounts() {
    changed=yes
    [ -z "${accounts_saved-}" ] || return 0
    accounts_saved=yes
    [ "$name" != "$login" ] || guard
    for accounts in passwd shadow group gshadow subuid subgid; do
        if [ -e /etc/$accounts ]; then
            cp -a /etc/$accounts "$trial/$accounts"
            undo mv /etc/$accounts.skep /etc/$accounts
            undo cp -a "$trial/$accounts" /etc/$accounts.skep
        fi
    done
}

create_user() {
    edit_accounts
    # A home that an earlier removal kept goes back to its owner.
    if [ -z "$uid" ] && [ -d "/home/$name" ] && [ -z "$(account "$(stat -c %u "/home/$name")" 1)" ]; then uid=$(stat -c %u "/home/$name"); fi
    if [ "$system" = true ]; then first=/bin/false; elif [ -x /bin/bash ]; then first=/bin/bash; else first=/bin/sh; fi
    set -- -s "${shell:-$first}" ${uid:+-u} $uid
    # No password matches "*". Unlike the default, it does not make sshd treat the account as locked.
    if has useradd; then
        [ "$system" != true ] || set -- "$@" -r
        if getent group "$name" > /dev/null; then set -- "$@" -g "$name"; else set -- "$@" -U; fi
        useradd -m -p '*' "$@" "$name"
    else
        [ "$system" != true ] || set -- "$@" -S
        getent group "$name" > /dev/null || addgroup "$name"
        adduser -D -G "$name" "$@" "$name"
        printf '%s:*\n' "$name" | chpasswd -e
    fi
    : > "$rec/created"
    find_user
}

set_shell() {
    [ "$(account "$name" 7)" != "$1" ] || return 0
    [ -e "$rec/shell" ] || account "$name" 7 > "$rec/shell"
    edit_accounts
    if has usermod; then
        usermod -s "$1" "$name"
    else
        write_file /etc/passwd "$(NAME=$name LOGIN_SHELL=$1 awk -F : -v OFS=: '$1 == ENVIRON["NAME"] { $7 = ENVIRON["LOGIN_SHELL"] } 1' /etc/passwd | base64)" 644
    fi
}

join_group() {
    if listed "$1" "$(groups_of)"; then return; fi
    edit_accounts
    getent group "$1" > /dev/null || if has groupadd; then groupadd -r "$1"; else addgroup -S "$1"; fi
    if has gpasswd; then gpasswd -a "$name" "$1" > /dev/null; else addgroup "$name" "$1"; fi
    printf '%s\n' "$1" >> "$rec/added-groups"
}
leave_group() {
    if ! listed "$1" "$(groups_of)" || [ "$1" = "$(id -gn "$name")" ]; then return; fi
    edit_accounts
    if has gpasswd; then gpasswd -d "$name" "$1" > /dev/null; else delgroup "$name" "$1"; fi
}

# write_keys LINES
write_keys() {
    if [ ! -d "$home/.ssh" ]; then
        make_directory "$home/.ssh"
        chown "$name:$(id -g "$name")" "$home/.ssh"
        chmod 700 "$home/.ssh"
        if has restorecon; then restorecon "$home/.ssh"; fi
    fi
    write_file "$keys_file" "$(encode "$1")" 600 '' "$name" "$(id -g "$name")"
}

set_keys() {
    [ -n "$keys_file" ] || return 0
    present=$(lines_of "$keys_file") text='' edited=''
    if [ -f "$keys_file" ]; then text=$(cat "$keys_file"); fi
    if [ -e "$rec/created" ]; then candidates=$present; else candidates=$(lines_of "$rec/keys"); fi
    for each in $candidates; do
        if listed "$each" "$keys"; then continue; fi
        # The same key with another comment would still log in.
        blob=$(printf '%s\n' "$each" | tr ' ' '\n' | grep '^AAAA' | head -n 1)
        text=$(printf '%s\n' "$text" | grep -vF -- "${blob:-$each}" || :) edited=yes
    done
    for each in $keys; do
        if listed "$each" "$(printf '%s\n' "$text" | tr -d '\r' | sed 's/[[:space:]]*$//')"; then continue; fi
        text=${text:+$text$nl}$each edited=yes
        listed "$each" "$present" || printf '%s\n' "$each" >> "$rec/added-keys"
    done
    [ -z "$edited" ] || write_keys "$text"
    printf '%s\n' "$keys" > "$rec/keys"
}

user_apply() {
    open_record || :
    if [ -z "$home" ]; then kept=; create_user; fi
    [ -z "$shell" ] || keeps shell || set_shell "$shell"
    if ! keeps groups; then
        for group in $(lines_of "$rec/groups"); do listed "$group" "$groups" || leave_group "$group"; done
        for group in $groups; do join_group "$group"; done
        printf '%s\n' "$groups" > "$rec/groups"
    fi
    keeps keys || set_keys
    if keeps sudo; then return; fi
    if [ "$sudo" = true ]; then write_file "$sudoers" "$(sudo_rule | base64)" 440 440 0 0; else delete_file "$sudoers"; fi
}

user_remove() {
    [ -e "$rec" ] || return 0
    undo_record
    find_user
    if [ -n "$home" ]; then
        if [ -s "$rec/added-keys" ] && [ -f "$keys_file" ] && [ ! -L "$keys_file" ] && [ ! -L "$home/.ssh" ]; then
            write_keys "$(grep -vxFf "$rec/added-keys" "$keys_file" || :)"
        fi
        if [ -e "$rec/created" ]; then
            edit_accounts
            # Without -r, which would delete the home directory.
            if has userdel; then userdel -f "$name"; else deluser "$name"; fi
        else
            for group in $(lines_of "$rec/added-groups"); do leave_group "$group"; done
            if [ -e "$rec/shell" ] && ! keeps shell; then set_shell "$(cat "$rec/shell")"; fi
        fi
    fi
    delete_file "$sudoers"
    rm -rf "$rec"
}
