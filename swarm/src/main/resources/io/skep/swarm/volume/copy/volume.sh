# shellcheck shell=sh disable=SC2046,SC2086
# Works on one host's copy of a declared volume. The arguments are an action, the engine's data root, the volume's name and the
# action's own arguments. Answers are lines of the form "=NAME VALUE". A list has one item per line, so words split only there.
#
# A copy is complete if a marker lies beside its data. The marker is a symbolic link to the copy's generation, because a link can be
# replaced on a full disk. Generation 0 marks a copy that is being deleted. Data arrives in a second volume, which no task mounts.
# The link skep-series names the series of the data's snapshots. It changes when the data is created or restored.
# The old copy of a volume that was removed or destroyed has the link skep-removed, which says which, until the host has a volume of
# that name again. A copy that was stranded on this host has the link skep-stranded. The link skep-used says what the data is for.
set -euf
IFS='
'
action=$1 root=$2/volumes name=$3
shift 3
export LC_ALL=C DOCKER_HOST=unix:///var/run/docker.sock HOME="${HOME:-/root}"
unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_API_VERSION
volume=$root/$name run=/run/skep-volumes/$name compress=

# A frozen engine never answers. A stop has its own limit, and a removal or a load takes as long as its data needs.
docker() {
    case "$1 ${2-}" in
    'stop '* | 'run --rm') command docker "$@" ;;
    'rm '* | 'volume rm') timeout 86400 docker "$@" ;;
    *) timeout 600 docker "$@" || { set -- $?; [ "$1" != 124 ] || echo 'the engine does not respond' >&2; return "$1"; } ;;
    esac
}

# Runs restic under the watch that skep puts in front of this script.
report_trouble() { [ -z "$1" ] || echo "warning: restic is waiting, because $1" >&2; }
# shellcheck disable=SC2154
watched_restic() { # LOG ARGUMENT...
    log=$1
    shift
    trap end_watched EXIT
    watch "$log" restic "$@"
    [ -z "$cause" ] || die "restic $1: $cause"
}

say() { printf '=%s %s\n' "$1" "${2-}"; }
say_each() { for each in $2; do say "$1" "$each"; done; }
die() { printf '%s\n' "$1" >&2; exit 1; }
generation() { readlink "$1/skep-copy" || :; }
has_files() { [ -n "$(find "$1" -mindepth 1 2> /dev/null | head -n 1)" ]; }
has_data() { has_files "$volume/_data"; }
bytes() { if [ -d "$1" ]; then echo $(($(du -sk "$1" 2> /dev/null | cut -f 1) * 1024)); else echo 0; fi; }
say_free() { say free $(($(df -Pk "$root" | awk 'NR == 2 { print $4 }') * 1024 + $(bytes "$incoming"))); }
flush() { sync -f "$root" 2> /dev/null || sync; }
tasks() { docker ps --quiet --filter "volume=$name" --filter label=com.docker.swarm.task; }
keepers() { docker ps --quiet --filter "label=io.skep.keeper=$1" "$2"; } # VOLUME OPTION
# A copy of a volume that was anonymous must not count as one, or a plain `docker volume prune` would remove it.
# shellcheck disable=SC2016 # a Go template
labels() { docker volume inspect --format '{{range $key, $value := .Labels}}{{if not (eq $key "io.skep.incoming" "com.docker.volume.anonymous")}}--label={{$key}}={{$value}}{{println}}{{end}}{{end}}' "$1" 2> /dev/null || :; }
newer() { if find "$1" -cnewer "$1" > /dev/null 2>&1; then find . -cnewer "$@"; else find . -newer "$@"; fi; }

# Prints each running container that mounts the volume, except the keeper, and its service.
users() {
    all=$(docker ps --filter "volume=$name" --format '{{.Names}} {{.Label "com.docker.swarm.service.name"}}') || return
    printf %s "$all" | sed '/^skep-keeper-[0-9]* $/d'
}

