# shellcheck shell=sh
# Runs restic for at most $1 seconds, with the other arguments. The repository's settings arrive on standard input, so that no
# process list shows them. Exits with 10 only if the repository is certainly absent: restic 0.14 would initialize over one that it
# failed to look at.
eval "$(cat)"
export LC_ALL=C HOME="${HOME:-/root}"
seconds=$1
shift
command -v restic > /dev/null || { echo 'restic is not installed' >&2; exit 1; }
call() { { timeout "$seconds" restic --no-cache "$@" >&3; } 2>&1; echo $?; }
# Newer versions keep retrying while the bucket is missing.
{ error=$(call "$@" | sed '/bucket does not exist/q'); } 3>&1
status=$(printf '%s\n' "$error" | sed -n '$p')
case $status in *'bucket does not exist'*) status=10 ;; '' | *[!0-9]*) status=1 ;; *) error=${error%"$status"} ;; esac
# restic exits with 0 if it cannot read a snapshot, or even list them.
case $status$error in
0*'could not load snapshots'*) status=1 ;;
0*) printf '%s\n' "$error" | grep -E 'could not load snapshot|^Ignoring' | sed 's/^/=unreadable /' >&2; exit 0 ;;
esac
case $status in 124 | 143) echo "it did not answer within $seconds seconds" >&2 ;; esac
absent="unable to open config file.*(no such file|not exist|doesn't exist|NotFound|(blob|object) not found|(:|error) 404)"
if printf '%s\n' "$error" | grep -Eiq "$absent"; then status=10; fi
printf '%s\n' "$error" | sed 's/^.*"message":"//; s/"}$//; s/\\n.*//; s/^Fatal: //' | grep . | head -n 1 >&2
exit "$status"
