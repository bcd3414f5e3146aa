# shellcheck shell=sh
say_hostname() { say hostname "$(uname -n)"; }
set_hostname() {
    undo hostname "$(uname -n)"
    hostname "$1"
    note_change
}
