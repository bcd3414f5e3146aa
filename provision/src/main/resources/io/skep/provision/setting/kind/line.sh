# shellcheck shell=sh
# The kind line. See facts.sh.

# Reports the first of sshd's included files that has a keyword for all connections, with that line. A Match ends with its file.
say_sshd_setting() {
    found=$(set +f; for each in /etc/ssh/sshd_config.d/*.conf; do
        [ ! -f "$each" ] || awk -v wanted="$1" '{ line = tolower($0); gsub(/[=\r]/, " ", line); split(line, word, " ") }
            word[1] == "match" { limited = word[2] != "all" }
            word[1] == tolower(wanted) && !limited { print FILENAME ":" $0 }' "$each"
    done | head -n 1)
    [ -z "$found" ] || say_of sshd_setting "$1" "$found"
}
