#!/bin/sh
# Prints the home of conda-forge's JDK 25 in the user's cache, downloading it first if necessary.
# For machines whose distribution has no JDK 25. The download is pinned, and refused unless its checksum matches.
# usage: bin/jdk.sh [--cached]     --cached: only print the directory, which may not exist
set -eu
home=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=/dev/null
. "$home/bin/setup.sh"

package=openjdk-25.0.2-h1602c4f_26
sha256=703aa71462f1b7b8804e1ba6f2663073c47808c693e8a912eb0ce3191ebe90fb
url=${SKEP_CONDA_FORGE:-https://conda.anaconda.org/conda-forge}/linux-64/$package.conda
cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}/skep/jdk
jdk=$cache/$package

if [ "${1:-}" = --cached ] || is_jdk_25 "$jdk"; then
    echo "$jdk"
    exit
fi
[ "$(uname -sm)" = "Linux x86_64" ] ||
    stop "no JDK 25 was found, and skep downloads one only for Linux on x86-64. Install a JDK 25 and set JAVA_HOME to it."

missing=
for program in curl unzip zstd; do
    command -v "$program" >/dev/null 2>&1 || missing="$missing $program"
done
# shellcheck disable=SC2086 # a list of packages
[ -z "$missing" ] || install_packages "A tool that downloads or unpacks the JDK" $missing ca-certificates

mkdir -p "$cache"
work=$(mktemp -d "$cache/download.XXXXXX")
# This replaces the trap by which install_packages removes its log.
apt_log=${apt_log:-$work/log}
trap 'rm -rf "$work" "$apt_log"' EXIT
trap 'exit 1' INT TERM
say "no JDK 25 was found: downloading $package (120 MB) from conda-forge into $cache"
progress=--silent
[ ! -t 2 ] || progress=--progress-bar
curl --fail --location --show-error "$progress" --retry 3 --output "$work/jdk.conda" "$url" ||
    stop "cannot download $url. Run the command again, or install a JDK 25 and set JAVA_HOME to it."
actual=$(sha256sum <"$work/jdk.conda" | cut -d ' ' -f 1)
[ "$actual" = "$sha256" ] || stop "the checksum of $url is $actual, but must be $sha256. Nothing was installed."

unzip -p "$work/jdk.conda" "pkg-$package.tar.zst" | zstd -dq | tar -x --no-same-owner -C "$work" lib/jvm
# A rename, so that an interrupted run leaves no partial JDK. It fails if a concurrent run was faster.
mv -T "$work/lib/jvm" "$jdk" 2>"$work/log" || is_jdk_25 "$jdk" || stop "cannot install the JDK: $(cat "$work/log")"
echo "$jdk"
