# shellcheck shell=sh
# Arguments: "volume" and a name, or "bind" and a path. Prints "=content empty" or "=content files", and "=version PRODUCT NUMBER"
# for each version that a database has noted there. Prints nothing if the files are not on this host, as those of a share that is
# not mounted.
set -eu
export LC_ALL=C DOCKER_HOST=unix:///var/run/docker.sock HOME="${HOME:-/root}"
unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_API_VERSION

directory=$2 kind=local0
if [ "$1" = volume ]; then
    names=$(docker volume ls --quiet)
    if printf '%s\n' "$names" | grep -qxF -- "$2"; then
        found=$(docker volume inspect --format '{{.Driver}}{{len .Options}} {{.Mountpoint}}' -- "$2")
        kind=${found%% *} directory=${found#* }
    else
        directory=
    fi
fi

entries=
if [ -d "$directory" ]; then
    entries=$(find "$directory/" -mindepth 1 -maxdepth 1 ! -name lost+found)
fi
if [ -z "$entries" ]; then
    [ "$kind" != local0 ] || echo '=content empty'
    exit 0
fi
echo '=content files'

note() { # PRODUCT FILE
    [ ! -f "$2" ] || printf '=version %s %s\n' "$1" "$(tr -d '\000' < "$2" | grep -oE '[0-9]+(\.[0-9]+)*' | head -n 1)"
}
for place in "$directory" "$directory"/* "$directory"/*/docker "$directory"/*/data "$directory"/*/main; do
    note POSTGRES "$place/PG_VERSION"
    note MARIADB "$place/mariadb_upgrade_info"
    if grep -qs MariaDB "$place/mysql_upgrade_info"; then
        note MARIADB "$place/mysql_upgrade_info"
    elif [ -f "$place/mysql_upgrade_history" ]; then
        grep -oE '"version":"[0-9.]+' "$place/mysql_upgrade_history" | sed 's/.*"/=version MYSQL /'
    elif [ -f "$place/mysql.ibd" ]; then
        echo '=version MYSQL 8.0'
    fi
done
