# shellcheck shell=sh
# Replaces a host's SSH host key. Every file is renamed into place, so the script can be killed and run again at any point.
# usage: generate|activate KEY-FILE DROP-IN-FILE [PUBLIC-KEY]
set -eu
operation=$1 key=$2 drop_in=$3 expected=${4:-}
standard=/etc/ssh/ssh_host_ed25519_key
config=/etc/ssh/sshd_config
PATH=$PATH:/usr/sbin:/sbin
umask 077

fail() { echo "$*" >&2; exit 1; }
public_key() { ssh-keygen -y -f "$1" | cut -d ' ' -f 1,2; }
# write FILE MODE: from standard input
write() { cat > "$1.skep"; chmod "$2" "$1.skep"; sync; mv -f "$1.skep" "$1"; }
# Of several keys of one type, sshd presents the first.
is_configured() { [ "$(sshd -T | sed -n 's/^hostkey //p' | head -n 1)" = "$key" ]; }

generate() {
  if [ ! -s "$key" ]; then
    rm -f "$key.new" "$key.new.pub"
    ssh-keygen -q -t ed25519 -N '' -C '' -f "$key.new"
    sync
    mv -f "$key.new.pub" "$key.pub"
    mv -f "$key.new" "$key"
    sync
  fi
  if is_configured; then public_key "$key"; else cut -d ' ' -f 1,2 "$standard.pub"; fi
  public_key "$key"
}

configure() {
  if [ -d "${drop_in%/*}" ]; then
    echo "HostKey $key" | write "$drop_in" 600
    if is_configured; then return; fi
    rm "$drop_in"
  fi
  sed -i "1i HostKey $key" "$config"
  is_configured || fail "sshd does not use the HostKey line in $config"
}

reload() {
  for unit in ssh.service sshd.service; do
    if systemctl is-active --quiet "$unit" 2> /dev/null; then systemctl reload "$unit"; return; fi
  done
  # An sshd that starts for each connection has no process to signal.
  if [ -s /var/run/sshd.pid ]; then kill -HUP "$(cat /var/run/sshd.pid)"; fi
}

verify() {
  port=$(sshd -T | sed -n 's/^port //p' | head -n 1)
  for _ in 1 2 3 4 5; do
    presented=$(ssh-keyscan -t ed25519 -p "$port" 127.0.0.1 2> /dev/null | grep -v '^#' | cut -d ' ' -f 2,3)
    if [ "$presented" = "$expected" ]; then return; fi
    sleep 1
  done
  # There is no answer if sshd does not listen on the loopback address, or if ssh-keyscan is not installed.
  [ -z "$presented" ] || fail "sshd still presents the first key. Restart sshd on the host, then run the command again"
}

activate() {
  [ "$(public_key "$key")" = "$expected" ] || fail "$key is missing or is not the key that was generated"
  sshd -t
  is_configured || configure
  write "$standard" 600 < "$key"
  echo "$expected" | write "$standard.pub" 644
  sync
  reload
  verify
}

case $operation in
  generate) generate ;;
  activate) activate ;;
  *) fail "unknown operation $operation" ;;
esac
