#!/bin/bash
# Makes the image of a host on which apt installs the newest Docker Engine that Debian has, where the engine does not have it yet, and prints
# its name. It is what the lab driver makes of engine_suite = "sid", for tests that start hosts without that driver.
# usage: bin/newest-engine-image.sh
set -euo pipefail
base=$("$(dirname "$0")/lab-image.sh" trixie)
image=skep-host:trixie-newest-$(cat "$0" <(echo "$base") | sha256sum | cut -c1-12)
if [ -z "$(docker image ls --quiet "$image")" ]; then
  echo "Making the host image $image from $base" >&2
  docker build --quiet --force-rm --network host --tag "$image" - >/dev/null <<DOCKERFILE
FROM $base
RUN sed 's/trixie/sid/g' /etc/apt/sources.list > /etc/apt/sources.list.d/sid.list \
 && printf 'Package: *\nPin: release n=sid\nPin-Priority: 100\n\n' > /etc/apt/preferences.d/sid \
 && printf 'Package: docker.io docker-cli docker-buildx containerd runc\nPin: release n=sid\nPin-Priority: 500\n' >> /etc/apt/preferences.d/sid \
 && apt-get update -qq --error-on=any && rm -f /var/cache/apt/archives/*.deb \
 && apt-get install -qq --yes --download-only --no-install-recommends docker.io docker-cli
DOCKERFILE
fi
echo "$image"
