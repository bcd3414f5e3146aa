# shellcheck shell=sh disable=SC2154
# Brings an installed docker-ce-rootless-extras to the engine's version, and locks it if the engine is locked.
# Its launcher passes options that an older engine does not support. Needs the package manager in $tool.
version_of() { rpm -q --qf '%{VERSION}-%{RELEASE}' "$1"; }
extras=docker-ce-rootless-extras
if engine=$(version_of docker-ce) && current=$(version_of $extras); then
    "$tool" -q -y versionlock delete $extras > /dev/null 2>&1
    matched=yes
    if [ "$current" = "$engine" ]; then
        :
    elif "$tool" -q list "$extras-$engine" > /dev/null 2>&1; then
        "$tool" -y install "$extras-$engine" || matched=
    else
        echo "note: $extras stays at $current, because $engine is not available"
    fi
    if "$tool" -q versionlock list 2> /dev/null | grep -qE 'docker-ce(-[0-9]|$)'; then
        "$tool" -q -y versionlock add $extras || exit 1
    fi
    [ -n "$matched" ] || exit 1
fi
