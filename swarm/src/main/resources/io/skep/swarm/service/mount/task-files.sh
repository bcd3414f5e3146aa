# shellcheck shell=sh disable=SC2016,SC2086
# Prints "=files JSON" for each volume of a running task that has a generated name, and a file from after the task's start,
# or will get one when the task stops.
# The engine copies the image's files before it writes the container's hostname file, so those do not count.
set -euf
export LC_ALL=C DOCKER_HOST=unix:///var/run/docker.sock HOME="${HOME:-/root}"
unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_API_VERSION
tab=$(printf '\t')

place='{{$task.State.Pid}}{{"\t"}}{{$task.HostnamePath}}{{"\t"}}{{or .Source "-"}}{{"\t"}}{{.Destination}}{{"\t"}}'
# Redis writes its first file when it stops, unless an empty argument, as in --save "", turns that off.
saves='{{range $task.Config.Env}}{{if eq (index (split . "=") 0) "REDIS_VERSION" "VALKEY_VERSION"}}{{$when = "at-stop"}}{{end}}{{end}}'
saves='{{$when := "-"}}{{if eq .Destination "/data"}}'$saves'{{range $task.Args}}{{if not .}}{{$when = "-"}}{{end}}{{end}}{{end}}{{$when}}{{"\t"}}'
owner='"task":{{json (index $labels "com.docker.swarm.task.id")}},"service":{{json (index $labels "com.docker.swarm.service.name")}}'
stack='"stack":{{json (index $labels "com.docker.stack.namespace")}}'
volume='"volume":{{json .Name}},"path":{{json .Destination}}'
# A mount's other options may hold a password.
mount='{"source":{{json .Source}},"target":{{json .Target}}{{with .VolumeOptions}},"labels":{{json .Labels}}{{end}} }'
mounts='"mounts":[{{range $index, $_ := $task.HostConfig.Mounts}}{{if $index}},{{end}}'$mount'{{end}}]'
format='{{$task := .}}{{$labels := .Config.Labels}}{{range .Mounts}}{{if eq (len .Name) 64}}'
format="$format$place$saves{ $owner,$stack,$volume,$mounts }{{println}}{{end}}{{end}}"

describe() {
    tasks=$(docker ps --quiet --filter label=com.docker.swarm.task) || return
    [ -z "$tasks" ] || docker container inspect --format "$format" $tasks
}

# The engine creates an empty file wherever it mounts a file, such as a config. That is no data.
first_written() ( # PID HOSTNAME-FILE DIRECTORY TARGET
    cd "$3" || exit
    # A copied file may keep its time of modification, but BusyBox's find knows no other.
    if find "$2" -cnewer "$2" > /dev/null 2>&1; then newer=-cnewer; else newer=-newer; fi
    mounted=$(cut -d ' ' -f 5 "/proc/$1/mountinfo" 2> /dev/null || :)
    find . $newer "$2" ! -type d ! -type s ! -type p 2> /dev/null | while IFS= read -r file; do
        printf '%s\n' "$mounted" | grep -qxF "$4${file#.}" || { printf '%s\n' "$file"; break; }
    done
)

# A task can end between the two calls.
volumes=$(describe 2> /dev/null) || volumes=$(describe)
printf '%s\n' "$volumes" | while IFS=$tab read -r pid started directory target saves json; do
    [ -d "$directory" ] || continue
    if [ "$saves" = at-stop ] || [ -n "$(first_written "$pid" "$started" "$directory" "$target")" ]; then
        printf '=files %s\n' "$json"
    fi
done
