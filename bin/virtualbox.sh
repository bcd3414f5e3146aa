#!/bin/bash
# The real VBoxManage for tests, on a machine that has neither VirtualBox nor its kernel driver: Debian sid's, in a container that shares one
# folder with this machine. All machines and disks are in that folder.
# usage: bin/virtualbox.sh start FOLDER    makes FOLDER/real/VBoxManage, and FOLDER/powered/VBoxManage, whose machines can be turned on
#        bin/virtualbox.sh stop FOLDER
set -euo pipefail
usage="usage: bin/virtualbox.sh start|stop FOLDER"
verb=${1:?$usage} folder=${2:?$usage}
here=$(cd "$(dirname "$0")" && pwd)

start() {
  base=$("$here/lab-image.sh" sid)
  image=skep-virtualbox:${base#*:}
  if [ -z "$(docker image ls --quiet "$image")" ]; then
    echo "Building the image $image from $base; VirtualBox takes 650 MB" >&2
    docker build --quiet --force-rm --tag "$image" - >/dev/null <<DOCKERFILE
FROM $base
RUN sed -i 's/ main\$/ main contrib/' /etc/apt/sources.list && apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends virtualbox
DOCKERFILE
  fi
  mkdir -p "$folder"/{real,powered,states}
  container=$(docker run --detach --init --network none --cidfile "$folder/container" --volume "$folder:$folder" \
    "$image" sleep infinity)
  printf '#!/bin/sh\nexec docker exec %s VBoxManage "$@"\n' "$container" >"$folder/real/VBoxManage"
  chmod +x "$folder/real/VBoxManage"
  "$folder/real/VBoxManage" setproperty machinefolder "$folder/VirtualBox VMs" >/dev/null
  cp "$here/virtualbox-powered.sh" "$folder/powered/VBoxManage"
}

case $verb in
  start) start ;;
  stop) [ ! -s "$folder/container" ] || docker rm --force "$(cat "$folder/container")" >/dev/null ;;
  *) echo "$usage" >&2; exit 2 ;;
esac
