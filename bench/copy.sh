#!/usr/bin/env bash
# copy.sh [MB]: times sending a file to one host against scp, and a new image to five hosts against `docker save | ssh docker load`.
# A file's time leaves out that of sending one byte. An image's time is that of a whole apply. Half of the image compresses well.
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

# build_image NAME: builds an image that no host has, and prints its name.
build_image() {
    mkdir "$work/hosts/$1"
    head -c "$((megabytes / 2))M" /dev/urandom >"$work/hosts/$1/random"
    head -c "$((megabytes * 1048576 / 6))" /dev/urandom | od -An -v -tx1 -w1024 >"$work/hosts/$1/text"
    printf 'FROM scratch\nCOPY random text /\nCMD ["none"]\n' >"$work/hosts/$1/Dockerfile"
    cat >>"$work/hosts/main.hcl" <<END
image "$1" { context = "./$1" }
output "$1" { value = image.$1.name }
END
    quietly "$skep" -chdir="$work/hosts" apply -auto-approve
    "$skep" -chdir="$work/hosts" output -raw "$1"
}

save_and_load() {
    local host
    for host in p0 p1 p2 p3 p4; do docker save "$1" | on "$host" docker load & done
    wait
}

require_image() {
    local host
    for host in p0 p1 p2 p3 p4; do quietly on -n "$host" docker image inspect "$1"; done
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

name=$(build_image theirs)
theirs=$(seconds save_and_load "$name")
require_image "$name"
name=$(build_image ours)
cat >>"$work/hosts/main.hcl" <<'END'
service "app" {
  image    = image.ours.name
  replicas = 0
}
END
ours=$(seconds "$skep" -chdir="$work/hosts" apply -auto-approve)
require_image "$name"
row "An image to five hosts" "$ours" "$theirs"
