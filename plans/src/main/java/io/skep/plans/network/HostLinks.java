package io.skep.plans.network;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.HostAddresses;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A host's network interfaces, addresses, routes and name servers, parsed from {@code ip} and {@code resolv.conf}. They
 * tell which MTU and which subnets Docker's networks can have on that host.
 *
 * <p>A list is empty if the host cannot print it. An unknown MTU counts as {@link #USUAL_MTU}.
 *
 * @param clients the address from which the host sees skep's connection come, if it can tell
 */
public record HostLinks(
        List<Link> links, List<LinkAddress> addresses, List<Route> routes, List<Cidr> nameServers, List<Cidr> clients) {

    /** The MTU that Docker assumes for every network. */
    public static final int USUAL_MTU = 1500;

    /** sudo clears the environment, so the variable may be only in that of a parent. */
    private static final String PRINT_CLIENT = """
            pid=$$
            while [ "${pid:-0}" -gt 1 ]; do
              tr '\\0' '\\n' 2> /dev/null < "/proc/$pid/environ" | grep '^SSH_CONNECTION=' && break
              pid=$(sed -n 's/^PPid:[^0-9]*//p' "/proc/$pid/status" 2> /dev/null)
            done
            """;

    /** With a local stub resolver, only its own file names the real servers. */
    public static final Command READ = Command.readOnly("ip", "-o", "link", "show")
            .then(Command.readOnly("ip", "-o", "addr", "show"))
            .then(Command.readOnly("ip", "-4", "route", "show", "table", "all"))
            .then(Command.readOnly(
                    "grep",
                    "-hs",
                    "^nameserver",
                    "/etc/resolv.conf",
                    "/run/systemd/resolve/resolv.conf",
                    "/run/NetworkManager/no-stub-resolv.conf",
                    "/run/dnsmasq/resolv.conf"))
            .then(Command.readOnly("sh", "-c", PRINT_CLIENT));

    private static final Pattern LINK = Pattern.compile("(?m)^\\d+: ([^\\s@:]+)\\S* <.*> mtu (\\d{1,9})(.*)");
    private static final Pattern ADDRESS = Pattern.compile("(?m)^\\d+: +([^\\s@]+)\\S* +inet6? +([^\\s/]+)(/\\d+)?");
    private static final Pattern ROUTE = Pattern.compile("(?m)^(default|[\\d./]+) .*$");
    private static final Pattern NAME_SERVER = Pattern.compile("(?m)^nameserver\\s+(\\S+)");
    private static final Pattern CLIENT = Pattern.compile("(?m)^SSH_CONNECTION=(\\S+)");
    private static final Pattern DEVICE = Pattern.compile(" dev (\\S+)");
    private static final Pattern ROUTE_MTU = Pattern.compile(" mtu (?:lock )?(\\d{1,9})");

    /** A wider route, such as a VPN's 0.0.0.0/1, is a default route in all but name. */
    private static final int WIDEST_NETWORK = 8;

    /** The loopback and link-local addresses. */
    private static final List<Cidr> LOCAL_RANGES = Stream.of("127.0.0.0/8", "169.254.0.0/16", "::1/128", "fe80::/10")
            .flatMap(range -> Cidr.parseBlockOrAddress(range).stream())
            .toList();

    /** A network interface. It {@code hasMaster} if it is a port of a bridge or a bond. */
    public record Link(String device, int mtu, boolean hasMaster) {}

    public record LinkAddress(String device, Cidr address, Cidr subnet) {}

    /** A route, with the line in which {@code ip route} shows it. */
    public record Route(Cidr destination, String line) {

        public boolean isInMainTable() {
            return !line.contains(" table ");
        }

        public boolean isDefault() {
            return destination.prefixLength() == 0;
        }

        private String device() {
            return firstGroup(DEVICE, line).orElse("");
        }
    }

    /** Returns whether a route's destination is one IPv4 network, and not the internet or half of it. */
    public static boolean isNetwork(Cidr destination) {
        return !destination.isIpv6() && destination.prefixLength() >= WIDEST_NETWORK;
    }

    /** Reads the host with one command. */
    public static HostLinks read(ReadContext context, Address host) throws RemoteException, InterruptedException {
        return read(context.connectReadOnly(host));
    }

    public static HostLinks read(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return parse(host.query(READ).stdout());
    }

    public static HostLinks parse(String output) {
        return new HostLinks(
                matches(LINK, output)
                        .map(link -> new Link(
                                link.group(1),
                                Integer.parseInt(link.group(2)),
                                link.group(3).contains(" master ")))
                        .toList(),
                matches(ADDRESS, output)
                        .flatMap(match -> toAddress(match).stream())
                        .toList(),
                matches(ROUTE, output).flatMap(match -> toRoute(match).stream()).toList(),
                ipv4Addresses(NAME_SERVER, output),
                ipv4Addresses(CLIENT, output));
    }

    private static List<Cidr> ipv4Addresses(Pattern pattern, String output) {
        return matches(pattern, output)
                .flatMap(match -> Cidr.parseIpv4(match.group(1)).stream())
                .toList();
    }

    private static Optional<LinkAddress> toAddress(MatchResult match) {
        String prefix = Optional.ofNullable(match.group(3)).orElse("");
        return Cidr.parseAddress(match.group(2))
                .flatMap(address -> Cidr.parseBlockOrAddress(match.group(2) + prefix)
                        .map(subnet -> new LinkAddress(match.group(1), address, subnet)));
    }

    private static Optional<Route> toRoute(MatchResult match) {
        return Cidr.parseIpv4(match.group(1).replace("default", "0.0.0.0/0"))
                .map(destination -> new Route(destination, match.group().strip()));
    }

    private static Stream<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results();
    }

    private static Optional<String> firstGroup(Pattern pattern, String text) {
        return matches(pattern, text).map(match -> match.group(1)).findFirst();
    }

    /** Returns the addresses that could no longer be reached if a network of Docker's had them too. */
    public List<Cidr> usedRanges() {
        return Stream.of(
                        routes.stream().map(Route::destination),
                        addresses.stream().map(LinkAddress::subnet),
                        nameServers.stream(),
                        clients.stream())
                .flatMap(ranges -> ranges)
                .filter(HostLinks::isNetwork)
                .distinct()
                .toList();
    }

    /** Returns the destinations of the main table that need no gateway. */
    public List<Cidr> onLinkRanges() {
        return routes.stream()
                .filter(route -> route.isInMainTable()
                        && !route.isDefault()
                        && route.line().contains(" scope link"))
                .map(Route::destination)
                .toList();
    }

    /** Returns whether the host may have a bridge with guests. */
    public boolean hasBridgedLink() {
        return links.stream().anyMatch(Link::hasMaster);
    }

    /**
     * Returns the address with which the host probably receives what is sent to {@code translated}: the one that faces the default
     * route. It is empty if the host has {@code translated} itself, or leaves no doubt because it has only one address.
     */
    public Optional<Cidr> addressBehind(Cidr translated) {
        List<LinkAddress> candidates = withoutDockerBridges().addresses().stream()
                .filter(candidate -> LOCAL_RANGES.stream().noneMatch(range -> range.contains(candidate.address())))
                .toList();
        long families = candidates.stream()
                .map(each -> each.address().isIpv6())
                .distinct()
                .count();
        long devices = candidates.stream().map(LinkAddress::device).distinct().count();
        if ((devices <= 1 && candidates.size() == families)
                || addresses.stream().anyMatch(each -> each.address().equals(translated))) {
            return Optional.empty();
        }
        return routes.stream()
                .filter(route -> route.isDefault() && route.isInMainTable())
                .flatMap(route ->
                        candidates.stream().filter(each -> each.device().equals(route.device())))
                .map(LinkAddress::address)
                .filter(address -> address.isIpv6() == translated.isIpv6())
                .findFirst();
    }

    public List<Cidr> subnetsOn(String device) {
        return addresses.stream()
                .filter(address -> address.device().equals(device))
                .map(LinkAddress::subnet)
                .toList();
    }

    /**
     * Returns the host without Docker's bridges and what is on them. That includes a name server that listens on one, and a
     * client inside one: it is connected, so it is a container.
     */
    HostLinks withoutDockerBridges() {
        List<LinkAddress> bridges = addresses.stream()
                .filter(address -> HostAddresses.isDockerBridge(address.device()))
                .toList();
        return new HostLinks(
                links,
                addresses.stream().filter(address -> !bridges.contains(address)).toList(),
                routes.stream()
                        .filter(route -> !HostAddresses.isDockerBridge(route.device()))
                        .toList(),
                nameServers.stream()
                        .filter(server -> bridges.stream()
                                .noneMatch(bridge -> bridge.address().equals(server)))
                        .toList(),
                clients.stream()
                        .filter(client -> bridges.stream()
                                .noneMatch(bridge -> bridge.subnet().contains(client)))
                        .toList());
    }

    /**
     * Returns the MTU of the link on which the host has an address. Traffic from an address that is on no link, as behind NAT,
     * takes the default route.
     *
     * @param address an address, a subnet or the name of an interface
     */
    public int mtuAt(String address) {
        return addresses.stream()
                .filter(candidate -> !candidate.device().equals("lo") && isMeantBy(candidate, address))
                .findFirst()
                .map(found -> smallestMtuOn(found.device()))
                .orElseGet(this::outboundMtu);
    }

    private static boolean isMeantBy(LinkAddress candidate, String address) {
        Optional<Cidr> block = Cidr.parseBlockOrAddress(address);
        return candidate.device().equals(address)
                || (block.isPresent() && block.get().contains(candidate.address()));
    }

    /** A route may have a smaller MTU than its device. */
    private int smallestMtuOn(String device) {
        return routes.stream()
                .filter(route -> route.device().equals(device))
                .mapToInt(this::mtuOf)
                .reduce(mtuOf(device), Math::min);
    }

    /** Returns the MTU of the route to another host. */
    public int mtuTowards(String address) {
        return Cidr.parseIpv4(address)
                .flatMap(this::mostSpecificRouteTo)
                .map(this::mtuOf)
                .orElse(USUAL_MTU);
    }

    private Optional<Route> mostSpecificRouteTo(Cidr peer) {
        return routes.stream()
                .filter(route -> route.destination().contains(peer))
                .max(Comparator.comparingInt(route -> route.destination().prefixLength()));
    }

    /** Returns the MTU of the default route, or the smallest if there are several. */
    public int outboundMtu() {
        return routes.stream()
                .filter(Route::isDefault)
                .mapToInt(this::mtuOf)
                .min()
                .orElse(USUAL_MTU);
    }

    private int mtuOf(Route route) {
        int linkMtu = mtuOf(route.device());
        return Math.min(
                linkMtu,
                firstGroup(ROUTE_MTU, route.line()).map(Integer::parseInt).orElse(linkMtu));
    }

    private int mtuOf(String device) {
        return links.stream()
                .filter(link -> link.device().equals(device))
                .mapToInt(Link::mtu)
                .findFirst()
                .orElse(USUAL_MTU);
    }
}
