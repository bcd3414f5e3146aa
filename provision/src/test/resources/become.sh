#!/bin/sh
# A host of bin/other-systems.sh plays a system: it says so of itself, and has that one package tool and its repository.
# usage: become.sh SYSTEM VERSION TOOL
set -eu
system=$1 release=$2 kept=$3

# Unpacks each engine into a folder named by its version.
engines() {
  mkdir -p /srv/engines "/srv/$system"
  cd /srv/engines
  for package in /srv/amzn/*/docker-*.rpm; do
    version=$(basename "$package" | cut -d - -f 2)
    mkdir "$version"
    rpm2archive --nocompression - < "$package" | tar -x -C "$version"
  done
}

rpm_repository() {
  mkdir -p /etc/dnf/vars "$1"
  echo "$release" > /etc/dnf/vars/releasever
  printf '[%s]\nname=%s\nbaseurl=file:///srv/%s\nenabled=1\ngpgkey=file:///srv/rocky/gpg\ngpgcheck=%s\n' "$system" "$system" "$system" "$2" > "$1/$system.repo"
}

# As its images are, the system is locked to the repository of its own release. Only "latest" has the newer engine.
amzn() {
  rpm_repository /etc/yum.repos.d 0
  rm /etc/dnf/vars/releasever
  sed -i 's,^baseurl=.*,&/$releasever,' /etc/yum.repos.d/amzn.repo
  cd /srv/amzn
  mkdir latest 2023.1
  rm -r repodata
  cp x86_64/docker-26* 2023.1
  mv x86_64 latest
  ln -s latest 2023.2
  for version in 2023.1 2023.2; do
    printf 'Name: system-release\nVersion: %s\nRelease: 1\nSummary: -\nLicense: MIT\nProvides: system-release(releasever) = %s\n%%description\n-\n%%files\n' \
      $version $version > spec
    rpmbuild --quiet -bb --define "_rpmdir $PWD/$version" spec
    createrepo_c -q $version/
  done
  rpm -i 2023.1/*/system-release-*.rpm
}

# One package with both programs, which starts the engine and leaves it running when it is upgraded.
ubuntu() {
  engines
  for version in *; do
    mkdir "$version/DEBIAN"
    printf 'Package: docker.io\nVersion: %s-0ubuntu1~%s.1\nArchitecture: amd64\nMaintainer: -\nDescription: -\n' "$version" "$release" > "$version/DEBIAN/control"
    printf '#!/bin/sh\nsystemctl daemon-reload\nsystemctl enable --now docker.socket docker.service\n' > "$version/DEBIAN/postinst"
    chmod +x "$version/DEBIAN/postinst"
    dpkg-deb -Znone --build "$version" "/srv/ubuntu/$version.deb" > /dev/null
  done
  cd /srv/ubuntu
  for package in *.deb; do
    dpkg-deb -f "$package"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$package" "$(wc -c < "$package")" "$(sha256sum "$package" | cut -c -64)"
  done > Packages
  rm -r /etc/apt/sources.list.d/* /var/lib/apt/lists/*
  echo 'deb [trusted=yes] file:/srv/ubuntu ./' > /etc/apt/sources.list
}

# The engine is a part of /usr, which cannot be written to, and starts when its socket is first used.
flatcar() {
  engines
  cp -a "$(ls | head -1)/usr" /
  systemctl daemon-reload
  systemctl enable --quiet --now docker.socket
}

unpack_openrc() {
  cd /tmp
  apt-get -qq update
  apt-get -qq download busybox openrc librc1t64 libeinfo1
  for package in *.deb; do dpkg-deb -x "$package" /; done
  rm -rf /etc/init.d/* /etc/runlevels/*
  mkdir -p /etc/runlevels/default
}

# BusyBox is the first process, the shell and every program it knows; OpenRC starts services. Takes effect when the host starts again.
switch_to_busybox() {
  printf '%s\n' '::sysinit:/bin/mkdir -p /run/sshd' '::sysinit:/usr/sbin/openrc sysinit' '::wait:/usr/sbin/openrc default' \
    '::respawn:/usr/sbin/sshd -D' > /etc/inittab
  sed -i 's,/bin/bash,/bin/sh,' /etc/passwd
  for applet in $(busybox --list); do
    busybox ln -sf /usr/bin/busybox "$(command -v "$applet" | busybox grep / || echo "/usr/bin/$applet")"
  done
  rm -f /usr/bin/bash /usr/bin/perl /usr/bin/systemctl /usr/sbin/service /usr/sbin/runuser
}

# Alpine without apk, which Debian does not ship. It keeps useradd, because Debian's BusyBox has no adduser.
minimal() {
  unpack_openrc
  switch_to_busybox
}

rm /etc/os-release
printf 'ID=%s\nVERSION_ID=%s\n' "$system" "$release" > /etc/os-release
case $kept in
dnf* | zypper) find "/srv/$system" \( -name 'containerd*-1.7.24-*' -o -name 'runc-1.2.5-*' \) -exec rpm -i --nosignature {} + ;;
esac
case $system in
rocky) mkdir -p /etc/dnf/vars /etc/yum.repos.d && echo "$release" > /etc/dnf/vars/releasever ;;
fedora) rpm_repository /etc/yum.repos.d 1 ;;
opensuse-leap)
  # This zypper does not understand what this rpm says of a signature.
  rpm_repository /etc/zypp/repos.d 0
  rpm -i --nosignature /srv/opensuse-leap/*/glibc-*.rpm
  ;;
arch) printf '[options]\nArchitecture = auto\nSigLevel = Never\n[extra]\nServer = file:///srv/arch\n' > /etc/pacman.conf ;;
*) "$system" ;;
esac
for tool in apt-get dnf zypper pacman; do [ $tool = "$kept" ] || rm /usr/bin/$tool; done
[ "$kept" = apt-get ] || rm /usr/bin/dpkg-query
[ "$kept" != dnf5 ] || ln -s dnf5 /usr/bin/dnf
[ "$system" != flatcar ] || mount --bind -o ro /usr /usr
