#!/usr/bin/env bash
# day.sh [HOSTS [MANAGERS]]: everyday work on lab hosts with engines, beside the plain commands for it: a change of one service,
# and a teardown. With three or more managers, it also times a teardown with a dead manager, and status without a quorum.
# RUNS=3 prints the median of three changes, and ONLY=change leaves out the other rows.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
hosts=${1:-3}
managers=${2:-1}
name=day-$$

mkdir "$work/hosts"
cat >"$work/hosts/main.hcl" <<END
skep { name = "$name" }
variable "release" { default = "1" }
host "p" {
  count = $hosts
  name  = "p\${count.index}"
  driver "lab" { with_engine = true }
  engine { preload = ["$image"] }
  swarm { role = count.index < $managers ? "manager" : "worker" }
}
swarm {}
network "front" {}
service "web" {
  image         = "web:1"
  resolve_image = "never"
  args          = ["sh", "-c", "trap 'exit 0' TERM; sleep 1000 & wait"]
  env           = { RELEASE = var.release }
  replicas      = 3
  endpoint_mode = "dnsrr"
  networks      = [network.front]
}
END

run() { "$skep" -chdir="$work/hosts" "$@"; }

machines() { docker ps -aq --filter "name=$name-${1:-}"; }

delete_machines() {
    machines | xargs docker rm -fv
    docker network ls -q --filter "name=$name" | xargs -r docker network rm
}

failing_status() { ! run status; }

# await_answer TEXT: waits until the first manager has noticed a failure. Until then, it holds every request for up to 20 s.
await_answer() {
    local deadline=$((SECONDS + 120)) answer=
    until [[ $answer == *"$1"* ]]; do
        [ "$SECONDS" -lt "$deadline" ] || fail "p0 did not say \"$1\" within two minutes, but: $answer"
        sleep 1
        answer=$(on -n p0 docker node ls 2>&1) || true # the error is an answer too
    done
}

# row WORK OURS THEIRS
row() { awk -v work="$1" -v ours="$2" -v theirs="$3" 'BEGIN { printf "| %s | %.1f | %.1f | %.2f |\n", work, ours, theirs, ours / theirs }'; }

echo "| Work on $hosts hosts | skep | Baseline | Ratio |"
echo "|---|--:|--:|--:|"
quietly run apply -auto-approve
changes=()
updates=()
for ((round = 1; round <= ${RUNS:-1}; round++)); do
    change=$(seconds run apply -auto-approve -var "release=skep-$round")
    update=$(seconds on p0 docker service update -q --no-resolve-image --env-add "RELEASE=docker-$round" web)
    changes+=("$change")
    updates+=("$update")
done
row "Change one service" "$(median "${changes[@]}")" "$(median "${updates[@]}")"
[ "${ONLY:-}" != change ] || exit 0
destroy=$(seconds run destroy -auto-approve)

quietly run apply -auto-approve
delete=$(seconds delete_machines)
row "Tear down" "$destroy" "$delete"
[ "$managers" -ge 3 ] || exit 0

quietly run apply -auto-approve
quietly docker kill "$(machines 'p1$')"
await_answer Unreachable
destroy=$(seconds run destroy -auto-approve)
row "Tear down with a dead manager" "$destroy" "$delete"

quietly run apply -auto-approve
healthy=$(seconds run status)
for ((index = 1; index < managers; index++)); do quietly docker kill "$(machines "p$index\$")"; done
await_answer "does not have a leader"
leaderless=$(seconds failing_status)
grep -q "lost quorum" "$work/output" || fail "status did not report the lost quorum"
row "status without a quorum" "$leaderless" "$healthy"
quietly delete_machines
