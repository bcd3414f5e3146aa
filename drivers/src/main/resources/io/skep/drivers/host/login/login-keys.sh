# shellcheck shell=sh
# Authorizes skep's new SSH key, and revokes its retired ones. Every file is renamed into place, so the script can be killed and run
# again at any point. Keys are Ed25519 public keys in Base64.
# usage: find|authorize|revoke USER NEW-KEY RETIRED-KEY...
set -euf
operation=$1 user=$2 new=$3
shift 3
retired=$(printf '%s\n' "$@")
list=/etc/ssh/skep_revoked_keys
config=/etc/ssh/sshd_config
drop_in=/etc/ssh/sshd_config.d/00-skep-revoked-keys.conf
PATH=$PATH:/usr/sbin:/sbin
umask 077

setting() { sshd -T 2> /dev/null | sed -n "s/^$1 //p"; }

# key_files ACCOUNT: the files that exist, of those in which sshd looks for the account's keys
key_files() {
    home=$(awk -F: -v name="$1" '$1 == name { print $6 }' /etc/passwd)
    for pattern in $(setting authorizedkeysfile) .ssh/authorized_keys; do
        case $pattern in /* | %h*) ;; *) pattern=%h/$pattern ;; esac
        file=$(echo "$pattern" | sed "s|%h|$home|g; s|%u|$1|g; s|%U|$(id -u "$1")|g")
        if [ -f "$file" ]; then readlink -f "$file"; fi
    done | awk '!seen[$0]++'
}

# Some clouds give root the key too.
files_with_retired_keys() {
    { key_files "$user"; key_files root; } | sort -u | while read -r file; do
        if grep -qF "$retired" "$file"; then echo "$file"; fi
    done
}

# replace FILE COMMAND...: gives the file the command's output, and keeps its owner and mode
replace() {
    target=$1
    shift
    rm -f "$target.skep"
    if [ -e "$target" ]; then cp -p "$target" "$target.skep"; fi
    "$@" > "$target.skep"
    sync
    mv -f "$target.skep" "$target"
}

# The new key takes over the options of the retired one, such as from="...".
with_new_key() {
    RETIRED=$retired awk -v new="$new" '
        BEGIN { split(ENVIRON["RETIRED"], keys, "\n") }
        { print; for (i in keys) if (at = index($0, keys[i])) added[++count] = substr($0, 1, at - 1) new substr($0, at + length(keys[i])) }
        END { if (!count) print "ssh-ed25519 " new " skep"; for (i = 1; i <= count; i++) print added[i] }' "$1"
}

authorize() {
    files=$(key_files "$user")
    if [ -z "$files" ]; then echo "$user has no authorized_keys file" >&2; exit 1; fi
    file=$({ echo "$files" | while read -r each; do grep -lF "$retired" "$each" || :; done; echo "$files"; } | head -n 1)
    grep -qF "$new" "$file" || replace "$file" with_new_key "$file"
}

without_retired_keys() { grep -vF "$retired" "$1" || [ $? = 1 ]; }
revoked_keys() { { cat "$list" 2> /dev/null || :; echo "$retired" | sed 's/^/ssh-ed25519 /'; } | sort -u; }

reload() {
    for unit in ssh.service sshd.service; do
        if systemctl is-active --quiet "$unit" 2> /dev/null; then systemctl reload "$unit"; return; fi
    done
    # An sshd that starts for each connection has no process to signal.
    if [ -s /var/run/sshd.pid ]; then kill -HUP "$(cat /var/run/sshd.pid)"; fi
}

# sshd refuses a key on this list for every account, even after cloud-init or a guest agent has put it back. It reads only one such
# list, so one that the host's owner has configured stays in effect.
list_as_revoked() {
    case $(setting revokedkeys) in none | '' | "$list") ;; *) return ;; esac
    sshd -t 2> /dev/null || return 0
    replace "$list" revoked_keys
    sync
    if [ "$(setting revokedkeys)" != "$list" ] && [ -d "${drop_in%/*}" ]; then replace "$drop_in" echo "RevokedKeys $list"; fi
    if [ "$(setting revokedkeys)" != "$list" ]; then
        rm -f "$drop_in"
        replace "$config" sed "1i RevokedKeys $list" "$config"
    fi
    reload
}

revoke() {
    list_as_revoked
    files_with_retired_keys | while read -r file; do replace "$file" without_retired_keys "$file"; done
}

case $operation in
    find) files_with_retired_keys | sed 's/^/retired in /' ;;
    authorize) authorize ;;
    revoke) revoke ;;
    *) echo "unknown operation $operation" >&2; exit 1 ;;
esac
