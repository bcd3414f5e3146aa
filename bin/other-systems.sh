#!/bin/sh
# Gives a host of Debian trixie the package tools of other systems, and a repository for each with two real engines in it: trixie's programs and sid's,
# packed under the names that those systems use. As theirs, the packages neither start the engine nor enable it. Runs as root while an image is built;
# become.sh among the tests of provision makes one of those systems of such a host.
set -eu
export DEBIAN_FRONTEND=noninteractive
sed s/trixie/sid/g /etc/apt/sources.list > /etc/apt/sources.list.d/sid.list
echo 'Acquire::Check-Valid-Until "false";' > /etc/apt/apt.conf.d/99-valid
# Sid's systemd does not start on a machine with control groups of version 1.
printf 'Package: src:systemd\nPin: release a=unstable\nPin-Priority: -1\n' > /etc/apt/preferences.d/systemd
apt-get -qq update
apt-get -qq install --no-install-recommends dnf dnf-plugins-core dnf5 zypper pacman-package-manager makepkg libarchive-tools rpm createrepo-c gpg gpg-agent \
  curl containerd runc tini iptables nftables
groupadd -r docker
# Debian has all of dnf's plugins in one package; these two are on no server.
rm /usr/lib/python3/dist-packages/dnf-plugins/local.py /usr/lib/python3/dist-packages/dnf-plugins/system_upgrade.py

mkdir -p /srv/make
cd /srv/make
gpg --batch --passphrase '' --quick-generate-key 'Test packages <packages@example.org>' rsa2048 sign never
gpg --with-colons --list-keys | awk -F : '$1 == "fpr" { print $10; exit }' > /srv/fingerprint

# rpm_of FOLDER NAME EPOCH VERSION RELEASE TREE...
rpm_of() {
  folder=$1 name=$2 epoch=$3 number=$4 release=$5
  shift 5
  {
    printf 'Name: %s\nVersion: %s\nRelease: %s\nSummary: -\nLicense: Apache-2.0\nAutoReqProv: no\n' "$name" "$number" "$release"
    [ "$epoch" = 0 ] || echo "Epoch: $epoch"
    printf '%%description\n-\n%%install\n'
    for tree; do echo "cp -a $PWD/$tree/. %{buildroot}"; done
    echo %files
    for tree; do (cd "$tree" && find . ! -type d | cut -c 2-); done
  } > spec
  rpmbuild --quiet -bb --define "_rpmdir $folder" --define '_binary_payload w1.zstdio' --define '__os_install_post %{nil}' --define '_build_id_links none' spec
}

for suite in trixie sid; do
  for package in docker.io docker-cli; do
    apt-get -qq download "$package/$suite"
    version=$(dpkg-deb -f ./*.deb Version | cut -d + -f 1)
    dpkg-deb -x ./*.deb "$package"
    rm -rf ./*.deb "$package/etc" "$package/usr/share"
  done
  rpm_of /srv/rocky/9/x86_64/stable docker-ce 3 "$version" 1.el9 docker.io
  rpm_of /srv/rocky/9/x86_64/stable docker-ce-cli 1 "$version" 1.el9 docker-cli
  rpm_of /srv/fedora moby-engine 0 "$version" 1.fc43 docker.io
  rpm_of /srv/fedora docker-cli 0 "$version" 1.fc43 docker-cli
  rpm_of /srv/amzn docker 0 "$version" 1.amzn2023.0.1 docker.io docker-cli
  rpm_of /srv/opensuse-leap docker 0 "${version}_ce" 150000.1.1 docker.io docker-cli
  [ $suite = sid ] || rm -rf docker.io docker-cli
done

# The programs of containerd and runc are Debian's, so these packages only have versions.
mkdir nothing
for version in 1.7.24 1.7.28 2.2.1; do
  rpm_of /srv/rocky/9/x86_64/stable containerd.io 0 $version 1.el9 nothing
  for system in fedora amzn opensuse-leap; do rpm_of /srv/$system containerd 0 $version 1 nothing; done
done
for version in 1.2.5 1.3.4; do
  for system in fedora amzn opensuse-leap; do rpm_of /srv/$system runc 0 $version 1 nothing; done
done

# zypper takes a system without this package for broken.
rpm_of /srv/opensuse-leap glibc 0 2.38 150600.1.1 nothing

mkdir /srv/arch
cp -a docker-cli/. docker.io
printf 'pkgname = docker\npkgver = 1:%s-1\narch = x86_64\n' "$version" > docker.io/.PKGINFO
tar -C docker.io -c .PKGINFO usr | gzip -1 > "/srv/arch/docker-1:$version-1-x86_64.pkg.tar.gz"
repo-add -q /srv/arch/extra.db.tar.gz /srv/arch/*.pkg.tar.gz

gpg --armor --export > /srv/rocky/gpg
find /srv -name '*.rpm' -exec rpmsign --addsign --key-id "$(cat /srv/fingerprint)" {} + > /dev/null
for folder in /srv/rocky/9/x86_64/stable /srv/fedora /srv/amzn /srv/opensuse-leap; do createrepo_c -q $folder; done
rm -rf /srv/make