# The engine removes or prunes any volume that no container refers to, and prunes any container that does not run. So an idle
# container, the keeper, mounts the volume. Its image is the host's own shell, because there may be no registry. Its name leaves
# out the volume's, so that `docker ps --filter name=db` still finds only the service's tasks.
keep() { # VOLUME [LABEL], which it gets if a prune has just removed it
    [ -z "$(keepers "$1" --filter=status=running)" ] || return 0
    release "$1"
    shell=$(command -v sh)
    for each in "$shell" $(ldd "$shell" 2> /dev/null | grep -o '/[^ ]*'); do
        (umask 022; mkdir -p "$run/image${each%/*}" && cp -L "$each" "$run/image$each") || break
    done
    tar -C "$run/image" -cf - . | docker import - "$(keeper "$1")" > "$run/log" 2>&1 &&
        docker run --detach --interactive --name "$(keeper "$1")" --label "io.skep.keeper=$1" --restart always --stop-signal KILL \
            --network none --log-driver none --read-only --user 65534 --cap-drop ALL --security-opt no-new-privileges \
            --memory 32m --cpu-shares 2 --pids-limit 32 --mount "type=volume,source=$1,target=/volume,readonly,volume-nocopy${2:+,volume-label=$2}" \
            "$(keeper "$1")" "$shell" -c 'read -r line' > "$run/log" 2>&1 9>&- ||
        echo "warning: volume $1 can be pruned, because its keeper did not start: $(tail -n 3 "$run/log" | tr '\n' ' ')" >&2
    rm -rf "$run/image"
}

keeper() { echo "skep-keeper-$(printf %s "$1" | cksum | cut -d ' ' -f 1)"; }

release() { # VOLUME
    kept=$(keepers "$1" --all)
    [ -z "$kept" ] || docker rm --force $kept > /dev/null
    [ -z "$(docker images --quiet "$(keeper "$1")")" ] || docker rmi "$(keeper "$1")" > /dev/null
}

mark() {
    ln -sfn "$2" "$1/skep-copy.new"
    mv -f "$1/skep-copy.new" "$1/skep-copy"
    sync -d "$1"
}

# The engine keeps a volume that a stopped container refers to.
unregister() {
    ended=$(docker ps --all --quiet --filter "volume=$1" --filter label=com.docker.swarm.task)
    [ -z "$ended" ] || docker rm $ended > /dev/null 2>&1 || :
    [ -n "$(docker ps --all --quiet --filter "volume=$1")" ] || docker volume rm --force "$1" > /dev/null
}

# The engine cannot rename a volume. This fails if the new one holds anything.
rename() {
    docker volume create $(labels "$1") "$2" > /dev/null
    for each in "$root/$2/_data" "$root/$2/stopped" "$root/$2"; do [ ! -d "$each" ] || rmdir "$each"; done
    mv "$root/$1" "$root/$2"
    sync -d "$root"
    if [ "$1" = "$name" ]; then unregister "$1"; else release "$1"; docker volume rm --force "$1" > /dev/null; fi
}

retire() {
    [ -n "$(generation "$volume")" ] || has_data || { rm -f "$volume/skep-series" "$volume/skep-used"; return; }
    old=$name.old-$(date -u +%Y%m%d-%H%M%S)
    while [ -e "$root/$old" ]; do sleep 1; old=$name.old-$(date -u +%Y%m%d-%H%M%S); done
    rename "$name" "$old"
    rm -f "$root/$old/skep-copy"
    say old "$old"
}

old_copies() { find "$root" -maxdepth 1 -name "$1.old-[0-9]*-[0-9]*" 2> /dev/null | sort; } # PATTERN
say_copy() { say copy "${1##*/} $2 $(readlink "$1/skep-stranded" || readlink "$1/skep-removed" || echo other)"; } # DIRECTORY BYTES
forget_removals() { for each in $(old_copies "$name"); do rm -f "$each/skep-removed"; done; }

require_idle() { # OLD-COPY
    [ -d "$root/$1/_data" ] || die "there is no old copy named $1"
    using=$(docker ps --all --format '{{.Names}}' --filter "volume=$1")
    using=$(echo "$using" | grep -vxF "$(keeper "$1")") || :
    [ -z "$using" ] || die "the container $(echo "$using" | head -n 1) mounts $1. Remove that container first"
}

