# shellcheck shell=sh
# Brings an installed docker-ce-rootless-extras to the engine's version, and holds it if the engine is held.
# Its launcher passes options that an older engine does not support. Needs the function apt of AptScript.
version_of() { dpkg-query -W -f '${db:Status-Status} ${Version}' "$1" 2> /dev/null | sed -n 's/^installed //p'; }
extras=docker-ce-rootless-extras
engine=$(version_of docker-ce)
current=$(version_of $extras)
if [ -n "$engine" ] && [ -n "$current" ]; then
    if [ "$current" = "$engine" ]; then
        :
    elif apt-cache madison $extras | grep -qF " $engine "; then
        apt install --allow-downgrades --allow-change-held-packages "$extras=$engine" || exit 1
    else
        echo "note: $extras stays at $current, because $engine is not available"
    fi
    [ -z "$(apt-mark showhold docker-ce)" ] || apt-mark hold $extras > /dev/null || exit 1
fi
