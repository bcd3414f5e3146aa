#!/usr/bin/env bash
# settings.sh [apply]: times 40 host settings on five hosts, with skep and with Ansible (pipelining, ten forks, no facts).
# Prints the medians of RUNS runs (default: 3). With "apply", it times only the first apply. SKEP names an installation to use.
# Each tool gets new hosts, which are created outside the timed part, with Python and current package lists.
# shellcheck source=bench/lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"
only=${1:-}
[[ $only =~ ^(apply)?$ ]] || fail "Usage: settings.sh [apply]"
command -v ansible-playbook >/dev/null || fail "Ansible is missing. Run: apt-get install ansible"

# setting BLOCK TASK...: adds a block to the topology, and its tasks to the playbook.
setting() {
    echo "$1" >>"$work/run/main.hcl"
    printf '  - %s\n' "${@:2}" >>"$work/play.yml"
}

write_both() {
    local n key
    key=$(cut -d ' ' -f 1,2 <"$work/hosts/.skep/keys/lab_ed25519.pub")
    rm -rf "$work/run"
    mkdir "$work/run"
    cat >"$work/run/main.hcl" <<END
host "p" {
  count = 5
  driver "generic" {
    address     = $(address_list)[count.index]
    user        = "root"
    key         = "$work/hosts/.skep/keys/lab_ed25519"
    known_hosts = "$work/hosts/.skep/known_hosts"
  }
}
END
    printf -- '- hosts: all\n  gather_facts: false\n  tasks:\n' >"$work/play.yml"
    for n in tree bc; do
        setting "package \"$n\" { names = [\"$n\"] }" "apt: {name: $n, install_recommends: false}"
    done
    for n in 1 2 3 4; do
        setting "user \"u$n\" { keys = [\"$key\"] }" "user: {name: u$n}" "authorized_key: {user: u$n, key: $key}"
    done
    # Lab hosts share a kernel, but not these parameters.
    for n in tcp_fin_timeout tcp_keepalive_time tcp_keepalive_intvl; do
        setting "sysctl \"$n\" { values = { \"net.ipv4.$n\" = \"45\" } }" "sysctl: {name: net.ipv4.$n, value: '45', sysctl_set: true, reload: false}"
    done
    setting 'mount "cache" { path = "/mnt/cache"  device = "tmpfs"  type = "tmpfs" }' 'mount: {path: /mnt/cache, src: tmpfs, fstype: tmpfs, state: mounted}'
    for n in $(seq 10); do
        setting "directory \"d$n\" { path = \"/srv/d$n\"  owner = \"u1\"  mode = \"0750\" }" "file: {path: /srv/d$n, state: directory, owner: u1, mode: '0750'}"
    done
    for n in $(seq 16); do
        setting "file \"f$n\" { path = \"/etc/f$n.conf\"  content = \"level=$n\"  mode = \"0640\" }" "copy: {dest: /etc/f$n.conf, content: level=$n, mode: '0640'}"
    done
    key='[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n'
    for n in 1 2; do
        setting "unit \"s$n\" { content = \"$key\" }" "copy: {dest: /etc/systemd/system/s$n.service, content: \"$key\"}" \
            "systemd: {name: s$n, enabled: true, state: started, daemon_reload: true}"
        setting "command \"c$n\" { check = [\"test\", \"-e\", \"/srv/c$n\"]  run = [\"touch\", \"/srv/c$n\"] }" "command: {cmd: touch /srv/c$n, creates: /srv/c$n}"
    done
}

new_hosts() {
    local host installs=()
    create_hosts 5 'system = "debian:trixie"'
    for host in p0 p1 p2 p3 p4; do
        on -n "$host" 'apt-get update -qq && apt-get install -yqq --no-install-recommends python3 python3-apt' >/dev/null 2>&1 &
        installs+=($!)
    done
    for host in "${installs[@]}"; do wait "$host" || fail "cannot install Python on a host"; done
    write_both
}

with_ansible() {
    ANSIBLE_PIPELINING=1 ansible-playbook -i p0,p1,p2,p3,p4 --forks 10 -e ansible_python_interpreter=/usr/bin/python3 \
        --ssh-common-args "-F $work/hosts/.skep/ssh_config" "$work/play.yml" "$@"
}

check_hosts() {
    [ "$(on -n p4 'cat /etc/f16.conf; systemctl is-active s2; ls /srv/c2 /usr/bin/bc' | xargs)" = "level=16active /srv/c2 /usr/bin/bc" ] ||
        fail "$1 did not configure the hosts"
}

# measure NAME COMMAND...: adds the time of one run to the file NAME.times.
measure() {
    local time
    time=$(seconds "${@:2}")
    echo "$time" >>"$work/$1.times"
    echo "$1: $time s" >&2
}

median_of() { sort -n "$work/$1.times" | awk '{ all[NR] = $1 } END { print all[int((NR + 1) / 2)] }'; }

# row LABEL SKEP_TIMES ANSIBLE_TIMES
row() {
    awk -v label="$1" -v ours="$(median_of "$2")" -v theirs="$(median_of "$3")" \
        'BEGIN { printf "| %s | %.1f | %.1f | %.2f |\n", label, ours, theirs, ours / theirs }'
}

for ((run = 0; run < ${RUNS:-3}; run++)); do
    new_hosts
    measure apply "$skep" -chdir="$work/run" apply -auto-approve
    check_hosts skep
    [ -n "$only" ] || measure plan "$skep" -chdir="$work/run" plan -detailed-exitcode
    destroy_hosts

    new_hosts
    measure playbook with_ansible
    check_hosts Ansible
    [ -n "$only" ] || measure check with_ansible --check
    destroy_hosts
done

echo "| Work | skep | Ansible | Ratio |"
row "First apply" apply playbook
[ -n "$only" ] || row "No-op plan, and --check" plan check