# Takes the lock, and finishes whatever was interrupted.
begin() {
    trap : HUP PIPE
    (umask 077; mkdir -p "$run")
    exec 9> "$run/lock"
    flock -n 9 || { echo "waiting for a copy or a backup of $name to end" >&2; timeout 86400 flock 9 || die "a copy or a backup of $name has not ended within a day"; }
    choose_incoming
    # A backup that stops the service moves the data here, and leaves a link.
    if [ -d "$volume/stopped/_data" ]; then
        [ ! -L "$volume/_data" ] || rm "$volume/_data"
        [ ! -d "$volume/_data" ] || rmdir "$volume/_data"
        mv "$volume/stopped/_data" "$volume/_data"
    fi
    settle
}

settle() {
    if [ "$(generation "$volume")" = 0 ]; then
        release "$name"
        find "$volume/_data" -mindepth 1 -maxdepth 1 -exec rm -rf {} +
        rm -f "$volume/skep-series" "$volume/skep-used" "$volume/skep-copy"
        unregister "$name"
    fi
    if [ -n "$(generation "$incoming")" ]; then
        # Both names have a keeper throughout, so no prune finds the data under either. A keeper never reads what it has mounted.
        docker volume create $(labels "$staged") "$name" > /dev/null
        keep "$name"
        retire
        rename "$staged" "$name"
    fi
}

# Removes the keys and the connection of a transfer.
close() {
    if [ -S "$run/ssh" ]; then (cd "$run" && ssh -F /dev/null -o ControlPath=ssh -O exit target 2> /dev/null) || :; fi
    rm -f "$run/serve" "$run/key" "$run/key.pub" "$run/connect"
    if [ -s "$run/authorized" ]; then sed -i "/ skep-volume-$name\$/d" "$(cat "$run/authorized")"; fi
    rm -f "$run/authorized"
}

# Succeeds unless a marker, an open transfer or a label shows that the volume is skep's.
is_foreign() {
    [ -z "$(generation "$root/$1")" ] || return 1
    if [ -e "$run/serve" ] && grep -qxF "path = $root/$1/_data" "$run/rsyncd.conf"; then return 1; fi
    # An engine that does not respond has not said that a volume is skep's.
    owner=$(docker volume inspect --format '{{index .Labels "io.skep.incoming"}}' "$1" 2> /dev/null) || { [ -d "$root/$1" ]; return; }
    [ "$owner" != "$name" ]
}

# Names the second volume. It keeps clear of one that skep did not create.
choose_incoming() {
    for staged in "$name.incoming" "$name.incoming.skep"; do
        incoming=$root/$staged
        [ "$staged" != "$name.incoming" ] || [ ! -d "$incoming.skep" ] || is_foreign "$staged.skep" || continue
        case $action in receive | restore | revive) ;; *) [ -d "$incoming" ] || return 0 ;; esac
        is_foreign "$staged" || return 0
    done
    die "the volumes $name.incoming and $staged are in the way, and skep did not create them"
}

stage() {
    [ "$staged" = "$name.incoming" ] ||
        echo "note: the volume $name.incoming is left alone, because nothing shows that skep created it" >&2
    docker volume create "$@" --label "io.skep.incoming=$name" "$staged" > /dev/null
    keep "$staged" "io.skep.incoming=$name"
}

discard() {
    release "$staged"
    [ ! -d "$incoming/snapshot" ] || docker rm --force --volumes "skep-load-$name" > /dev/null 2>&1 || :
    [ ! -d "$incoming" ] || docker volume rm --force "$staged" > /dev/null
}

# The sender can write to this one directory, and cannot read it.
serve() {
    printf '%s\n' 'reverse lookup = no' '[volume]' "path = $incoming/_data" 'uid = 0' 'gid = 0' 'use chroot = yes' \
        'munge symlinks = no' 'numeric ids = yes' 'read only = no' 'write only = yes' > "$run/rsyncd.conf"
    printf '%s\n' "exec 9> $run/lock" 'flock 9' "[ -e $run/serve ] && exec rsync --server --daemon --config=$run/rsyncd.conf ." > "$run/serve"
}

