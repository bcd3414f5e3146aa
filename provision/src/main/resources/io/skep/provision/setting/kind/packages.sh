# shellcheck shell=sh disable=SC2154,SC2034,SC2046,SC2086
# The kind package. See facts.sh and transaction.sh.

tool=
for each in apt-get dnf yum zypper apk pacman; do if has $each; then tool=$each; break; fi; done

is_installed() {
    case $tool in
    apt-get) dpkg-query -W -f '${db:Status-Status}\n' "$1" 2> /dev/null | grep -qxE 'installed|triggers-.*' ;;
    apk) apk info -e "$1" > /dev/null ;;
    pacman) pacman -Q "$1" > /dev/null 2>&1 ;;
    *) rpm -q --whatprovides "$1" > /dev/null 2>&1 ;;
    esac
}

say_packages() {
    say tool "$tool"
    [ $# != 0 ] || return 0
    if [ "$tool" = apt-get ]; then
        dpkg-query -W -f '${db:Status-Want} ${db:Status-Status} ${Package}\n' "$@" 2> /dev/null |
            awk '$2 ~ /^(installed|triggers-)/ { print "=installed " $3; if ($1 == "hold") print "=held " $3 }'
        [ ! -e /var/lib/apt/extended_states ] || NAMES=" $(printf '%s ' "$@")" awk -v native="$(dpkg --print-architecture)" '
            $1 == "Package:" { name = $2 } $1 == "Architecture:" { own = $2 == native || $2 == "all" }
            $0 == "Auto-Installed: 1" && own && index(ENVIRON["NAMES"], " " name " ") { print "=automatic " name }' /var/lib/apt/extended_states
        return
    fi
    for each; do if is_installed "$each"; then say installed "$each"; fi; done
    cat /etc/zypp/locks /etc/dnf/versionlock.toml /etc/dnf/plugins/versionlock.list /etc/yum/pluginconf.d/versionlock.list 2> /dev/null |
        sed -n 's/^solvable_name: */=held /p; s/^name = "\(.*\)"$/=held \1/p; s/^\([0-9]*:\)\{0,1\}\([A-Za-z0-9][^ ]*\)-[^- ]*-[^- ]*$/=held \2/p'
}

# Prints each name of which apt has a version to install.
names_with_candidate() {
    apt-cache policy -o APT::Cmd::Pattern-Only=true "$@" 2> /dev/null |
        awk '/^[^ ]+:$/ { name = substr($0, 1, length($0) - 1) } $1 == "Candidate:" && $2 != "(none)" { print name }'
}
# Prints each name for which apt would install another package, and that package.
virtual_names() {
    [ "$tool" = apt-get ] || return 0
    # A simulated installation takes seconds, and apt replaces only a name that has no candidate.
    real_names=$(names_with_candidate "$@")
    for each; do shift; listed "$each" "$real_names" || set -- "$@" "$each"; done
    [ $# != 0 ] || return 0
    apt-get -s install -o quiet=0 -o APT::Cmd::Pattern-Only=true -o APT::Install-Recommends=false "$@" 2> /dev/null |
        sed -n "s/^Note, selecting '\(.*\)' instead of '\(.*\)'$/\2$tab\1/p"
}
# The loop, here and below, filters the arguments: it takes each from the front, and appends those that stay.
say_virtual() {
    for each; do shift; is_installed "$each" || set -- "$@" "$each"; done
    [ $# = 0 ] || say_each virtual "$(virtual_names "$@")"
}

# Prints the other packages that would change if these went. apt.conf may turn on the options that skep turns off.
dependents() {
    case $tool in
    apt-get) apt-get -s remove --no-purge --no-auto-remove "$@" |
        awk '{ sub(/:.*/, "", $2) } $1 == "Remv" { print $2 } $1 == "Inst" { print $2 " (installed in its place)" }' |
        grep -vxF "$(printf '%s\n' "$@")" || : ;;
    apk) ;;
    pacman) pacman -Rp "$@" 2>&1 | sed -n 's/.* required by //p' ;;
    *) rpm -e --test $(rpm -q --whatprovides "$@") 2>&1 | sed -n 's/.* is needed by (installed) //p' | sort -u ;;
    esac
}
# say_dependents KEY NAME...
say_dependents() {
    key=$1
    shift
    for each; do shift; if is_installed "$each"; then set -- "$@" "$each"; fi; done
    [ $# = 0 ] || for each in $(dependents "$@"); do say_of dependent "$key" "$each"; done
}

# say_repository RECORD LABEL KEY-NAME
say_repository() {
    # shellcheck disable=SC1091
    say codename "$([ ! -r /etc/os-release ] || . /etc/os-release; echo "${VERSION_CODENAME-}")"
    case $tool in
    apt-get) set -- "$1" "/etc/apt/sources.list.d/$2.sources" "/etc/apt/keyrings/$2.asc" ;;
    zypper) set -- "$1" "/etc/zypp/repos.d/$2.repo" "/etc/pki/rpm-gpg/$2" ;;
    apk) set -- "$1" /etc/apk/repositories "/etc/apk/keys/$(cat "$store/$1/key-name" 2> /dev/null || echo "${3:-$2.pub}")" ;;
    *) set -- "$1" "/etc/yum.repos.d/$2.repo" "/etc/pki/rpm-gpg/$2" ;;
    esac
    say_of list "$1" "$2"
    say_of key "$1" "$3"
    say_content "$2"
    say_fingerprint "$3"
}

