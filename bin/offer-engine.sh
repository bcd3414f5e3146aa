#!/bin/bash
# Runs as root on a lab host that has sid's packages. Offers the engine in a static archive to apt, as the newest docker.io and docker-cli.
# They are sid's packages with the archive's programs, so every test installs and upgrades as it always does. containerd stays the host's.
# The archive's runc goes before the host's in the path: Docker Engine 29.7 uses time namespaces, which trixie's does not know.
# usage: offer-engine.sh ARCHIVE
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tar -xzf "${1:?usage: offer-engine.sh ARCHIVE}" -C "$work"
version=$("$work/docker/dockerd" --version | sed 's/.*version \([^ ,]*\).*/\1/')
mkdir -p /srv/engine
cd "$work"
apt-get download -qq -o APT::Sandbox::User=root docker.io/sid docker-cli/sid

# repack PACKAGE PATH...
repack() {
  local package=$1 path file=/srv/engine/$1.deb
  dpkg-deb --raw-extract "$package"_*.deb "$package"
  for path in "${@:2}"; do install -D "docker/${path##*/}" "$package/$path"; done
  rm "$package/DEBIAN/md5sums"
  sed -i "s/^Version: .*/Version: $version-1/" "$package/DEBIAN/control"
  dpkg-deb -Znone --build "$package" "$file" >/dev/null
  dpkg-deb --field "$file"
  printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %.64s\n\n' "$package" "$(stat -c %s "$file")" "$(sha256sum "$file")"
}

{ repack docker.io usr/sbin/dockerd usr/sbin/docker-proxy usr/local/sbin/runc; repack docker-cli usr/bin/docker; } >/srv/engine/Packages
echo 'deb [trusted=yes] copy:/srv/engine ./' >>/etc/apt/sources.list.d/sid.list
printf 'Package: docker.io docker-cli\nPin: version %s-1\nPin-Priority: 600\n' "$version" >/etc/apt/preferences.d/engine-archive
apt-get update -qq --error-on=any
apt-get install -qq --yes --allow-change-held-packages --download-only --no-install-recommends docker.io docker-cli
