# shellcheck shell=sh disable=SC2154
# What follows the settings that skep writes in front of it: user, host_key, host_key_line, user_data.
# It runs at each start as long as it is in the instance's metadata, and does what is not done yet.
set -eu

# Google's agent makes the host keys first and the user last: whoever waits for the user has both behind it.
tries=0
until [ -s "$(getent passwd "$user" | cut -d: -f6)/.ssh/authorized_keys" ]; do
  tries=$((tries + 1))
  if [ "$tries" -gt 300 ]; then
    echo "skep: Google's guest agent has not made the user $user" >&2
    exit 1
  fi
  sleep 1
done

# Ubuntu takes the full name that DHCP offers, unless it has a static one. The node would be named after that.
name=$(uname -n)
if [ "${name%%.*}" != "$name" ]; then
  printf '%s\n' "${name%%.*}" > /etc/hostname
  hostname "${name%%.*}"
fi

file=/etc/ssh/ssh_host_ed25519_key
if [ "$(cat "$file.pub" 2>/dev/null || true)" != "$host_key_line" ]; then
  (umask 077 && printf '%s\n' "$host_key" > "$file.skep")
  mv "$file.skep" "$file"
  printf '%s\n' "$host_key_line" > "$file.pub"
  chmod 644 "$file.pub"
  systemctl try-restart ssh.service 2>/dev/null || systemctl try-restart sshd.service
fi

# Both the engine's and containerd's data: newer engines keep images with containerd.
disk=/dev/disk/by-id/google-skep-data
data=/var/lib/skep-data
if [ -e "$disk" ] && ! grep -q " $data " /etc/fstab; then
  blkid "$disk" > /dev/null || mkfs.ext4 -q -m 0 "$disk"
  options=nofail,x-systemd.before=docker.service,x-systemd.before=containerd.service
  {
    printf '%s %s ext4 defaults,%s 0 2\n' "$disk" "$data" "$options"
    for part in docker containerd; do
      printf '%s/%s /var/lib/%s none bind,x-systemd.requires-mounts-for=%s,%s 0 0\n' \
        "$data" "$part" "$part" "$data" "$options"
    done
  } >> /etc/fstab
  # The order alone would let both start on the boot disk if a mount fails.
  for part in docker containerd; do
    mkdir -p "/etc/systemd/system/$part.service.d"
    printf '[Unit]\nRequiresMountsFor=/var/lib/docker /var/lib/containerd\n' > "/etc/systemd/system/$part.service.d/data-disk.conf"
  done
  systemctl daemon-reload
fi
if [ -e "$disk" ]; then
  mkdir -p "$data" /var/lib/docker /var/lib/containerd
  mountpoint -q "$data" || mount "$data"
  for part in docker containerd; do
    mkdir -p "$data/$part"
    mountpoint -q "/var/lib/$part" || mount "/var/lib/$part"
  done
fi

report() {
  url=http://metadata.google.internal/computeMetadata/v1/instance/guest-attributes/skep/$1
  if command -v curl > /dev/null; then
    curl --silent --show-error --fail --retry 5 --request PUT --header 'Metadata-Flavor: Google' --data "$2" "$url"
  else
    wget --quiet --output-document=- --method=PUT --header='Metadata-Flavor: Google' --body-data="$2" "$url"
  fi
}

# As with cloud-init, the user's script runs once, and its failure does not stop the boot.
if [ -n "$user_data" ]; then
  directory=/var/lib/skep-user-data
  if [ ! -e "$directory/exit-code" ]; then
    install -d -m 700 "$directory"
    printf '%s' "$user_data" | base64 -d > "$directory/script"
    chmod 700 "$directory/script"
    code=0
    "$directory/script" < /dev/null > "$directory/output" 2>&1 || code=$?
    echo "$code" > "$directory/exit-code"
  fi
  report user-data-exit-code "$(cat "$directory/exit-code")"
fi

report host-key "$host_key_line"