# Each host labels the files for SELinux itself. Any filter for attributes replaces the built-in one for system.*.
copy() {
    rsync --archive --hard-links --acls --xattrs --sparse --inplace --numeric-ids --modify-window=-1 \
        --filter='-x security.selinux' --filter='-x system.*' --rsh="sh $run/connect" $compress "$@" ./ target::volume/ > "$run/log" 2>&1 &
    sender=$!
    while sleep 5 > /dev/null 2>&1 && [ -r /proc/$sender/io ]; do sed -n 's/^rchar:/=read/p' /proc/$sender/io; done 3<&- 4>&- 9>&- &
    ticker=$!
    status=0
    wait $sender || status=$?
    kill $ticker 2> /dev/null || :
}

# A write through a memory map changes a file's time only if the page was clean. So each pass notes the time and flushes, and the
# files that have changed since the pass before are compared by checksum.
send() {
    cd "$volume/_data"
    case $1 in
    first) : > "$run/since"; flush; copy --delete ;;
    resumed) : > "$run/since"; flush; copy --delete --checksum ;;
    changes | last)
        : > "$run/now"
        [ "$1" = last ] || flush
        newer "$run/since" -type f -print0 > "$run/recent" 2> /dev/null || [ "$1" != last ]
        mv "$run/now" "$run/since"
        copy --delete ;;
    recent) copy --checksum --from0 --files-from="$run/recent" --ignore-missing-args ;;
    verify)
        copy --delete --dry-run --itemize-changes
        running=$(users)
        printf %s "$running" | sed 's/\([^ ]*\).*/the container \1 uses the volume/' >> "$run/log"
        [ $status != 0 ] || [ ! -s "$run/log" ] || status=1 ;;
    esac
    echo $status > "$run/status"
}

report() {
    say status "$(cat "$run/status" 2> /dev/null || echo 1)"
    say_each log "$(head -n 5 "$run/log")"
}

case $action in
read | measure)
    choose_incoming
    say_each generation "$(generation "$volume"; generation "$incoming")"
    if [ -z "$(generation "$volume")" ]; then
        # shellcheck disable=SC2016 # a Go template
        say_each driver "$(docker volume inspect --format '{{.Driver}}{{if .Options}} with options{{end}}' "$name" 2> /dev/null || :)"
        if has_data; then say unmarked; fi
    elif kept=$(keepers "$name" --filter=status=running) && [ -z "$kept" ]; then
        say unkept
    fi
    if [ -d "$incoming" ] || [ -e "$run/key" ] || [ -e "$run/authorized" ]; then say leftover; fi
    say_each series "$(readlink "$volume/skep-series")"
    for old in $(old_copies "$name"); do say_copy "$old" 0; done
    [ "$action" = measure ] || exit 0
    say size "$(bytes "$volume")"
    say_free
    say_each user "$(users)"
    say_each label "$(labels "$name")" ;;
inventory | copies) # of every volume. The second also measures the old copies.
    for old in $(old_copies '*'); do say_copy "$old" "$(if [ "$action" = copies ]; then bytes "$old"; else echo 0; fi)"; done
    # find would look at each _data, which may be a hung mount.
    for marker in $(set +f; printf '%s\n' "$root"/*/skep-copy); do
        each=${marker%/*} timer=false
        [ ! -e "/etc/skep/timers/volume-${each##*/}.backup" ] || timer=true
        # A copy may be renamed meanwhile.
        number=$(readlink "$marker") || continue
        say complete "${each##*/} $number $(readlink "$each/skep-series" || echo 0) $timer"
    done ;;
