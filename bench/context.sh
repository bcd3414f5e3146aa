#!/usr/bin/env bash
# context.sh: the CPU time of a no-op plan with an unchanged build context of 50,000 files, and of 500 MB, over that with a small one.
# The host is simulated, because only the plan's own work depends on the context.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
contexts=(small files bytes)

for context in "${contexts[@]}"; do
    mkdir -p "$work/$context/app"
    printf 'FROM scratch\nCOPY . /\n' >"$work/$context/app/Dockerfile"
    cat >"$work/$context/main.hcl" <<'END'
host "m" {
  driver "simulated" {}
  engine {}
  swarm { role = "manager" }
}
image "app" { context = "./app" }
service "web" { image = image.app.name }
END
done
for directory in "$work"/files/app/{1..500}; do
    mkdir "$directory"
    for file in {1..100}; do echo "$directory $file" >"$directory/$file"; done
done
head -c 500000000 /dev/urandom >"$work/bytes/app/data"
sleep 3 # skep does not trust the modification time of a file that has just been written

TIMEFORMAT='%U %S'
for context in "${contexts[@]}"; do quietly "$skep" -chdir="$work/$context" apply -auto-approve; done
for _ in 1 2 3 4 5; do
    for context in "${contexts[@]}"; do
        { time quietly "$skep" -chdir="$work/$context" plan -detailed-exitcode 2>&3; } 3>&2 2>>"$work/$context.times"
    done
done

median() { tr , . <"$work/$1.times" | awk '{ print $1 + $2 }' | sort -n | sed -n 3p; }
echo "| Context | CPU seconds | Ratio |"
echo "|---|--:|--:|"
for context in "${contexts[@]}"; do
    awk "BEGIN { printf \"| $context | %.2f | %.2f |\n\", $(median "$context"), $(median "$context") / $(median small) }"
done
