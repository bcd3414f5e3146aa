# shellcheck shell=sh disable=SC2154,SC2034
# The kind command. See facts.sh and transaction.sh.

# user_command SECONDS EXPORTS WORDS. The subshell keeps the user's environment away from skep's, and out of any argument list.
user_command() { (cd / && eval "$2${nl}exec timeout -k 5 $1 $3"); }

say_check() { user_command "$@" > /dev/null 2>&1 || say check_fails; }

# The output goes through a file, because a child that stays in the background would keep the connection open.
print_output() {
    exited=0
    user_command "$@" > "$trial/output" 2>&1 || exited=$?
    cat "$trial/output"
    rm -f "$trial/output"
    return $exited
}

# run_command SECONDS EXPORTS CHECK RUN
run_command() {
    if user_command "$1" "$2" "$3" > /dev/null 2>&1; then return; fi
    lasting "what the command did stays"
    command_deadline=$(($(date +%s) + $1))
    if ! print_output "$1" "$2" "$4"; then
        # A command can also exit with the status of a timeout by itself.
        if [ "$exited" = 124 ] && [ "$(date +%s)" -ge "$command_deadline" ]; then die "the command did not finish within $1 s"; fi
        die "the command exited with status $exited"
    fi
    print_output "$1" "$2" "$3" || die "the command succeeded, but its check still fails"
    changed=yes
}