sources) # VOLUME-OR-PATH... The files of a volume with a driver or options cannot be seen from here.
    drivers=$(docker volume ls --format '{{.Name}} {{.Driver}}')
    for each in "$@"; do
        case $each in /*) data=$each ;; *) data=$root/$each/_data ;; esac
        if [ -e "$data" ] && [ ! -d "$data" ]; then say single "$each"
        elif has_files "$data/"; then say files "$each"
        elif [ "$data" = "$each" ] || { [ ! -e "$root/$each/opts.json" ] && ! echo "$drivers" | grep -v ' local$' | grep -q "^$each "; }; then say empty "$each"
        fi
    done
    for link in $(set +f; printf '%s\n' "$root"/*/skep-used); do
        each=${link%/*}
        used=$(readlink "$link") || continue
        if [ -n "$(generation "$each")" ] || ! has_files "$each/_data"; then continue; fi
        case ${each##*/} in *.old-[0-9]*) [ -L "$each/skep-removed" ] || continue ;; esac
        each=${each##*/}
        [ -n "$(docker ps --quiet --filter "volume=$each")" ] || say unused "${each%.old-[0-9]*} $used"
    done
    for line in $(docker volume ls --filter label=com.docker.compose.volume --format '{{.Name}} {{.Label "com.docker.compose.volume"}}'); do
        ! has_files "$root/${line%% *}/_data" || say compose "$line $(docker ps --all --filter "volume=${line%% *}" \
            --format '{{or (.Label "com.docker.compose.service") "-"}}' | tr '\n' ' ')"
    done ;;
used) [ ! -d "$volume" ] || ln -sfn "$1" "$volume/skep-used" ;; # NOTES
mark) # GENERATION, and SERIES unless the copy is marked already
    begin
    [ -d "$volume/_data" ] || docker volume create "$name" > /dev/null
    # The data of a removed volume returns with its series, and so with its snapshots.
    [ -n "$(generation "$volume")" ] || [ -L "$volume/skep-removed" ] || ln -sfn "$2" "$volume/skep-series"
    mark "$volume" "$1"
    rm -f "$volume/skep-removed"
    forget_removals
    keep "$name" ;;
users)
    running=$(users)
    say_each user "$running" ;;
own) # OWNER MODE EVEN-WITH-FILES. The first two may be empty.
    begin
    [ -d "$volume/_data" ] || docker volume create "$name" > /dev/null
    if [ "$3" = false ] && has_data; then echo "note: volume $name has files, so it keeps its owner and mode" >&2; exit 0; fi
    [ -z "$1" ] || chown "$1" "$volume/_data"
    [ -z "$2" ] || chmod "00$2" "$volume/_data" ;;
keep) begin; [ -z "$(generation "$volume")" ] || keep "$name" ;;
create) begin; [ -d "$volume/_data" ] || docker volume create "$@" "$name" > /dev/null ;; # --label=KEY=VALUE...
release) release "$name" ;;
unmark) # The volume stays, as one that skep has not taken over.
    begin; discard; close
    rm -f "$volume/skep-copy" "$volume/skep-series"
    release "$name" ;;
key)
    begin; close
    command -v rsync > /dev/null || die 'rsync is not installed'
    if command -v ssh > /dev/null && ssh-keygen -q -t ecdsa -N '' -C "skep-volume-$name" -f "$run/key"; then say key "$(cat "$run/key.pub")"; fi ;;
receive) # USER KEY [LABEL...]
    begin; close
    command -v rsync > /dev/null || die 'rsync is not installed'
    user=$1 key=$2
    shift 2
    if [ -d "$incoming/_data" ]; then say resumed; keep "$staged"; else discard; stage "$@"; fi
    serve
    keys=$(getent passwd "$user" | cut -d : -f 6)/.ssh/authorized_keys
    [ -n "$key" ] && [ -w "$keys" ] || exit 0
    printf '%s\n' "$keys" > "$run/authorized"
    [ -z "$(tail -c 1 "$keys")" ] || echo >> "$keys"
    printf 'restrict,command="%s" %s\n' "$([ "$user" = root ] || echo 'sudo -n ')sh $run/serve" "$key" >> "$keys"
    say_each host_key "$(find /etc/ssh -maxdepth 1 -name 'ssh_host_*_key.pub' -exec cut -d ' ' -f 1,2 {} +)" ;;
