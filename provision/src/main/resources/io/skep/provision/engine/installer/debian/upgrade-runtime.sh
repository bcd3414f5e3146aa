# shellcheck shell=sh
# Upgrades a package of containerd or runc, and leaves all holds as they were. The function apt is defined.
# Usage: upgrade-runtime.sh PACKAGE VERSION

# Naming the engine at its present version makes apt fail if the upgrade would need another one.
# shellcheck disable=SC2016 # dpkg's variables
engine=$(dpkg-query -W -f '${db:Status-Status} ${Package}=${Version}\n' docker.io docker-ce 2> /dev/null | sed -n 's/^installed //p')
# shellcheck disable=SC2086 # There may be no such engine.
held=$(apt-mark showhold "$1" ${engine%%=*})
# shellcheck disable=SC2086
apt install --only-upgrade --no-remove --allow-change-held-packages "$1=$2" $engine
status=$?
# shellcheck disable=SC2086 # apt releases the hold of a package that it upgrades.
[ -z "$held" ] || apt-mark hold $held > /dev/null || exit 1
exit "$status"
