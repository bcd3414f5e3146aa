package io.skep.drivers.virtualbox;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The host-only network through which this machine reaches the hosts of all topologies that set {@code host_only}. It
 * is created once, in a subnet that overlaps no other network of this machine. Like cached image disks, it stays after
 * the hosts are destroyed.
 *
 * @param adapter VirtualBox's interface on this machine, such as {@code vboxnet1}
 */
record HostOnlyNetwork(String adapter, Cidr subnet) {
    private static final String MARK = "io.skep.host-only";
    private static final Pattern LISTED = Pattern.compile("(?ms)^Name: +([^\\n]+)$.*?^IPAddress: +(\\S+)");
    private static final Pattern MADE = Pattern.compile("Interface '(.+)' was successfully created");

    /**
     * The candidate addresses. VirtualBox allows only 192.168.56.0/21 unless root configures other ranges, and assigns
     * the first /24 of it to every new interface.
     */
    private static final List<String> ADDRESSES = IntStream.rangeClosed(57, 63)
            .mapToObj(third -> "192.168." + third + ".1")
            .toList();

    /**
     * Returns the network, creating it or completing its setup if necessary. Only one process may call this at a time.
     */
    static HostOnlyNetwork ensure(VBoxManage box) throws RemoteException, InterruptedException {
        Map<String, String> interfaces = LISTED.matcher(box.need(VBoxCommands.hostOnlyInterfaces()))
                .results()
                .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2)));
        List<String> marks = box.need(VBoxCommands.marks("global")).lines().toList();
        Optional<String> ours = interfaces.keySet().stream()
                .filter(name -> marks.contains("Key: " + MARK + ", Value: " + name))
                .findFirst();
        Optional<String> given = ours.map(interfaces::get).filter(ADDRESSES::contains);
        if (ours.isPresent() && given.isPresent()) {
            return new HostOnlyNetwork(ours.get(), subnetOf(given.get()));
        }
        List<Cidr> taken = new ArrayList<>(localSubnets());
        interfaces.values().forEach(address -> taken.add(subnetOf(address)));
        String address = free(taken);
        String adapter = ours.isPresent() ? ours.get() : made(box);
        box.need(VBoxCommands.addressHostOnly(adapter, address));
        return new HostOnlyNetwork(adapter, subnetOf(address));
    }

    /** Returns this machine's address in the first candidate subnet that overlaps none of the given ones. */
    static String free(List<Cidr> taken) {
        return ADDRESSES.stream()
                .filter(address -> taken.stream().noneMatch(subnetOf(address)::overlaps))
                .findFirst()
                .orElseThrow(
                        () -> new UserError(
                                "Cannot create a host-only network: VirtualBox allows 192.168.57.0 to 192.168.63.255, and all of it" + " is in use on this machine. Set adapter and subnet to use an existing interface." + " Run `VBoxManage list hostonlyifs` to list the interfaces."));
    }

    private static Cidr subnetOf(String address) {
        return Cidr.containing(Inet4Address.ofLiteral(address), 24);
    }

    /** Returns the IPv4 subnets in which this machine has an address. */
    private static List<Cidr> localSubnets() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(each -> each.getInterfaceAddresses().stream())
                    .filter(each -> each.getAddress() instanceof Inet4Address)
                    .map(each -> Cidr.containing(each.getAddress(), each.getNetworkPrefixLength()))
                    .toList();
        } catch (SocketException failed) {
            throw new UncheckedIOException("cannot list the networks of this machine", failed);
        }
    }

    private static String made(VBoxManage box) throws RemoteException, InterruptedException {
        String said = box.need(VBoxCommands.createHostOnly());
        Matcher name = MADE.matcher(said);
        if (!name.find()) {
            throw new RemoteException("Cannot find the name of the new host-only interface in the output of VBoxManage: " + said, false);
        }
        box.need(VBoxCommands.mark("global", MARK, name.group(1)));
        return name.group(1);
    }

    /** Returns a host's settings with this network's adapter and subnet filled in. */
    Entries in(Entries settings) {
        return settings.with("adapter", Values.text(adapter)).with("subnet", Values.text(subnet.toString()));
    }
}
