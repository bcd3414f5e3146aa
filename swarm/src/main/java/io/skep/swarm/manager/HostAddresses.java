package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The IP addresses of a host, as reported by {@code ip addr}.
 *
 * @param host the host's name, for messages
 * @param all the addresses in the order reported; empty if the host cannot list them
 */
record HostAddresses(String host, List<On> all) {

    private static final Command ASK = Command.reading("ip", "-o", "addr", "show");
    private static final Pattern LINE =
            Pattern.compile("^\\d+:\\s+([^\\s@]+)\\S*\\s+inet6?\\s+([^\\s/]+)(?:/\\d+)?\\s.*$");
    private static final Pattern WITH_PORT = Pattern.compile("^(.*[^:]):(\\d{1,5})$");

    /** An IP address and the network interface that has it. */
    record On(String device, String address) {
        /**
         * Returns whether the interface is one of Docker's bridges. These have the same addresses on every host and
         * fall within large private subnets.
         */
        boolean enginesOwn() {
            return device.matches("docker0|docker_gwbridge|br-[0-9a-f]{12}");
        }
    }

    HostAddresses {
        all = List.copyOf(all);
    }

    /** Reads the addresses from the host. */
    static HostAddresses of(ReadContext window, Address host) throws RemoteException, InterruptedException {
        CommandResult output = window.look(host).look(ASK);
        List<On> all = new ArrayList<>();
        output.out().lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches() && reachable(matcher.group(2))) {
                all.add(new On(matcher.group(1), matcher.group(2)));
            }
        });
        return new HostAddresses(ObjectNames.shown(host), all);
    }

    /** Returns whether other hosts could reach the address, which excludes loopback and link-local addresses. */
    private static boolean reachable(String address) {
        return !address.startsWith("127.") && !address.equals("::1") && !address.startsWith("fe80:");
    }

    boolean has(String address) {
        return all.stream().anyMatch(each -> each.address().equals(address));
    }

    /** Returns whether the text is an IP address rather than an interface name or a subnet. */
    static boolean literal(String text) {
        return !text.contains("/") && (text.matches("[0-9.]+") || text.indexOf(':') != text.lastIndexOf(':'));
    }

    /** Resolves an IP address, an interface name or a subnet in CIDR notation to an address of the host. */
    String chosen(String attribute, String text) throws RemoteException {
        if (literal(text)) {
            return text;
        }
        Optional<Cidr> subnet = Cidr.parseIpv4(text);
        Optional<String> found = all.stream()
                .filter(each -> subnet.isPresent()
                        ? Cidr.parseIpv4(each.address())
                                        .filter(subnet.get()::contains)
                                        .isPresent()
                                && !each.enginesOwn()
                        : each.device().equals(text))
                .map(On::address)
                .findFirst();
        if (found.isEmpty() && all.isEmpty() && subnet.isEmpty()) {
            // The host cannot list its addresses. Pass the interface name on, since the engine can resolve it.
            return text;
        }
        return found.orElseThrow(() -> new RemoteException(
                host + ": " + attribute + " = \"" + text + "\" does not match any address of the host. Its addresses are: " + all.stream().map(each -> each.address() + " (" + each.device() + ")").collect(Collectors.joining(", ")),
                false));
    }

    /** Resolves the text like {@link #chosen} and appends the port that follows it, or the default swarm port. */
    String withPort(String attribute, String text) throws RemoteException {
        Matcher matcher = WITH_PORT.matcher(text);
        boolean port = matcher.matches() && (text.startsWith("[") || !literal(text));
        String address = chosen(attribute, port ? matcher.group(1).replaceAll("[\\[\\]]", "") : text);
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + (port ? matcher.group(2) : "2377");
    }
}
