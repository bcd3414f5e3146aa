#!/usr/bin/env bash
# image.sh: counts the bytes that a 1 KB change to a 200 MB image moves, with skep and with `docker save | ssh docker load`.
# The count is all traffic on the host's network interface, in both directions. Fails unless skep moves under 2%.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"

create_hosts 1 "with_engine = true" 'engine {}
  swarm { role = "manager" }'

app=$work/hosts/app
mkdir "$app"
tar -xOf "$image" ./layer.tar >"$app/base.tar"
head -c 200000000 /dev/urandom >"$app/libraries"
cat >"$app/Dockerfile" <<'END'
FROM scratch
ADD base.tar /
COPY libraries /libraries
COPY page /page
CMD ["sleep", "100000"]
END
cat >>"$work/hosts/main.hcl" <<'END'
image "app" { context = "./app" }
service "web" {
  image             = image.app.name
  stop_grace_period = "1s"
}
END

traffic() { on -n p0 'cat /sys/class/net/eth0/statistics/[rt]x_bytes' | awk '{ sum += $1 } END { printf "%.0f", sum }'; }

# bytes COMMAND...: prints the host's traffic during a command.
bytes() {
    local before
    before=$(traffic) || exit
    quietly "$@"
    echo $(($(traffic) - before))
}

deploy_new_page() {
    head -c 1000 /dev/urandom >"$app/page"
    "$skep" -chdir="$work/hosts" apply -auto-approve
}

save_and_load() { docker save "$name" | on p0 docker load; }

first=$(bytes deploy_new_page)
change=$(bytes deploy_new_page)
# shellcheck disable=SC2016 # the host's shell expands it
on -n p0 'docker exec "$(docker ps -q)" cat /page' | cmp - "$app/page" || fail "the service does not run the new image"
name=$(on -n p0 "docker service ls --format '{{.Image}}'")
whole=$(bytes save_and_load)

row() { awk -v label="$1" -v bytes="$2" -v whole="$whole" 'BEGIN { printf "| %s | %.0f | %.2f%% |\n", label, bytes, 100 * bytes / whole }'; }
echo "| Method | Bytes | Share |"
echo "|---|--:|--:|"
row "\`docker save\` to \`ssh docker load\`" "$whole"
row "\`skep apply\`, the first time" "$first"
row "\`skep apply\`, after a 1 KB change" "$change"
((change * 50 < whole)) || fail "the change moved 2% of the image or more"
