# shellcheck shell=sh disable=SC2154,SC2086
# Removes the containers and images that have not been used for $unused seconds, except the images that match a pattern in $keep.
# Docker knows when an image was built, but not when it was last used, so this keeps its own record. It removes nothing by force, and
# nothing at all unless it could read everything.
#
# A worker cannot list services. It keeps the last two images that each service has run on it, which include the service's current
# and previous image if either ever ran there. It forgets a service that is not in $services, and has had no container for as long
# as an image may stay unused.

# An object that vanishes before it is inspected only fails the command, and the engine protects what is still in use.
swarm=$(docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.ControlAvailable}}')
needed=
case $swarm in
    'active true')
        ids=$(docker service ls --quiet)
        image='{{with .TaskTemplate.ContainerSpec}}{{println "needed" .Image}}{{end}}'
        [ -z "$ids" ] ||
            needed=$(docker service inspect --format "{{with .Spec}}$image{{end}}{{with .PreviousSpec}}$image{{end}}" $ids) ;;
    'active false' | 'inactive false') ;;
    *) echo "nothing is pruned while the node is ${swarm% *}" >&2; exit 1 ;;
esac
# From 29, the CLI lists images without a tag only on request, and those that a swarm pulls into the classic store have none.
ids=$(docker image ls --quiet --no-trunc && docker image ls --quiet --no-trunc --filter dangling=true)
images=$([ -z "$ids" ] ||
    docker image inspect --format 'image {{.ID}} {{join .RepoTags " "}} {{join .RepoDigests " "}}' $ids || :)
ids=$(docker container ls --all --quiet)
format='container {{.ID}} {{.Image}} {{.State.Status}} {{.Created}} {{.State.FinishedAt}}'
format="$format"' {{or .HostConfig.RestartPolicy.Name "no"}} {{index .Config.Labels "com.docker.swarm.service.name"}}'
containers=$([ -z "$ids" ] || docker container inspect --format "$format" $ids || :)
record=$([ ! -e "$state/record" ] || cat "$state/record")
events=$(docker events --since "$(date -r "$state/record" +%s 2> /dev/null || echo "$now")" --until "$now" \
    --filter type=container --filter event=start --format 'started {{index .Actor.Attributes "image"}}')

# The plan is the new record, and a line for each container and each image to remove.
plan=$(printf '%s\n' "$record" "$needed" "$events" "$containers" "$images" | awk -v now="$now" -v oldest=$((now - unused)) \
    -v cutoff="$(date -u -d "@$((now - unused))" +%Y-%m-%dT%H:%M:%S)" -v declared=" $services " -v swarm="$swarm" '
    function mark(set, name, parts) {
        split(name, parts, "@"); name = parts[1]; if (parts[2] != "") set[parts[2]] = 1
        sub(/^(index\.)?docker\.io\//, "", name); sub(/^library\//, "", name)
        set[name ~ /:[^\/]*$/ ? name : name ":latest"] = 1
    }
    function ran(service, created, image, time) {
        if (time > seen[service]) seen[service] = time
        if (created > ranAt[service, image]) ranAt[service, image] = created
        if (image == first[service]) return
        if (created > ranAt[service, first[service]]) { second[service] = first[service]; first[service] = image }
        else if (created > ranAt[service, second[service]]) second[service] = image
    }
    $1 == "used" { used[$2] = $3 }
    $1 == "ran" { ran($2, $3, $4, $5) }
    $1 == "needed" { mark(needed, $2) }
    $1 == "started" { mark(active, $2) }
    $1 == "container" {
        if ($8 != "") ran($8, $5, $3, now)
        if ($4 !~ /exited|dead|created/) active[$3] = 1
        else if ($5 < cutoff && $6 < cutoff && $7 !~ /always|unless-stopped/) print "container", $2
        else needed[$3] = 1
    }
    $1 == "image" { images[$2] = $0 }
    END {
        for (service in first) if (seen[service] > oldest + 0 || index(declared, " " service " ")) {
            for (n = 1; n <= 2; n++) if ((image = n == 1 ? first[service] : second[service]) != "") {
                print "ran", service, ranAt[service, image], image, seen[service]
                if (swarm == "active false") needed[image] = 1
            }
        }
        for (image in images) {
            stays = 0
            for (n = split(images[image], names, " "); n > 1; n--) {
                name = names[n]; sub(/.*@/, "", name)
                if (name in needed) stays = 1
                if (name in active || !(image in used)) used[image] = now
            }
            print "used", image, used[image]
            if (!stays && used[image] <= oldest + 0) print images[image]
        }
    }')
lines() { printf '%s\n' "$plan" | grep -E "^($1) " || :; }

# Removing an image's last name removes the image. The record is written last, when a full disk has room again.
keep="$keep $(cat "$state/preloaded")" status=0
is_kept() {
    for name; do
        for pattern in $keep; do
            # shellcheck disable=SC2254 # a pattern
            case $name in $pattern | ${pattern}[:@]*) return 0 ;; esac
        done
    done
    return 1
}
for id in $(lines container | cut -d ' ' -f 2); do
    if docker container rm "$id" > /dev/null; then echo "removed container $id"; else status=1; fi
done
lines image | while read -r _ id names; do
    if is_kept "$id" $names; then continue; fi
    error=$(docker image rm $names "$id" 2>&1 > /dev/null) || :
    if docker image inspect "$id" > /dev/null 2>&1; then echo "kept image $id: $error"; else echo "removed image $id $names"; fi
done
error=$(docker builder prune --all --force --filter "until=${unused}s" 2>&1) || { echo "$error" >&2; status=1; }
lines 'used|ran' > "$state/record.new"
mv "$state/record.new" "$state/record"
exit $status
