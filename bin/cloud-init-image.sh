#!/bin/bash
# Makes the image of a lab host that boots as a cloud image does, with Debian's cloud-init, where the engine does not have it yet, and prints
# its name. Docker Engine is preinstalled to save time. For tests only.
# usage: bin/cloud-init-image.sh
set -euo pipefail
base=$("$(dirname "$0")/newest-engine-image.sh")
image=skep-host:trixie-cloud-init-$(cat "$0" <(echo "$base") | sha256sum | cut -c1-12)
if [ -z "$(docker image ls --quiet "$image")" ]; then
  echo "Making the host image $image from $base" >&2
  # cloud-init reads only a seed on the disk, so it never queries a metadata address. The container's network is already configured.
  # Without the lab's sshd settings, sshd serves every host key in /etc/ssh, as on a cloud image.
  # The hosts have no name server, and sudo would wait for one.
  docker build --quiet --force-rm --tag "$image" - >/dev/null <<DOCKERFILE
FROM $base
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-install-recommends cloud-init docker.io docker-cli \
 && printf 'datasource_list: [ NoCloud ]\nnetwork: { config: disabled }\ngrowpart: { mode: "off" }\nresize_rootfs: false\nlocale: false\n' \
      > /etc/cloud/cloud.cfg.d/90_lab.cfg \
 && sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf \
 && sed -i '/^HostKey/d' /etc/ssh/sshd_config.d/10-skep.conf
DOCKERFILE
fi
echo "$image"
