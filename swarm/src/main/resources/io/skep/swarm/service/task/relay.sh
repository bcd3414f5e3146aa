# shellcheck shell=bash
# relay.sh PORT ADDRESS...
# Connects to the first address that accepts, prints "+", and then joins the connection to standard input and output.
# Prints "-" if none accepts.
port=$1
shift

# Tells the server on standard output that no more data will come. Bash cannot close one direction of a socket.
half_close() {
    perl -e 'shutdown STDOUT, 1' || python3 -I -c 'import socket; socket.socket(fileno=1).shutdown(1)'
}

send() {
    cat
    # Without a half-close, the server would wait forever for a client that has left.
    half_close || { sleep 5 && kill "$receiver"; }
}

for address in "$@"; do
    if exec 3<>"/dev/tcp/$address/$port"; then
        printf +
        cat <&3 &
        receiver=$!
        send <&0 >&3 2>/dev/null &
        sender=$!
        wait "$receiver"
        kill "$sender"
        exit 0
    fi
done
printf %s -