# Finds a program that declared volumes need, from any source but a restic block, whose host then needs no package.
say_provided() {
    for found in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /sbin /bin; do
        found=$found/$1
        if [ -e "$store/restic/binary" ] && [ "$(readlink -f "$found")" = "$(readlink -f /usr/local/bin/restic)" ]; then found=$store/restic/binary/earlier; fi
        if [ -f "$found" ] && [ -x "$found" ]; then
            say provided "$1"
            [ "$1" != restic ] || say_each version "$("$found" version 2> /dev/null | sed -n 's/^restic \([0-9][^ ]*\).*/\1/p')"
            return
        fi
    done
    if [ "$1 $2" = 'restic true' ]; then say_candidate; fi
}

# Says which version of restic the host would install, or none if that is certain. apt's lists may be empty or outdated.
say_candidate() {
    # shellcheck disable=SC1091
    say system "$([ ! -r /etc/os-release ] || . /etc/os-release; echo "${ID-}-${VERSION_ID-}")"
    # cloud-init may yet add a repository.
    [ ! -d /run/cloud-init ] || [ -e /run/cloud-init/result.json ] || [ -e /run/cloud-init/disabled ] || return 0
    case $tool in
    apt-get) say_each candidate "$(apt-cache policy restic 2> /dev/null | sed -n 's/^ *Candidate: \([0-9][0-9.]*\).*/\1/p')" ;;
    dnf | yum)
        listing=$(timeout 60 "$tool" list restic 2>&1) || :
        case $listing in
        *'No matching '[Pp]ackages*) say candidate none ;;
        *) say_each candidate "$(printf '%s\n' "$listing" | sed -n 's/^restic\.[^ ]*  *\([0-9][0-9.]*\).*/\1/p' | tail -n 1)" ;;
        esac ;;
    esac
}

prepare_tool() {
    [ -z "${prepared-}" ] || return 0
    prepared=yes
    await_cloud_init
    set_package_environment
    if [ "$tool" = apt-get ]; then define_apt; fi
}

# Statuses 100 to 103 and 106 only inform.
zypp() { zypper --non-interactive "$@" || case $? in 10[0-3] | 106) ;; *) return 1 ;; esac; }

# try_repository LABEL URL LIST KEY-FILE
try_repository() {
    prepare_tool
    case $tool in
    apt-get)
        case $2 in https:*) is_installed ca-certificates || install_packages ca-certificates ;; esac
        apt update -o Dir::Etc::sourcelist="$3" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any &&
            # This fails if another entry names the same repository with another key.
            apt-cache policy > /dev/null ;;
    zypper) { [ ! -e "$4" ] || rpm --import "$4"; } && zypper --non-interactive refresh "$1" ;;
    apk) apk --wait 600 update ;;
    *) "$tool" -y --disablerepo='*' --enablerepo="$1" --setopt="$1.skip_if_unavailable=0" makecache ;;
    esac || die "cannot use the repository $2"
}

