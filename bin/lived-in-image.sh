#!/bin/bash
# Makes the image of a lab host that has the packages of bin/lived-in.sh, where the engine does not have it yet, and prints its name.
# The lab driver starts its hosts from it if SKEP_LAB_IMAGE names it. bin/lived-in.sh then takes seconds, and downloads nothing.
# usage: bin/lived-in-image.sh [SUITE]     trixie, or bookworm
set -euo pipefail
suite=${1:-trixie}
script=$(dirname "$0")/lived-in.sh
base=$("$(dirname "$0")/lab-image.sh" "$suite")
image=skep-host:$suite-lived-in-$(cat "$0" "$script" <(echo "$base") | sha256sum | cut -c1-12)
if [ -z "$(docker image ls --quiet "$image")" ]; then
  echo "Making the host image $image from $base" >&2
  context=$(mktemp -d)
  trap 'rm -rf "$context"' EXIT
  cp "$script" "$context"
  printf 'FROM %s\nCOPY lived-in.sh /root/\nRUN /root/lived-in.sh --packages && rm /root/lived-in.sh\n' "$base" >"$context/Dockerfile"
  docker build --quiet --force-rm --network host --tag "$image" "$context" >/dev/null
fi
echo "$image"
