#!/usr/bin/env bash
# copy.sh [MB]: times sending a file to one host against scp, and a new image to five hosts against `docker save | ssh docker load`.
# A file's time leaves out that of sending one byte. An image's time is that of a whole apply after its build. Half of the image compresses well.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
megabytes=${1:-500}

row() { awk -v label="$1" "BEGIN { printf \"| %s | %.1f | %.1f | %.2f |\n\", label, $2, $3, ($2) / ($3) }"; }

skep_scp() { "$skep" -chdir="$work/hosts" scp "$work/$1" p0:/var/tmp/ours; }
plain_scp() { scp -F "$work/hosts/.skep/ssh_config" "$work/$1" p0:/var/tmp/theirs; }

# net_seconds COMMAND: prints the median of three runs.
net_seconds() {
    local small large
    for _ in 1 2 3; do
        small=$(seconds "$1" small) && large=$(seconds "$1" large) || exit
        awk "BEGIN { print $large - $small }"
    done | sort -n | sed -n 2p
}

# write_context NAME: writes the build context of an image that no host has.
write_context() {
    mkdir "$work/hosts/$1"
    head -c "$((megabytes / 2))M" /dev/urandom >"$work/hosts/$1/random"
    head -c "$((megabytes * 1048576 / 6))" /dev/urandom | od -An -v -tx1 -w1024 >"$work/hosts/$1/text"
    printf 'FROM scratch\nCOPY random text /\n' >"$work/hosts/$1/Dockerfile"
}

save_and_load() {
    local host
    for host in p0 p1 p2 p3 p4; do docker save "$1" | on "$host" docker load & done
    wait
}

# require_images COUNT: fails unless each host has that many images.
require_images() {
    local host
    for host in p0 p1 p2 p3 p4; do
        [ "$(on -n "$host" docker image ls --quiet | wc -l)" = "$1" ] || fail "$host does not have $1 images"
    done
}

create_hosts 5 "with_engine = true" 'engine {}
  swarm { role = count.index == 0 ? "manager" : "worker" }'
echo "| Work | skep | Baseline | Ratio |"
echo "|---|--:|--:|--:|"

head -c "${megabytes}M" /dev/urandom >"$work/large"
echo >"$work/small"
ours=$(net_seconds skep_scp)
theirs=$(net_seconds plain_scp)
on -n p0 'cmp /var/tmp/ours /var/tmp/theirs && rm /var/tmp/ours /var/tmp/theirs'
row "A file to one host" "$ours" "$theirs"

write_context theirs
quietly docker build --tag "bench-$$" "$work/hosts/theirs"
theirs=$(seconds save_and_load "bench-$$")
quietly docker image rm "bench-$$"

write_context ours
echo 'image "ours" { context = "./ours" }' >>"$work/hosts/main.hcl"
quietly "$skep" -chdir="$work/hosts" apply -auto-approve -target=image.ours
require_images 1
ours=$(seconds "$skep" -chdir="$work/hosts" apply -auto-approve)
require_images 2
row "An image to five hosts" "$ours" "$theirs"
