#!/bin/sh
sed "s/{skep.proxy}/${SERVICE%-*}-proxy/" /Caddyfile >/tmp/Caddyfile

# Caddy 2.6 has no stream_close_delay.
printf ':80\nreverse_proxy a:80 {\nstream_close_delay 1h\n}\n' >/tmp/probe
caddy adapt --adapter caddyfile --config /tmp/probe >/dev/null 2>&1 || sed -i 's/stream_close_delay 1h # WebSockets.*//' /tmp/Caddyfile

# The job and sync may run at once, so each writes a file of its own first.
store() {
    cp "$1" "$SERVICE"
    chmod 600 "$SERVICE"
    sync "$SERVICE"
    mv "$SERVICE" Caddyfile
}

load() {
    output=$(caddy validate --config /tmp/Caddyfile 2>&1) || { echo "$output" | tail -n 3; exit 1; }
    mkdir -p "$DIRECTORY"
    cd "$DIRECTORY" || exit
    [ ! -e Caddyfile ] || cp Caddyfile /tmp/previous
    store /tmp/Caddyfile
    # Only a reload makes Caddy order the missing certificates at once, so one of the same file is forced.
    output=$(caddy reload --force --config Caddyfile 2>&1) || case $output in
    *"dial unix $DIRECTORY/"*) echo "The proxy will read the Caddyfile when it starts." ;;
    *) echo "$output" | tail -n 3; store /tmp/previous; exit 1 ;;
    esac
}