connect) # USER ADDRESS PORTS HOST-KEY...
    user=$1 address=$2 ports=$3
    shift 3
    printf 'target %s\n' "$@" > "$run/known_hosts"
    for port in $ports; do
        echo "cd $run && exec ssh -F /dev/null -T -i key -o IdentitiesOnly=yes -o BatchMode=yes -o HostKeyAlias=target" \
            "-o UserKnownHostsFile=known_hosts -o GlobalKnownHostsFile=/dev/null -o StrictHostKeyChecking=yes -o LogLevel=ERROR" \
            "-o ConnectTimeout=5 -o ServerAliveInterval=15 -o ControlMaster=auto -o ControlPath=ssh -o ControlPersist=60" \
            "-p $port -l '$user' '$address' serve" > "$run/connect"
        if sh "$run/connect" < /dev/null 2> "$run/log" | head -n 1 | grep -q '^@RSYNCD'; then say direct; exit; fi
    done
    say_each log "$(head -n 1 "$run/log")" ;;
send) # PASS
    begin; send "$1"; report ;;
relay) # PASS. Standard input and output lead through skep to `serve`.
    exec 3<&0 4>&1 < /dev/null > /dev/null
    begin
    rm -f "$run/status"
    # Like ssh, this ends when the other side does.
    echo 'exec 5<&0 9>&-; cat <&5 >&4 2> /dev/null & exec cat <&3' > "$run/connect"
    compress=--compress
    send "$1" ;;
report) report ;;
serve) exec sh "$run/serve" ;;
flush) flush ;;
unlink) # rsync writes in place, and never breaks a link that the source has broken. The next pass links the others again.
    begin
    find "$incoming/_data" ! -type d -links +1 -delete ;;
stop) # SECONDS. The swarm stops the tasks, unless their node is paused.
    running=$(tasks)
    [ -z "$running" ] || timeout "$1" docker wait $running > /dev/null 2>&1 || :
    running=$(tasks)
    [ -z "$running" ] || docker stop $running > /dev/null
    running=$(users)
    [ -z "$running" ] || die "the container ${running%% *} still uses the volume" ;;
commit) # GENERATION SERIES
    begin
    rm -f "$run/serve"
    [ -z "$2" ] || ln -sfn "$2" "$incoming/skep-series"
    flush
    mark "$incoming" "$1"
    settle
    [ "$(generation "$volume")" = "$1" ] || die 'the new copy was removed, as by a prune'
    forget_removals
    keep "$name"
    : > "$run/committed" ;;
written)
    cd "$volume/_data"
    if [ ! -e "$run/committed" ] || [ -n "$(newer "$run/committed" | head -n 1)" ]; then say written; fi ;;
close) begin; discard; close ;;
retire) begin; release "$name"; retire ;;
strand) # OLD-COPY. Its data may be in no snapshot, so it has a keeper under both names throughout.
    begin; discard; close
    [ -n "$(generation "$volume")" ] || exit 0
    docker volume create $(labels "$name") "$1" > /dev/null
    keep "$1"
    rename "$name" "$1"
    ln -sfn stranded "$root/$1/skep-stranded"
    rm -f "$root/$1/skep-copy"
    release "$name"
    unregister "$name"
    say old "$1" ;;
give_up) # removed, destroyed or other. A volume without files leaves no old copy.
    begin; discard; close
    [ -n "$(generation "$volume")" ] || exit 0
    has_data || { mark "$volume" 0; settle; exit; }
    release "$name"
    retire
    [ "$1" = other ] || ln -sfn "$1" "$root/$old/skep-removed" ;;
room) # for a new task. One that runs on a full disk may still serve. Only a write tells what root may use.
    head -c 4194304 /dev/urandom > "$root/skep-room-$name" 2> /dev/null || say full
    rm -f "$root/skep-room-$name" ;;
