# shellcheck shell=sh
# Waits for cloud-init, which may still be adding repositories and installing packages. These lines never fail, and leave no variable.
#
# `cloud-init status --wait` has no time limit, and also waits for a cloud-init that will never start. One that has started has written
# status.json, and one that is about to has a job in systemd's queue. Its last stage writes result.json.
if command -v cloud-init > /dev/null && [ ! -e /run/cloud-init/result.json ] &&
    { [ -e /run/cloud-init/status.json ] || systemctl list-jobs --no-legend 'cloud-*.service' 2> /dev/null | grep -q ' start '; }; then
    (
        echo 'waiting for cloud-init'
        seconds=1200 status=0
        # Each stage rewrites the file. One that is stuck must not cost every later step the whole time again.
        [ -z "$(find -L /run/cloud-init/status.json -mmin +19 2> /dev/null)" ] || seconds=10
        # When it is ended, it prints a stack trace.
        timeout "$seconds" cloud-init status --wait > /dev/null 2>&1 || status=$?
        # 1 and 2 mean that it has finished, with errors or warnings.
        [ "$status" -le 2 ] ||
            echo "warning: cloud-init has not finished, so skep continues without it. On the host, run: cloud-init status --long"
    )
fi
