#!/bin/bash
# Runs as root on a lab host that has sid's packages. Offers the programs of a static archive to apt, as the distribution's newest docker.io,
# docker-cli, containerd and runc. They are Debian's packages with the archive's programs, so every test installs and upgrades as it always does.
# usage: offer-engine.sh ARCHIVE
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tar -xzf "${1:?usage: offer-engine.sh ARCHIVE}" -C "$work"
mkdir -p /srv/engine
cd "$work"
# sid's containerd and runc would need its C library, which static programs do not.
apt-get download -qq -o APT::Sandbox::User=root docker.io/sid docker-cli/sid containerd/trixie runc/trixie

# unpack PACKAGE PATH...: the package gets the programs at these paths, and the version of the first.
unpack() {
  local package=$1 path version
  version=$("docker/${2##*/}" --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | sed -n 1p)
  dpkg-deb --raw-extract "$package"_*.deb "$package"
  for path in "${@:2}"; do install -D "docker/${path##*/}" "$package/$path"; done
  rm "$package/DEBIAN/md5sums"
  sed -i "s/^Version: .*/Version: $version-1/" "$package/DEBIAN/control"
  printf 'Package: %s\nPin: version %s-1\nPin-Priority: 600\n\n' "$package" "$version" >>/etc/apt/preferences.d/engine-archive
}

unpack docker.io usr/sbin/dockerd usr/sbin/docker-proxy
unpack docker-cli usr/bin/docker
unpack containerd usr/bin/containerd usr/bin/containerd-shim-runc-v2 usr/bin/ctr
unpack runc usr/sbin/runc
# As in containerd's own unit from version 2 on.
sed -i /^LimitNOFILE/d containerd/usr/lib/systemd/system/containerd.service

for package in docker.io docker-cli containerd runc; do
  file=/srv/engine/$package.deb
  dpkg-deb -Znone --build "$package" "$file" >/dev/null
  dpkg-deb --field "$file"
  printf 'Filename: ./%s.deb\nSize: %s\nSHA256: %.64s\n\n' "$package" "$(stat -c %s "$file")" "$(sha256sum "$file")"
done >/srv/engine/Packages
echo 'deb [trusted=yes] copy:/srv/engine ./' >>/etc/apt/sources.list.d/sid.list
apt-get update -qq --error-on=any
apt-get install -qq --yes --allow-change-held-packages --download-only --no-install-recommends docker.io docker-cli containerd runc
