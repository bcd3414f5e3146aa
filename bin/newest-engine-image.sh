#!/bin/bash
# Makes the image of a host on which apt installs the newest Docker Engine that Debian has, where the engine does not have it yet, and prints
# its name. It is what the lab driver makes of engine_suite = "sid", for tests that start hosts without that driver.
# usage: bin/newest-engine-image.sh     with SKEP_TEST_ENGINE, the path of a static archive, apt installs that archive's engine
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
if [ -n "${SKEP_TEST_ENGINE:-}" ]; then
  base=$image
  offer=$(dirname "$0")/offer-engine.sh
  image=$base-archive-$(cat "$offer" "$SKEP_TEST_ENGINE" | sha256sum | cut -c1-12)
  if [ -z "$(docker image ls --quiet "$image")" ]; then
    echo "Making the host image $image from $SKEP_TEST_ENGINE" >&2
    context=$(mktemp -d)
    trap 'rm -rf "$context"' EXIT
    cp "$offer" "$context"
    cp "$SKEP_TEST_ENGINE" "$context/engine.tgz"
    printf 'FROM %s\nCOPY offer-engine.sh engine.tgz /root/\nRUN /root/offer-engine.sh /root/engine.tgz\n' "$base" >"$context/Dockerfile"
    docker build --quiet --force-rm --network host --tag "$image" "$context" >/dev/null
  fi
fi
echo "$image"
