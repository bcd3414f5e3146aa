package io.skep.provision.doctor;

import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the round-trip time between hosts by timing a TCP handshake on a port that the swarm needs anyway. Firewalls
 * often drop ICMP, and minimal systems have no {@code ping}. A refused connection takes one round trip too, so nothing
 * has to listen. Systems without Bash, such as Alpine, use BusyBox's {@code ping}.
 */
public final class LatencyProbe {

    /** Beyond this many hosts, only managers are targets, so that the work grows linearly with the fleet. */
    private static final int MAX_HOSTS_FOR_ALL_PAIRS = 8;

    private static final int TARGETS_WITHOUT_MANAGERS = 3;
    private static final int MANAGER_PORT = 2377;
    private static final int GOSSIP_PORT = 7946;

    private static final String HANDSHAKES = """
            for _ in 1 2 3 4 5; do
              result=$(
                exec 2>&1
                start=${EPOCHREALTIME:-$(date +%s.%6N)}
                true 3<>"/dev/tcp/$1" && echo connected
                end=${EPOCHREALTIME:-$(date +%s.%6N)}
                echo " $((${end/./} - ${start/./}))"
              )
              case $result in
                connected* | *"Connection refused"*)
                  micros=${result##* }
                  printf 'rtt %s %d.%03d\\n' "$1" $((micros / 1000)) $((micros % 1000)) ;;
              esac
            done
            """;

    private static final String SCRIPT = """
            export LC_ALL=C
            handshakes=$1; shift
            for target in "$@"; do
              if command -v bash > /dev/null; then
                timeout 3 bash -c "$handshakes" bash "$target" &
              else
                ping -c 2 -w 3 "${target%/*}" | sed -n 's/.* time=\\([0-9.]*\\) ms.*/\\1/p' |
                  while read -r millis; do echo "rtt $target $millis"; done &
              fi
            done 2> /dev/null
            wait
            """;

    private static final List<String> ARGUMENTS = List.of("sh", "-c", SCRIPT, "sh", HANDSHAKES);
    private static final String PREFIX = Command.quoteAll(ARGUMENTS) + " ";
    private static final Pattern SAMPLE = Pattern.compile("^rtt (\\S+) (\\d{1,6}(?:\\.\\d+)?)$", Pattern.MULTILINE);

    private LatencyProbe() {}

    /** Measures from every host to every manager, and in a small fleet to every other host. One command runs on each. */
    public static List<HostLatency> measure(List<ProbeEndpoint> hosts) throws InterruptedException {
        List<ProbeEndpoint> targets = selectTargets(hosts);
        return FanOut.map(hosts, host -> measure(host, targets)).stream()
                .flatMap(List::stream)
                .toList();
    }

    private static List<ProbeEndpoint> selectTargets(List<ProbeEndpoint> hosts) {
        if (hosts.size() <= MAX_HOSTS_FOR_ALL_PAIRS) {
            return hosts;
        }
        List<ProbeEndpoint> managers =
                hosts.stream().filter(ProbeEndpoint::manager).toList();
        return managers.isEmpty() ? hosts.subList(0, TARGETS_WITHOUT_MANAGERS) : managers;
    }

    private static List<HostLatency> measure(ProbeEndpoint from, List<ProbeEndpoint> targets)
            throws InterruptedException {
        List<ProbeEndpoint> others = targets.stream()
                .filter(target -> !target.name().equals(from.name()))
                .toList();
        Map<String, Duration> lowest = others.isEmpty() ? Map.of() : sample(from, others);
        return others.stream()
                .map(to -> new HostLatency(
                        from.name(),
                        to.name(),
                        from.manager() && to.manager(),
                        Optional.ofNullable(lowest.get(targetOf(to)))))
                .toList();
    }

    private static Map<String, Duration> sample(ProbeEndpoint from, List<ProbeEndpoint> targets)
            throws InterruptedException {
        try {
            return parse(from.connection()
                    .query(command(targets.stream().map(LatencyProbe::targetOf).toList()))
                    .stdout());
        } catch (RemoteException unreachable) {
            // The host's latencies are reported as unknown.
            return Map.of();
        }
    }

    private static String targetOf(ProbeEndpoint host) {
        return host.address() + "/" + (host.manager() ? MANAGER_PORT : GOSSIP_PORT);
    }

    /** Returns the command that prints a line such as {@code rtt 10.0.0.5/2377 0.412} for each sample, in milliseconds. */
    static Command command(List<String> targets) {
        return Command.readOnly(
                Stream.concat(ARGUMENTS.stream(), targets.stream()).toArray(String[]::new));
    }

    /** Returns the lowest sample of each target. Higher ones include the time for which a process waited to run. */
    static Map<String, Duration> parse(String output) {
        Map<String, Duration> lowest = new HashMap<>();
        SAMPLE.matcher(output)
                .results()
                .forEach(sample -> lowest.merge(
                        sample.group(1),
                        Duration.ofNanos(new BigDecimal(sample.group(2))
                                .movePointRight(6)
                                .longValue()),
                        (first, second) -> first.compareTo(second) <= 0 ? first : second));
        return lowest;
    }

    /**
     * Returns a simulated host's response to the probe, or empty for any other command.
     *
     * @param roundTripTo returns the round-trip time to an address, or empty if nothing comes back
     */
    public static Optional<CommandResult> simulate(Command command, Function<String, Optional<Duration>> roundTripTo) {
        if (!command.line().startsWith(PREFIX)) {
            return Optional.empty();
        }
        StringBuilder output = new StringBuilder();
        for (String target : command.line().substring(PREFIX.length()).split(" ", -1)) {
            roundTripTo
                    .apply(target.split("/", 2)[0])
                    .ifPresent(roundTrip -> output.append("rtt " + target + " "
                            + BigDecimal.valueOf(roundTrip.toNanos(), 6).toPlainString() + "\n"));
        }
        return Optional.of(new CommandResult(0, output.toString(), ""));
    }
}
