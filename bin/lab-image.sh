#!/bin/bash
# Makes the image that lab hosts start from, where the engine does not have it yet, and prints its name.
# usage: bin/lab-image.sh [--name] SUITE [shared|own]     bullseye, bookworm, trixie or sid; own: with a kernel of its own (trixie)
#   --name only prints what it would be called
set -euo pipefail
only_name=
[ "${1:-}" != --name ] || { only_name=yes; shift; }
suite=${1:?usage: bin/lab-image.sh [--name] SUITE [shared|own]}
kernel=${2:-shared}
kind=$suite
[ "$kernel" = shared ] || kind=$suite-$kernel
recipe=$(cd "$(dirname "$0")/.." && pwd)/drivers/src/main/resources/io/skep/drivers/lab/host-image.sh
image=skep-host:$kind-$(sha256sum < "$recipe" | cut -c1-12)
if [ -z "$only_name" ] && [ -z "$(docker image ls --quiet "$image")" ]; then
  from=image
  if [ "$(id -u)" = 0 ] && command -v mmdebstrap > /dev/null; then from=packages; fi
  echo "Building the host image $image; this takes about a minute" >&2
  bash "$recipe" "$image" "$suite" "$from" "$kernel" >&2
fi
echo "$image"
