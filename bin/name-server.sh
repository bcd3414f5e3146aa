#!/bin/bash
# Starts the name server of the test hosts, unless it runs already. It knows the given names and their subdomains, and no others, so an
# engine on a test host finds no public registry. It is a container, because only root could open port 53. For tests only.
# usage: bin/name-server.sh NAME...     or: bin/name-server.sh --address, which only prints where it listens
set -euo pipefail
container=skep-test-name-server

# The gateway of a network of its own, which every container reaches. The range is reserved for tests: an address in Docker's
# ranges would be hidden by the bridges of a test host's own engine.
address=198.18.53.1
if [ "${1:?usage: bin/name-server.sh NAME... | --address}" = --address ]; then
  echo "$address"
  exit
fi

base=$("$(dirname "$0")/lab-image.sh" bookworm)
image=skep-host:name-server-${base##*-}
if [ -z "$(docker image ls --quiet "$image")" ]; then
  docker build --quiet --force-rm --network host --tag "$image" - >/dev/null <<DOCKERFILE
FROM $base
RUN apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends dnsmasq-base
DOCKERFILE
fi

# Without --no-resolv, dnsmasq would pass every other name on too.
options=(--keep-in-foreground --no-hosts --no-resolv --address=/#/ --bind-interfaces "--listen-address=$address")
options+=(--log-queries --log-facility=-)
mapfile -t servers < <(awk '$1 == "nameserver" { print $2 }' /etc/resolv.conf)
for name; do
  options+=("${servers[@]/#/--server=/$name/}")
  # A mirror's SRV record would send apt to a name that is not listed.
  options+=("--local=/_tcp.$name/")
done

settings=$(echo "$image ${options[*]}" | sha256sum | cut -c1-12)
[ -z "$(docker ps --quiet --filter "name=^$container\$" --filter "label=io.skep.settings=$settings")" ] || exit 0
[ -n "$(docker network ls --quiet --filter "name=^$container\$")" ] ||
  docker network create --subnet "${address%.*}.0/29" --gateway "$address" "$container" >/dev/null
docker ps --all --quiet --filter "name=^$container\$" | xargs -r docker rm --force >/dev/null
docker run --detach --init --name "$container" --label "io.skep.settings=$settings" --network host --log-opt max-size=10m \
  "$image" dnsmasq "${options[@]}" >/dev/null

if ! docker run --rm --dns "$address" "$image" sh -c "getent ahosts '$1' || { sleep 2; getent ahosts '$1'; }" >/dev/null; then
  docker logs --tail 5 "$container" >&2
  docker rm --force "$container" >/dev/null
  echo "skep: a container cannot look up $1 at the test hosts' name server, $address." \
    "Stop any other program that listens on port 53 of that address, and let containers through this machine's firewall to it." >&2
  exit 1
fi
