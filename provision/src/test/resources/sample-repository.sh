#!/bin/sh
# Makes /srv/sample a repository for the host's package manager, with the packages hello and needy, which depends on hello.
# It is signed with the key /srv/sample/key where the package manager here can verify that.
set -eu
umask 022
mkdir -p /srv/sample /srv/sample-build
cd /srv/sample-build
for name in hello needy; do
  mkdir -p $name/usr/share
  echo $name > $name/usr/share/$name
  needs=$([ $name = hello ] || echo hello)
  if command -v apt-get > /dev/null; then
    mkdir $name/DEBIAN
    printf 'Package: %s\nVersion: 99\nArchitecture: all\nMaintainer: -\nDescription: -\n%s\n' $name "${needs:+Depends: $needs}" > $name/DEBIAN/control
    dpkg-deb --build $name /srv/sample/$name.deb >&2
    dpkg-deb -f /srv/sample/$name.deb | grep .
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' $name.deb "$(wc -c < /srv/sample/$name.deb)" "$(sha256sum /srv/sample/$name.deb | cut -c -64)"
  else
    printf 'Name: %s\nVersion: 99\nRelease: 1\nSummary: -\nLicense: MIT\nAutoReqProv: no\n%s\n%%description\n-\n%%install\ncp -a %s/. %%{buildroot}\n%%files\n/usr/share/%s\n' \
      $name "${needs:+Requires: $needs}" "$PWD/$name" $name > spec
    rpmbuild --quiet -bb --define '_rpmdir /srv/sample' spec
  fi
done > Packages

if command -v apt-get > /dev/null; then
  mv Packages /srv/sample
  cd /srv/sample
  if command -v gpg > /dev/null; then
    printf 'Date: %s\nSHA256:\n %s %s Packages\n' "$(date -Ru)" "$(sha256sum Packages | cut -c -64)" "$(wc -c < Packages)" | gpg --clearsign > InRelease
    gpg --armor --export > key
  fi
else
  if ! command -v zypper > /dev/null; then
    rpmsign --addsign --key-id "$(cat /srv/fingerprint)" /srv/sample/*/*.rpm
    gpg --armor --export > /srv/sample/key
  fi
  createrepo_c -q /srv/sample
fi
