# shellcheck shell=sh
# Tells whether an engine has used a data root, and the file system that holds it or will hold it.
# Usage: data-root.sh DIRECTORY
if [ -e "$1/engine-id" ] || [ -d "$1/containers" ]; then echo "=used $1"; fi
directory=$1
while [ ! -d "$directory" ]; do directory=$(dirname "$directory"); done
point=$(df -P "$directory" | tail -n 1 | tr -s ' ' | cut -d ' ' -f 6- | sed 's/ /\\040/g')
point=$point awk '$2 == ENVIRON["point"] { type = $3; options = $4 } END { print "=type " type; print "=options " options }' /proc/mounts
