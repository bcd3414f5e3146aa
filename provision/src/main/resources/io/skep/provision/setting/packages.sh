# shellcheck shell=sh disable=SC2154,SC2034,SC2046,SC2086
# The kind package. See common.sh. A package has a record only if skep installed it. A repository's item starts with "@".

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

# Sets found to the program that declared volumes need, from any source but a restic block, whose host then needs no package.
find_program() {
    [ -n "$program" ] && [ "$1" = "$program" ] || return 1
    for found in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /sbin /bin; do
        found=$found/$1
        if [ -e "$store/restic/binary" ] && [ "$(readlink -f "$found")" = "$(readlink -f /usr/local/bin/restic)" ]; then found=$store/restic/binary/earlier; fi
        if [ -f "$found" ] && [ -x "$found" ]; then return 0; fi
    done
    return 1
}
is_provided() { { [ -z "$url" ] && find_program "$1"; } || is_installed "$1"; }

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

# Sets the files of a repository.
select_repository() {
    rec=$store/package/$1 label=skep-${1#@}
    case $tool in
    apt-get) list=/etc/apt/sources.list.d/$label.sources key_file=/etc/apt/keyrings/$label.asc ;;
    zypper) list=/etc/zypp/repos.d/$label.repo key_file=/etc/pki/rpm-gpg/$label ;;
    apk) list=/etc/apk/repositories key_file=/etc/apk/keys/$(cat "$rec/key-name" 2> /dev/null || echo "${key_name:-$label.pub}") ;;
    *) list=/etc/yum.repos.d/$label.repo key_file=/etc/pki/rpm-gpg/$label ;;
    esac
}

repository_text() {
    case $tool in
    apt-get)
        # shellcheck disable=SC1091
        printf '%s\n' 'Types: deb' "URIs: $url" "Suites: ${suite:-$(. /etc/os-release && echo "$VERSION_CODENAME")}"
        case $suite in */) ;; *) printf 'Components: %s\n' "${components:-main}" ;; esac
        if [ -n "$key" ]; then echo "Signed-By: $key_file"; else echo 'Trusted: yes'; fi ;;
    apk) grep -vxF -- "$url" "$list" || :; printf '%s\n' "$url" ;;
    *)
        printf '%s\n' "[$label]" "name=$label" "baseurl=$url" enabled=1
        if [ -n "$key" ]; then printf '%s\n' gpgcheck=1 "gpgkey=file://$key_file"; else echo gpgcheck=0; fi ;;
    esac
}

package_check() {
    [ -n "$tool" ] || find_program "$names" || refuse "the host has no package manager that skep knows"
    [ -z "$url" ] || [ "$tool" != pacman ] || refuse "skep cannot add a repository to pacman; use a file block"
    [ -z "$url" ] || [ -n "$key" ] || [ "$tool" != apk ] || refuse "apk needs the repository's key"
}

package_read() {
    for name in $names; do
        if is_provided "$name"; then say exists; say names "$name"; fi
        if [ "$name $program" = 'restic restic' ]; then
            if find_program restic; then say_restic "$found"; elif [ -z "$url" ]; then say_candidate; fi
        fi
        if [ -e "$store/package/$name" ]; then say managed; say removal "$name is uninstalled"; fi
    done
    [ -n "$url" ] || return 0
    select_repository "$repository"
    if [ -e "$rec" ]; then say managed; fi
    if [ "$tool" = apk ]; then grep -qxF -- "$url" "$list" || return 0; else [ "$(cat "$list" 2> /dev/null)" = "$(repository_text)" ] || return 0; fi
    [ -z "$key" ] || [ "$(base64 2> /dev/null < "$key_file" | tr -d '\n')" = "$key" ] || return 0
    say exists
    say repository
}

prepare_tool() {
    if has cloud-init; then cloud-init status --wait > /dev/null || :; fi
    if [ "$tool" = apt-get ]; then define_apt; fi
    # A restart of other services is not in the plan.
    export NEEDRESTART_MODE=l ZYPP_LOCK_TIMEOUT=600
}

# Statuses 100 to 103 and 106 only inform.
zypp() { zypper --non-interactive "$@" || case $? in 10[0-3] | 106) ;; *) return 1 ;; esac; }

