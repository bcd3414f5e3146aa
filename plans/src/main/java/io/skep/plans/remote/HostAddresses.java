package io.skep.plans.remote;

import io.skep.plans.hcl.net.Cidr;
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
 * @param addresses the addresses in the order reported; empty if the host cannot list them
 */
public record HostAddresses(String host, List<InterfaceAddress> addresses) {

    private static final Command SHOW_ADDRESSES = Command.readOnly("ip", "-o", "addr", "show");
    private static final Pattern LINE =
            Pattern.compile("^\\d+:\\s+([^\\s@]+)\\S*\\s+inet6?\\s+([^\\s/]+)(?:/\\d+)?\\s.*$");
    private static final Pattern WITH_PORT = Pattern.compile("^(.*[^:]):(\\d{1,5})$");

    /** An IP address and the network interface that has it. */
    public record InterfaceAddress(String device, String address) {
        /**
         * Returns whether the interface is one of Docker's bridges. These have the same addresses on every host and
         * fall within large private subnets.
         */
        public boolean isDockerBridge() {
            return HostAddresses.isDockerBridge(device);
        }
    }

    /** Returns whether an interface has one of the names that Docker gives its bridges. */
    public static boolean isDockerBridge(String device) {
        return device.matches("docker0|docker_gwbridge|br-[0-9a-f]{12}");
    }

    public HostAddresses {
        addresses = List.copyOf(addresses);
    }

    /** Reads the addresses from the host. */
    public static HostAddresses read(ReadOnlyConnection connection, String host)
            throws RemoteException, InterruptedException {
        CommandResult output = connection.query(SHOW_ADDRESSES);
        List<InterfaceAddress> addresses = new ArrayList<>();
        output.stdout().lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches() && isRoutable(matcher.group(2)) && !FloatingAddresses.isFloating(line)) {
                addresses.add(new InterfaceAddress(matcher.group(1), matcher.group(2)));
            }
        });
        return new HostAddresses(host, addresses);
    }

    /** Returns whether other hosts could reach the address, which excludes loopback and link-local addresses. */
    private static boolean isRoutable(String address) {
        return !address.startsWith("127.") && !address.equals("::1") && !address.startsWith("fe80:");
    }

    public boolean contains(String address) {
        return addresses.stream().anyMatch(candidate -> candidate.address().equals(address));
    }

    /** Returns whether the host can list its addresses, and this is not among them. */
    public boolean lacks(String address) {
        return !addresses.isEmpty() && !contains(address);
    }

    /** Returns whether the text names an interface or a subnet in which the host has no address, as while a tunnel is down. */
    public boolean isDown(String text) {
        return !isIpLiteral(text) && find(text).isEmpty();
    }

    /** Returns whether the text is an IP address rather than an interface name or a subnet. */
    public static boolean isIpLiteral(String text) {
        // Digits and dots are IPv4. Two or more colons are IPv6, whereas a single colon precedes a
        // port.
        return !text.contains("/") && (text.matches("[0-9.]+") || text.indexOf(':') != text.lastIndexOf(':'));
    }

    /** Resolves an IP address, an interface name or a subnet in CIDR notation to an address of the host. */
    public String resolve(String attribute, String text) throws RemoteException {
        if (isIpLiteral(text)) {
            return text;
        }
        Optional<String> found = find(text);
        if (found.isEmpty() && addresses.isEmpty() && Cidr.parseIpv4(text).isEmpty()) {
            // The host cannot list its addresses. Pass the interface name on, since the engine can resolve it.
            return text;
        }
        return found.orElseThrow(() -> new RemoteException(
                host + ": " + attribute + " = \"" + text
                        + "\" does not match any address of the host. Its addresses are: "
                        + addresses.stream()
                                .map(candidate -> candidate.address() + " (" + candidate.device() + ")")
                                .collect(Collectors.joining(", ")),
                /* retryable= */ false));
    }

    private Optional<String> find(String text) {
        // A subnet selects the first address inside it, except on Docker's bridges. Any other text
        // names an interface.
        Optional<Cidr> subnet = Cidr.parseIpv4(text);
        return addresses.stream()
                .filter(candidate -> subnet.isPresent()
                        ? Cidr.parseIpv4(candidate.address())
                                        .filter(subnet.get()::contains)
                                        .isPresent()
                                && !candidate.isDockerBridge()
                        : candidate.device().equals(text))
                .map(InterfaceAddress::address)
                .findFirst();
    }

    /** Resolves the text like {@link #resolve} and appends the port that follows it, or the default swarm port. */
    public String resolveWithPort(String attribute, String text) throws RemoteException {
        Matcher matcher = WITH_PORT.matcher(text);
        boolean hasPort = matcher.matches() && (text.startsWith("[") || !isIpLiteral(text));
        String address = resolve(attribute, hasPort ? matcher.group(1).replaceAll("[\\[\\]]", "") : text);
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + (hasPort ? matcher.group(2) : "2377");
    }
}
