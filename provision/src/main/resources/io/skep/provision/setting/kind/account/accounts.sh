# shellcheck shell=sh disable=SC2154,SC2034
# The kinds user and group. See facts.sh and transaction.sh.

# Reports every ID that a new account must not get.
say_accounts() {
    awk '{ print "=account " $0 }' /etc/passwd
    awk '{ print "=group " $0 }' /etc/group
    [ ! -e /etc/login.defs ] || awk '$1 ~ /^(SYS_)?[UG]ID_M(IN|AX)$/ { print "=limit " $1 "\t" $2 }' /etc/login.defs
    [ ! -e "$store/retired" ] || awk '{ print "=retired " $0 }' "$store/retired"
    set +f; set -- /home/*; set -f
    [ ! -e "$1" ] || stat -c '=retired %n:%u:%g' "$@"
}

say_user() {
    entry=$(getent passwd "$1" || :)
    if [ -n "$entry" ]; then
        say account "$entry"
        home=${entry%:*}
        home=${home##*:}
        for each in $(id -Gn "$1" | tr ' ' '\n'); do say_of member "$1" "$each"; done
    else
        home=$(sed -n 's/^HOME=//p' /etc/default/useradd 2> /dev/null || :)
        home=${home:-/home}/$1
    fi
    say_of home "$1" "$home"
    say_file "$home/."
    say_file "$home/.ssh"
    if [ -s "$home/.ssh/authorized_keys2" ]; then say_of more_keys "$1" "$home/.ssh/authorized_keys2"; fi
    [ -L "$home/.ssh" ] || say_content "$home/.ssh/authorized_keys"
    set +f; set -- /etc/sudoers /etc/sudoers.d/*; set -f
    grep -sH '^[%a-z_][^=]*=' "$@" | sed 's/^/=sudoers /'
}

# The tools replace these files, so their present versions can be put back.
edit_accounts() {
    changed=yes
    [ -z "${accounts_saved-}" ] || return 0
    accounts_saved=yes
    for each in passwd shadow group gshadow subuid subgid; do [ ! -e /etc/$each ] || preserve /etc/$each; done
}

# add_group NAME [GID]: without an ID, it is a system group.
add_group() {
    if getent group "$1" > /dev/null; then return; fi
    edit_accounts
    case $(if has groupadd; then echo shadow; fi):${2-} in
    shadow:) groupadd -r "$1" ;;
    shadow:*) groupadd -g "$2" "$1" ;;
    :) addgroup -S "$1" ;;
    *) addgroup -g "$2" "$1" ;;
    esac
}
delete_group() {
    getent group "$1" > /dev/null || return 0
    edit_accounts
    if has groupdel; then groupdel "$1"; else delgroup "$1"; fi
}

# add_user NAME UID SHELL SYSTEM. No password matches "*". Unlike the default, it does not make sshd treat the account as locked.
add_user() {
    edit_accounts
    lasting "the home directory of $1 stays"
    system=
    if has useradd; then
        [ "$4" != true ] || system=-r
        useradd -m -p '*' -u "$2" -g "$1" -s "$3" $system "$1"
    else
        [ "$4" != true ] || system=-S
        adduser -D -u "$2" -G "$1" -s "$3" $system "$1"
        printf '%s:*\n' "$1" | chpasswd -e
    fi
}
# Leaves the home directory. It may take the group of the same name with it.
delete_user() {
    edit_accounts
    if has userdel; then userdel -f "$1"; else deluser "$1"; fi
}

set_shell() {
    edit_accounts
    if has usermod; then usermod -s "$2" "$1"; return; fi
    stage /etc/passwd
    NAME=$1 LOGIN_SHELL=$2 awk -F : -v OFS=: '$1 == ENVIRON["NAME"] { $7 = ENVIRON["LOGIN_SHELL"] } 1' /etc/passwd > "$staged"
    install_file /etc/passwd 0 0 644
}

join_group() {
    edit_accounts
    if has gpasswd; then gpasswd -a "$1" "$2" > /dev/null; else addgroup "$1" "$2"; fi
}
leave_group() {
    edit_accounts
    if has gpasswd; then gpasswd -d "$1" "$2" > /dev/null; else delgroup "$1" "$2"; fi
}
