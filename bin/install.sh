#!/bin/sh
# Installs an archive of skep into PREFIX/lib/skep, and links its command, man pages and completions into PREFIX.
# usage: bin/install.sh PREFIX [ARCHIVE]     without ARCHIVE, only check that PREFIX can be used
set -eu
prefix=${1:?usage: bin/install.sh PREFIX [ARCHIVE]}
installation=$prefix/lib/skep

stop() {
    printf 'skep: %s\n' "$*" >&2
    exit 1
}

case $prefix in
*:*) stop "cannot install into $prefix: Java cannot run from a path that contains a colon." ;;
esac
for directory in bin lib share/man/man1 share/bash-completion/completions share/zsh/site-functions; do
    if ! mkdir -p "$prefix/$directory" 2>/dev/null || [ ! -w "$prefix/$directory" ]; then
        stop "cannot write to $prefix/$directory. Use sudo, or a directory of your own: ./dev install ~/.local"
    fi
done
if [ -e "$installation" ] && [ ! -f "$installation/libexec/launch.sh" ]; then
    stop "$installation exists and is not an installation of skep. Move it away, or choose another prefix."
fi
if [ -e "$prefix/bin/skep" ] && [ ! -h "$prefix/bin/skep" ]; then
    stop "$prefix/bin/skep exists and is not a symbolic link. Move it away, or choose another prefix."
fi
[ $# -gt 1 ] || exit 0

# Unpacked beside its destination, so that a failure leaves the previous installation working.
work=$(mktemp -d "$prefix/lib/.skep.XXXXXX")
trap 'rm -rf "$work"' EXIT
tar -xzof "$2" -C "$work"
[ ! -e "$installation" ] || mv "$installation" "$work/previous"
mv "$work"/skep-* "$installation"

ln -sf ../lib/skep/bin/skep "$prefix/bin/skep"
for page in "$prefix"/share/man/man1/skep*.1; do
    if [ -h "$page" ] && [ ! -e "$page" ]; then rm "$page"; fi
done
cd "$installation"
for file in share/man/man1/* share/bash-completion/completions/skep share/zsh/site-functions/_skep; do
    ln -sf "../../../lib/skep/$file" "$prefix/$file"
done

echo "Installed $prefix/bin/skep"
case :$PATH: in
*":$prefix/bin:"*) ;;
*) echo "$prefix/bin is not on your PATH. Add it: export PATH=\"$prefix/bin:\$PATH\"" ;;
esac
