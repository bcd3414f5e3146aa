# shellcheck shell=sh
# The kind line. See facts.sh.

# Reports the first of sshd's included files that has a keyword, with that line.
say_sshd_setting() {
    found=$(set +f; grep -siH "^[[:space:]]*$1[[:space:]=]" /etc/ssh/sshd_config.d/*.conf | head -n 1)
    [ -z "$found" ] || say_of sshd_setting "$1" "$found"
}
