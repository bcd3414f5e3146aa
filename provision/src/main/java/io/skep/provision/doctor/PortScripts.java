package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import java.util.ArrayList;
import java.util.List;

/**
 * The receiver and sender scripts of the port probe. The receiver does not bind a port. It reads incoming packets from
 * raw sockets (see raw(7)), after the firewall's INPUT chain, so it works whether or not a service is listening yet.
 * Perl and bash are present on every Debian and Ubuntu system.
 */
final class PortScripts {

    static final int RECEIVE_SECONDS = 12;

    private static final String RECEIVER_SCRIPT = """
            use Socket;
            my ($seconds, $token, $expected, $connections, @ports) = @ARGV;
            my %missing = map { $_ => 1 } split " ", $connections;
            my %want = map { $_ => 1 } @ports;
            socket(my $tcp, AF_INET, SOCK_RAW, 6) or die "$!";
            socket(my $udp, AF_INET, SOCK_RAW, 17) or die "$!";
            $| = 1;
            print "watching\\n";
            my (%told, $end);
            $end = time + $seconds;
            while (time < $end && ($expected > 0 || %missing)) {
              my $ready = "";
              vec($ready, fileno($tcp), 1) = 1;
              vec($ready, fileno($udp), 1) = 1;
              next unless select($ready, undef, undef, 0.5) > 0;
              for my $socket ($tcp, $udp) {
                next unless vec($ready, fileno($socket), 1);
                recv($socket, my $packet, 2048, 0);
                my $head = (ord($packet) & 15) * 4;
                my $from = inet_ntoa(substr($packet, 12, 4));
                my $port = unpack("n", substr($packet, $head + 2, 2));
                next unless $want{$port};
                my $line = "";
                if ($socket == $tcp) {
                  $line = "tcp $port $from" if (ord(substr($packet, $head + 13, 1)) & 18) == 2;
                } elsif (substr($packet, $head + 8) =~ /^skep-doctor \\Q$token\\E (\\S+)/) {
                  $line = "udp $port $1";
                }
                next if !$line || $told{$line}++;
                print "$line\\n";
                if ($socket == $tcp) {
                  delete @missing{grep { m{^$port/(.*,)?\\Q$from\\E(,|$)} } keys %missing};
                }
                # Every sender is at work. A missing connection is blocked, or comes from a translated address.
                $end = time + 3 if $line =~ /^udp/ && --$expected == 0 && time + 3 < $end;
              }
            }
            """;

    /**
     * Runs the receiver, with the rule's sources admitted by skep's own firewalls for as long as it takes. The shell outlives a lost
     * connection, so the table always ends as it began.
     */
    private static final String WITH_RULE = """
            rule=$1; shift
            trap '' HUP PIPE
            handle= control=/etc/skep/swarm-firewall/control
            admit() { [ -z "$rule" ] || [ ! -e $control ] || sh $control load "$@"; }
            trap 'admit; [ -z "$handle" ] || nft delete rule inet skep input handle "$handle"' EXIT
            trap 'exit 1' INT TERM
            admit $(echo "${rule%%\\}*}" | tr -cd '0-9. ') || exit 1
            if [ -n "$rule" ] && nft list chain inet skep input > /dev/null 2>&1; then
              added=$(nft --echo --handle "insert rule inet skep input $rule") || exit 1
              handle=$(echo "$added" | sed -n 's/.* rule .*# handle //p')
            fi
            "$@"
            """;

    private static final String SENDER_SCRIPT = """
            token=$1; me=$2; shift 2
            echo knocking
            for target in "$@"; do
              IFS=/ read -r protocol address port <<< "$target"
              if [ "$protocol" = tcp ]; then
                (timeout 2 bash -c "exec 3<>/dev/tcp/$address/$port" 2> /dev/null && echo "open $target") &
              else
                (printf 'skep-doctor %s %s' "$token" "$me" > "/dev/udp/$address/$port") 2> /dev/null &
              fi
            done
            wait
            """;

    /** The prefixes of the receiver and sender command lines. */
    static final String RECEIVER_PREFIX = Command.quoteAll(List.of("sh", "-c", WITH_RULE));

    static final String SENDER_PREFIX = Command.quoteAll(List.of("bash", "-c", SENDER_SCRIPT));

    private PortScripts() {}

    /**
     * Returns the receiver command. It prints {@code watching}, then a line for each incoming probe, such as {@code tcp
     * 2377 10.0.0.5} or {@code udp 7946 NAME}.
     *
     * <p>It exits as soon as everything that it expects has arrived.
     *
     * @param expected the number of distinct UDP lines if nothing is blocked
     * @param connections the expected TCP connections, each a port and the sender's possible addresses, such as {@code
     *     2377/10.0.0.5,172.17.0.1}
     * @param admitted the IPv4 addresses whose probes skep's firewall lets through meanwhile
     */
    static Command receiver(
            String token, int expected, List<String> connections, List<String> ports, List<String> admitted) {
        String sources = "ip saddr { " + String.join(", ", admitted) + " }";
        // The destination port of both TCP and UDP, in the notation that every version of nft knows.
        String rule = admitted.isEmpty()
                ? ""
                : sources + " meta l4proto { 6, 17 } @th,16,16 { " + String.join(", ", ports) + " } accept";
        List<String> args = new ArrayList<>(List.of(
                "sh",
                "-c",
                WITH_RULE,
                "sh",
                rule,
                "timeout",
                Integer.toString(RECEIVE_SECONDS + 5),
                "perl",
                "-e",
                RECEIVER_SCRIPT));
        args.add(Integer.toString(RECEIVE_SECONDS));
        args.add(token);
        args.add(Integer.toString(expected));
        args.add(String.join(" ", connections));
        args.addAll(ports);
        return Command.readOnly(args.toArray(String[]::new));
    }

    /**
     * Returns the sender command, which probes each target once. It prints {@code knocking}, then a line such as {@code open tcp/10.0.0.5/2377} for
     * each successful connection.
     */
    static Command sender(String token, String senderName, List<String> targets) {
        List<String> args = new ArrayList<>(List.of("bash", "-c", SENDER_SCRIPT, "bash", token, senderName));
        args.addAll(targets);
        return Command.readOnly(args.toArray(String[]::new));
    }
}
