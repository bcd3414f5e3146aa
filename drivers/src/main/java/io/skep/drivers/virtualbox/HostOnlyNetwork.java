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
    private static final String EXTRA_DATA_KEY = "io.skep.host-only";
    private static final Pattern INTERFACE_ENTRY = Pattern.compile("(?ms)^Name: +([^\\n]+)$.*?^IPAddress: +(\\S+)");
    private static final Pattern CREATED_MESSAGE = Pattern.compile("Interface '(.+)' was successfully created");

    /**
     * The candidate addresses. VirtualBox allows only 192.168.56.0/21 unless root configures other ranges, and assigns
     * the first /24 of it to every new interface.
     */
    private static final List<String> CANDIDATE_ADDRESSES = IntStream.rangeClosed(57, 63)
            .mapToObj(thirdOctet -> "192.168." + thirdOctet + ".1")
            .toList();

    /**
     * Returns the network, creating it or completing its setup if necessary. Only one process may call this at a time.
     */
    static HostOnlyNetwork ensure(VBoxManage vbox) throws RemoteException, InterruptedException {
        Map<String, String> interfaces = INTERFACE_ENTRY
                .matcher(vbox.runChecked(VBoxCommands.listHostOnlyInterfaces()))
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> match.group(2)));
        List<String> extraData =
                vbox.runChecked(VBoxCommands.listExtraData("global")).lines().toList();
        Optional<String> ownInterface = interfaces.keySet().stream()
                .filter(name -> extraData.contains("Key: " + EXTRA_DATA_KEY + ", Value: " + name))
                .findFirst();
        Optional<String> assignedAddress = ownInterface.map(interfaces::get).filter(CANDIDATE_ADDRESSES::contains);
        if (ownInterface.isPresent() && assignedAddress.isPresent()) {
            return new HostOnlyNetwork(ownInterface.get(), subnetOf(assignedAddress.get()));
        }
        List<Cidr> taken = new ArrayList<>(localSubnets());
        interfaces.values().forEach(address -> taken.add(subnetOf(address)));
        String address = firstFreeAddress(taken);
        String adapter = ownInterface.isPresent() ? ownInterface.get() : createInterface(vbox);
        vbox.runChecked(VBoxCommands.setHostOnlyAddress(adapter, address));
        return new HostOnlyNetwork(adapter, subnetOf(address));
    }

    /** Returns this machine's address in the first candidate subnet that overlaps none of the given ones. */
    static String firstFreeAddress(List<Cidr> taken) {
        return CANDIDATE_ADDRESSES.stream()
                .filter(address -> taken.stream().noneMatch(subnetOf(address)::overlaps))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        "Cannot create a host-only network: VirtualBox allows 192.168.57.0 to 192.168.63.255, and all of it"
                                + " is in use on this machine. Set adapter and subnet to use an existing interface."
                                + " Run `VBoxManage list hostonlyifs` to list the interfaces."));
    }

    private static Cidr subnetOf(String address) {
        return Cidr.containing(Inet4Address.ofLiteral(address), 24);
    }

    /** Returns the IPv4 subnets in which this machine has an address. */
    private static List<Cidr> localSubnets() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(networkInterface -> networkInterface.getInterfaceAddresses().stream())
                    .filter(interfaceAddress -> interfaceAddress.getAddress() instanceof Inet4Address)
                    .map(interfaceAddress ->
                            Cidr.containing(interfaceAddress.getAddress(), interfaceAddress.getNetworkPrefixLength()))
                    .toList();
        } catch (SocketException e) {
            throw new UncheckedIOException("cannot list the networks of this machine", e);
        }
    }

    private static String createInterface(VBoxManage vbox) throws RemoteException, InterruptedException {
        String output = vbox.runChecked(VBoxCommands.createHostOnly());
        Matcher matcher = CREATED_MESSAGE.matcher(output);
        if (!matcher.find()) {
            throw new RemoteException(
                    "Cannot find the name of the new host-only interface in the output of VBoxManage: " + output,
                    false);
        }
        vbox.runChecked(VBoxCommands.setExtraData("global", EXTRA_DATA_KEY, matcher.group(1)));
        return matcher.group(1);
    }

    /** Returns a host's settings with this network's adapter and subnet filled in. */
    Entries applyTo(Entries settings) {
        return settings.with("adapter", Values.text(adapter)).with("subnet", Values.text(subnet.toString()));
    }
}