add_repository() {
    select_repository "$repository"
    open_record || :
    if [ -n "$key" ]; then claim_file "$key_file"; write_file "$key_file" "$key" 644; fi
    if [ "$tool" = apk ]; then
        printf '%s\n' "${key_file##*/}" > "$rec/key-name"
        grep -qxF -- "$url" "$list" || printf '%s\n' "$url" > "$rec/url"
    fi
    write_file "$list" "$(repository_text | base64)" 644
    [ -n "$changed" ] || return 0
    case $tool in
    apt-get)
        case $url in https:*) is_installed ca-certificates || add_packages ca-certificates ;; esac
        apt update -o Dir::Etc::sourcelist="$list" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any &&
            # This fails if another entry names the same repository with another key.
            apt-cache policy > /dev/null ;;
    zypper) { [ -z "$key" ] || rpm --import "$key_file"; } && zypper --non-interactive refresh "$label" ;;
    apk) apk --wait 600 update ;;
    *) "$tool" -y --disablerepo='*' --enablerepo="$label" --setopt="$label.skip_if_unavailable=0" makecache ;;
    esac || die "cannot use the repository $url"
}

add_packages() {
    case $tool in
    # With current lists, one attempt suffices. The pattern keeps apt from reading a name as a regular expression.
    apt-get) apt install --no-remove -o APT::Cmd::Pattern-Only=true "$@" > /dev/null || { apt update || :; apt install --no-remove -o APT::Cmd::Pattern-Only=true "$@"; } ;;
    zypper) zypp install --no-recommends "$@" ;;
    apk) apk --wait 600 --update-cache add "$@" ;;
    pacman) pacman -S --noconfirm --needed "$@" ;;
    *) "$tool" -y --setopt=install_weak_deps=False install "$@" ;;
    esac
}

# Removes packages only if nothing else would go with them.
remove_packages() {
    case $tool in
    apt-get)
        [ "$(apt-get -s remove "$@" | grep -c '^Remv ')" -le $# ] && apt remove "$@" ;;
    apk) apk --wait 600 del "$@" ;;
    pacman) pacman -R --noconfirm "$@" ;;
    *) rpm -e $(rpm -q --whatprovides "$@") ;;
    esac
}
is_needed() {
    case $tool in
    apt-get) [ "$(apt-get -s remove "$1" | grep -c '^Remv ')" -gt 1 ] ;;
    apk) false ;;
    pacman) ! pacman -Rp "$1" > /dev/null 2>&1 ;;
    *) ! rpm -e --test $(rpm -q --whatprovides "$1") > /dev/null 2>&1 ;;
    esac
}

package_apply() {
    prepare_tool
    [ -z "$url" ] || keeps repository || add_repository
    if keeps repository; then dropped=$(printf '%s\n' "$dropped" | sed '/^@/d'); fi
    set --
    for name in $names; do keeps names || is_provided "$name" || set -- "$@" "$name"; done
    if [ $# != 0 ]; then
        # Outside the transaction, because what a failed installation leaves behind is skep's too.
        for name; do : > "$store/package/$name"; done
        echo "installing $(printf '%s ' "$@")"
        add_packages "$@" || die "cannot install the packages"
        for name; do is_installed "$name" || die "$name is a virtual package, so name the package that provides it"; done
        changed=yes
    fi
    [ -z "$dropped" ] || drop_packages
}

package_remove() {
    prepare_tool
    drop_packages
}

drop_packages() {
    set --
    for name in $dropped; do
        case $name in @*) ;; *) if [ -e "$store/package/$name" ] && is_installed "$name"; then set -- "$@" "$name"; fi ;; esac
    done
    if [ $# != 0 ]; then
        changed=yes
        remove_packages "$@" || for name; do
            if is_needed "$name"; then
                echo "note: $name stays, because another package needs it"
            elif is_installed "$name"; then
                remove_packages "$name" || die "cannot remove $name"
            fi
        done
    fi
    for name in $dropped; do
        case $name in @*) drop_repository "$name" ;; *) rm -f "$store/package/$name" ;; esac
    done
}

drop_repository() {
    select_repository "$1"
    [ -e "$rec" ] || return 0
    undo_record
    release_file "$key_file"
    if [ "$tool" != apk ]; then
        delete_file "$list"
    elif [ -e "$rec/url" ]; then
        write_file "$list" "$(grep -vxFf "$rec/url" "$list" | base64)" 644
    fi
    rm -rf "$rec"
}