idle) require_idle "$1" ;; # OLD-COPY
revive) # OLD-COPY GENERATION SERIES. The marker comes first, because the second volume is discarded unless it has one.
    begin; discard; require_idle "$1"
    docker volume create $(labels "$1") --label "io.skep.incoming=$name" "$staged" > /dev/null
    rm -f "$root/$1/skep-removed" "$root/$1/skep-stranded" "$root/$1/skep-series"
    [ -z "$3" ] || ln -s "$3" "$root/$1/skep-series"
    mark "$root/$1" "$2"
    rename "$1" "$staged"
    settle
    forget_removals
    keep "$name" ;;
rename_old) # OLD-COPY, which becomes a volume that skep has not taken over yet
    begin; require_idle "$1"
    if [ -n "$(generation "$volume")$(users)" ] || has_data; then die 'this host already has a volume of that name'; fi
    rm -f "$root/$1/skep-copy" "$root/$1/skep-stranded"
    rename "$1" "$name" ;;
erase_old) require_idle "$1"; release "$1"; docker volume rm "$1" > /dev/null ;; # OLD-COPY
erase)
    begin; discard; close
    [ -z "$(generation "$volume")" ] || { mark "$volume" 0; settle; } ;;
size) # SNAPSHOT, and the repository's settings as for restore
    command -v restic > /dev/null || die 'restic is not installed'
    eval "$(cat)"
    choose_incoming
    (umask 077; mkdir -p "$run")
    watched_restic "$run/stats" stats --no-lock --json --mode restore-size "$1" > /dev/null
    [ $status = 0 ] || die "$(cat "$run/stats")"
    say size "$(sed -n 's/.*"total_size":\([0-9]*\).*/\1/p' "$run/stats")"
    say_free ;;
restore) # SNAPSHOT. The repository's settings arrive on standard input, so that no process list shows them.
    command -v restic > /dev/null || die 'restic is not installed'
    eval "$(cat)"
    begin; discard
    stage $(labels "$name")
    rmdir "$incoming/_data"
    # A lock may be that of a host that is lost. If a prune does run, it can only make this fail. Each host sets its own SELinux labels.
    # shellcheck disable=SC2034
    invested=true
    watched_restic "$run/log" restore --no-lock --verify --target "$incoming" "$1" \
        $(restic restore --help | sed -n 's/.* --sparse .*/--sparse/p; s/.* --exclude-xattr .*/--exclude-xattr=security.selinux/p') >&2
    # Before 0.12, restic exits with 0 after errors.
    if [ $status != 0 ] || grep -q '^There were [0-9]* errors' "$run/log"; then exit 1; fi
    echo 'the download has ended' >&2
    { [ -d "$incoming/_data" ] && [ ! -L "$incoming/_data" ]; } || { rm -f "$incoming/_data"; die "the snapshot $1 does not hold the files of a volume"; } ;;
load) # MOUNTS, each SUBPATH:TARGET, and then arguments of `docker run`. The container's environment arrives on standard input.
    environment=$(cat) mounts=$1
    shift
    begin
    mv "$incoming/_data" "$incoming/snapshot"
    for each in .: $mounts; do
        directory=${each%%:*}
        mkdir -p "$incoming/_data/$directory"
        # The service's user may be unable to write anywhere else.
        chown "$(stat -c %u:%g "$incoming/snapshot/$directory")" "$incoming/_data/$directory"
        chmod "$(stat -c %a "$incoming/snapshot/$directory")" "$incoming/_data/$directory"
    done
    for each in $mounts; do set -- "--volume=$incoming/_data/$each:z" "$@"; done
    (umask 077; printf '%s\n' "$environment" > "$run/env")
    status=0
    docker run --rm --name "skep-load-$name" --network none --no-healthcheck --env-file "$run/env" \
        --volume "$incoming/snapshot:/snapshot:ro,z" "$@" >&2 || status=$?
    rm -f "$run/env"
    [ $status = 0 ] || die "the load command exited with $status"
    [ -n "$(find "$incoming/_data" ! -type d | head -n 1)" ] || die 'the load command wrote no file into the volume'
    rm -rf "$incoming/snapshot" ;;
publish) begin; flush; rename "$staged" "$name" ;;
*) die "there is no action $action" ;;
esac
