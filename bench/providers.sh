#!/usr/bin/env bash
# providers.sh [SIZE...]: the wall time of a no-op plan of provider resources, beside OpenTofu's for the same text and the same
# providers, and the peak memory of skep's own process with the AWS provider's schema. Rounds are interleaved, and the median counts.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$home"
. bin/setup.sh
. bin/test-setup.sh
skep=${SKEP:-$home/skep}
tofu=$home/target/providers/bin/tofu
runs=${RUNS:-5}
[ $# -gt 0 ] || set -- 100 1000
ready_providers random local aws
ready_opentofu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export SKEP_PLUGIN_DIR=$home/target/providers/plugins:$home/target/providers-aws/plugins XDG_CACHE_HOME=$work/cache AWS_EC2_METADATA_DISABLED=true

quietly() { "$@" >"$work/output" 2>&1 || { tail -n 20 "$work/output" >&2 && stop "failed: $*"; }; }

# timed FILE COMMAND...: appends the command's milliseconds to a file.
timed() {
    local start
    start=$(date +%s%3N)
    quietly "${@:2}"
    echo $(($(date +%s%3N) - start)) >>"$1"
}

median() { sort -n "$1" | sed -n "$(((runs + 1) / 2))p"; }

# Half of the resources name one of the other half.
topology() {
    cat <<END
terraform {
  required_providers {
    random = { source = "registry.terraform.io/hashicorp/random" }
    local  = { source = "registry.terraform.io/hashicorp/local" }
  }
}
resource "random_pet" "name" { count = $(($1 / 2)) }
resource "local_file" "page" {
  count    = $(($1 / 2))
  filename = "pages/\${count.index}"
  content  = random_pet.name[count.index].id
}
END
}

echo "| Resources | skep | OpenTofu | Ratio |"
echo "|--:|--:|--:|--:|"
for size in "$@"; do
    ours=$work/skep-$size theirs=$work/tofu-$size
    mkdir "$ours" "$theirs"
    topology "$size" | tee "$theirs/main.tf" >"$ours/main.hcl"
    quietly "$skep" -chdir="$ours" apply -auto-approve
    quietly "$tofu" -chdir="$theirs" init -plugin-dir="$home/target/providers/plugins"
    quietly "$tofu" -chdir="$theirs" apply -auto-approve
    for _ in $(seq "$runs"); do
        timed "$ours.ms" "$skep" -chdir="$ours" plan -detailed-exitcode
        timed "$theirs.ms" "$tofu" -chdir="$theirs" plan -detailed-exitcode
    done
    awk -v size="$size" -v ours="$(median "$ours.ms")" -v theirs="$(median "$theirs.ms")" \
        'BEGIN { printf "| %d | %.2f s | %.2f s | %.2f |\n", size, ours / 1000, theirs / 1000, ours / theirs }'
done

# The plan of a new volume calls no endpoint. The launcher becomes the JVM, so its high-water mark leaves the provider out.
mkdir "$work/aws"
cat >"$work/aws/main.hcl" <<'END'
provider "aws" {
  region                      = "us-east-1"
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_requesting_account_id  = true
  endpoints {
    ec2 = "http://127.0.0.1:1"
    sts = "http://127.0.0.1:1"
  }
}
resource "aws_ebs_volume" "data" {
  availability_zone = "us-east-1a"
  size              = 1
}
END
for cache in cold warm; do
    AWS_ACCESS_KEY_ID=none AWS_SECRET_ACCESS_KEY=none "$skep" -chdir="$work/aws" plan >"$work/output" 2>&1 &
    while peak=$(grep VmHWM "/proc/$!/status" 2>/dev/null); do
        last=$peak
        sleep 0.05
    done
    wait $! || stop "the plan with the AWS provider failed: $(tail -n 20 "$work/output")"
    echo "$last" | awk -v cache="$cache" '{ printf "With the AWS schema and a %s cache, skep peaks at %d MB.\n", cache, $2 / 1024 }'
done
