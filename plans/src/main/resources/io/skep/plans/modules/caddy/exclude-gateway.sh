#!/bin/sh
# Takes the address of the node's gateway bridge out of the ranges of remote_ip, client_ip and trusted_proxies.
# A range of all addresses, or of that one alone, stays as it is.
subnet=$(awk '$1 == "docker_gwbridge" && $3 == "00000000" { print $2; exit }' /proc/net/route)
[ -n "$subnet" ] || { echo "The node has no interface docker_gwbridge, whose address must not count as a private client's."; exit 1; }
# The kernel lists an address with its last byte first.
subnet=$((0x$subnet))
gateway=$(((subnet >> 24 & 255 | subnet >> 8 & 65280 | (subnet & 65280) << 8 | (subnet & 255) << 24) + 1))
awk -v gateway="$gateway" '
function dotted(n) { return int(n / 16777216) "." int(n / 65536) % 256 "." int(n / 256) % 256 "." n % 256 }
function without_gateway(range, separator,    part, size, bits, list, block) {
    split(range, part, "[./]")
    size = 4294967296
    for (bits = 0; bits < part[5] + 0; bits++) size /= 2
    if (bits == 0 || bits >= 32) return range
    if (int((((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4]) / size) != int(gateway / size)) return range
    while (++bits <= 32) {
        size /= 2
        block = int(gateway / size)
        list = list (list == "" ? "" : separator) dotted((block % 2 ? block - 1 : block + 1) * size) "/" bits
    }
    return list
}
/(^|[^._a-z])(remote_ip|client_ip|trusted_proxies)[ \t(]/ {
    gsub(/"?private_ranges"?/, "192.168.0.0/16 172.16.0.0/12 10.0.0.0/8 127.0.0.1/8 fd00::/8 ::1")
    done = ""
    rest = $0
    while (match(rest, /[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+\/[0-9]+/)) {
        quote = substr(rest, RSTART - 1, 1)
        if (quote ~ /[ \t]/) quote = ""
        done = done substr(rest, 1, RSTART - 1)
        range = substr(rest, RSTART, RLENGTH)
        rest = substr(rest, RSTART + RLENGTH)
        done = done without_gateway(range, quote ($0 ~ /_ip\(/ ? ", " : " ") quote)
    }
    $0 = done rest
}
{ print }' /tmp/Caddyfile >/tmp/Caddyfile.new
mv /tmp/Caddyfile.new /tmp/Caddyfile
