#!/bin/sh
# Makes a repository as Docker's own: /srv/www/docker, signed with a key made here, from Debian's packages of two suites under Docker's names.
# Prints the key's fingerprint. Runs as root in a test host.
set -eu
exec 3>&1 > /srv/made.log 2>&1
trap '[ $? = 0 ] || tail -n 20 /srv/made.log >&3' EXIT
export DEBIAN_FRONTEND=noninteractive
echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian/ trixie main' > /etc/apt/sources.list.d/trixie.list
printf 'Package: *\nPin: release n=trixie\nPin-Priority: 100\n' > /etc/apt/preferences.d/trixie
apt-get -qq update
apt-get -qq install -y --no-install-recommends gpg gpg-agent busybox > /dev/null
www=/srv/www/docker
pool=$www/dists/bookworm/pool
mkdir -p "$pool" "$www/dists/bookworm/stable/binary-amd64" /srv/make
cd /srv/make

# taken SUITE PACKAGE FOLDER: a package taken apart
taken() {
  apt-get -qq download "$2/$1"
  dpkg-deb -R "$2"_*.deb "$3"
  rm "$2"_*.deb
}

# packed FOLDER NAME VERSION RELATIONS: a package under another name, with nothing of the old relations but its libraries
packed() {
  libraries=$(sed -n 's/^Depends: //p' "$1/DEBIAN/control" | tr ',' '\n' | grep -E '^ *(lib|tini|adduser)' | paste -sd, -)
  {
    printf 'Package: %s\nVersion: %s\nArchitecture: amd64\nMaintainer: Nobody <nobody@example.org>\nDescription: made for a test\n' "$2" "$3"
    printf "$4" "${libraries:+, $libraries}"
  } > "$1/control.new"
  mv "$1/control.new" "$1/DEBIAN/control"
  rm -f "$1/DEBIAN/md5sums" "$1/DEBIAN/triggers"
  dpkg-deb -Z none -b "$1" "$pool/$2_$(echo "$3" | tr ':~' '__').deb" > /dev/null
}

taken bookworm containerd containerd
taken bookworm runc runc
cp runc/usr/sbin/runc containerd/usr/bin/runc
packed containerd containerd.io 1.6.20-1 'Depends: libc6%s\nConflicts: containerd, runc\nReplaces: containerd, runc\nProvides: containerd, runc\n'

for suite in bookworm trixie; do
  taken "$suite" docker.io "engine-$suite"
  if [ "$suite" = bookworm ]; then
    mkdir -p program-bookworm/DEBIAN program-bookworm/usr/bin
    mv engine-bookworm/usr/bin/docker program-bookworm/usr/bin/
    cp engine-bookworm/DEBIAN/control program-bookworm/DEBIAN/
  else
    taken "$suite" docker-cli "program-$suite"
  fi
  version="5:$("program-$suite/usr/bin/docker" --version | sed 's/.*version \([0-9.]*\).*/\1/')-1~debian.12~bookworm"
  packed "program-$suite" docker-ce-cli "$version" 'Depends: libc6%s\nConflicts: docker.io\n'
  packed "engine-$suite" docker-ce "$version" 'Depends: containerd.io, docker-ce-cli, iptables%s\nConflicts: docker.io\n'
done

# plugin PACKAGE FILE RELATIONS: a stand-in for Compose, which says which package it is from
plugin() {
  mkdir -p "$1/DEBIAN" "$1/usr/libexec/docker/cli-plugins"
  printf 'Package: %s\nVersion: 1\nArchitecture: amd64\nMaintainer: -\nDescription: made for a test\n%s\n' "$1" "$3" > "$1/DEBIAN/control"
  printf '#!/bin/sh\necho \047{"SchemaVersion": "0.1.0", "Vendor": "%s"}\047\n' "$1" | install /dev/stdin "$1/usr/libexec/docker/cli-plugins/docker-compose"
  dpkg-deb -b "$1" "$2" > /dev/null
}
plugin docker-compose-plugin "$pool/docker-compose-plugin.deb" 'Enhances: docker-ce-cli'
# As Ubuntu's, this one depends on the distribution's engine.
plugin docker-compose-v2 /srv/www/compose-v2.deb 'Depends: docker.io'

cat > /srv/make/sign <<'SIGN'
#!/bin/sh
# sign KEY [RELEASE LINES]: writes the lists of packages and signs them anew
set -eu
cd /srv/www/docker/dists/bookworm
for file in pool/*.deb; do
  dpkg-deb -f "$file"
  printf 'Filename: dists/bookworm/%s\nSize: %s\nSHA256: %s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum < "$file" | cut -d ' ' -f 1)"
done > stable/binary-amd64/Packages
list=stable/binary-amd64/Packages
{
  printf 'Origin: Test\nSuite: bookworm\nCodename: bookworm\nArchitectures: amd64\nComponents: stable\nDate: %s\n' "$(date -Ru)"
  [ -z "${2:-}" ] || printf '%s\n' "$2"
  printf 'SHA256:\n %s %s %s\n' "$(sha256sum < "$list" | cut -d ' ' -f 1)" "$(stat -c %s "$list")" "$list"
} > Release
gpg --batch --yes -q -u "$1" --clearsign -o InRelease Release
SIGN
chmod +x /srv/make/sign

# Docker's key signs with a part of it, too.
gpg --batch -q --passphrase '' --quick-generate-key docker@example.org rsa2048 cert never
fingerprint=$(gpg --batch --with-colons --fingerprint docker@example.org | sed -n 's/^fpr:*\([0-9A-F]*\):/\1/p' | head -n 1)
gpg --batch -q --passphrase '' --quick-add-key "$fingerprint" rsa2048 sign never
gpg --batch -q --passphrase '' --quick-generate-key stranger@example.org ed25519 sign never
gpg --batch --armor --export docker@example.org > "$www/gpg"
/srv/make/sign docker@example.org
busybox httpd -p 80 -h /srv/www
echo "$fingerprint" >&3
