#!/bin/sh
# Keeps serving for a few seconds after SIGTERM, until the proxy has learned that this task is stopping.
trap 'sleep 5; exit 0' TERM
httpd -f -p 8080 -h /app/www &
wait $!