# Writes records outside the transaction, because a revert brings no package back and takes none away.
keep_records() {
    mkdir -p "$store/package"
    for each; do echo 2 > "$store/$each"; done
}

refuse_virtual() {
    found=$(virtual_names "$@" | head -n 1)
    [ -z "$found" ] || die "${found%"$tab"*} is a virtual package, so name the package that provides it: ${found#*"$tab"}"
}
apt_install() {
    refuse_virtual "$@"
    # The pattern keeps apt from reading a name as a regular expression.
    apt install --no-remove --no-auto-remove -o APT::Cmd::Pattern-Only=true "$@"
}

install_packages() {
    prepare_tool
    echo "installing $(printf '%s ' "$@")"
    case $tool in
    # With current lists, one attempt suffices.
    apt-get) (apt_install "$@") > /dev/null || { apt update || :; apt_install "$@"; } ;;
    zypper) zypp install --no-recommends "$@" ;;
    apk) apk --wait 600 --update-cache add "$@" ;;
    pacman) pacman -S --noconfirm --needed "$@" ;;
    *) "$tool" -y --setopt=install_weak_deps=False install "$@" ;;
    esac || { lasting "what the package manager did stays"; die "cannot install the packages"; }
    lasting "the packages stay installed"
    for each; do is_installed "$each" || die "$each is a virtual package, so name the package that provides it"; done
    changed=yes
}

# Brings back what a failed change has uninstalled, and touches nothing else.
reinstall() {
    for each; do shift; is_installed "$each" || set -- "$@" "$each"; done
    [ $# = 0 ] || install_packages "$@"
}

# Never takes another package along.
remove_packages() {
    prepare_tool
    found=$(dependents "$@")
    [ -z "$found" ] || die "that would change other packages: $(printf '%s ' $found)"
    case $tool in
    apt-get) apt remove --no-purge --no-auto-remove "$@" ;;
    apk) apk --wait 600 del "$@" ;;
    pacman) pacman -R --noconfirm "$@" ;;
    *) rpm -e $(rpm -q --whatprovides "$@") ;;
    esac || die "cannot remove $(printf '%s ' "$@")"
    changed=yes
}
# Leaves a package that another one needs, as a dependency of that one.
remove_unneeded() {
    undo reinstall "$@"
    if [ -z "$(dependents "$@")" ]; then remove_packages "$@"; return; fi
    for package; do
        is_installed "$package" || continue
        others=$(dependents "$package")
        if printf '%s\n' "$others" | grep -v '^$' | grep -qvxF "$(printf '%s\n' "$@")"; then
            echo "note: $package stays, because another package needs it"
            mark_packages auto "$package"
        else
            remove_packages "$package" $others
        fi
    done
}

# mark_packages hold|unhold|auto|manual NAME...
mark_packages() {
    prepare_tool
    marking=$1
    shift
    for each; do shift; if is_installed "$each"; then set -- "$@" "$each"; fi; done
    [ $# != 0 ] || return 0
    case $marking in hold) opposite=unhold ;; unhold) opposite=hold ;; auto) opposite=manual ;; manual) opposite=auto ;; esac
    case $tool:$marking in
    apt-get:*) apt-mark "$marking" "$@" ;;
    *:auto | *:manual) ;;
    zypper:hold) zypp addlock "$@" ;;
    zypper:unhold) zypp removelock "$@" ;;
    *:hold) "$tool" versionlock add "$@" ;;
    *:unhold) "$tool" versionlock delete "$@" ;;
    esac > "$log" 2>&1 || die "cannot $marking $(printf '%s ' "$@")with $tool: $(tail -n 5 "$log")"
    undo mark_packages "$opposite" "$@"
}
