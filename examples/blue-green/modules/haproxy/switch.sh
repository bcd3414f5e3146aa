#!/bin/sh
# switch.sh COLOR: tells every proxy which color is live. It repeats that every second, for proxies that start later.
color=$1
trap 'exit 0' TERM

tell_proxies() {
    proxies=$(nslookup -type=a tasks.proxies. | awk '$1 == "Address:" && $2 !~ /:/ { print $2 }')
    [ -n "$proxies" ] || { echo "No proxy is running."; return 1; }
    status=0
    for proxy in $proxies; do
        if ! error=$(timeout 2 wget -q -O /dev/null --post-data '' "http://$proxy:8404/$color" 2>&1); then
            case $error in
            *' 503 '*) echo "The proxy at $proxy refuses $color, which has no healthy task." ;;
            *) echo "Cannot reach the proxy at $proxy: ${error:-timed out}" ;;
            esac
            status=1
        fi
    done
    return "$status"
}

while true; do
    if tell_proxies && [ ! -e /tmp/switched ]; then
        echo "Every proxy sends requests to $color."
        touch /tmp/switched
    fi
    sleep 1
done
