package io.skep.drivers.vm;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.net.Cidr;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Optional;

/** Assigns IPv4 and MAC addresses to local virtual machines, whose network has no DHCP server. */
public final class VmAddresses {

    private static final int RESERVED = 10;

    private VmAddresses() {}

    /** Parses an IPv4 subnet from /8 to /29 that is written with its first address. */
    static Optional<Cidr> parseSubnet(String text) {
        return Cidr.parseIpv4(text)
                .filter(subnet -> subnet.prefixLength() >= 8 && subnet.prefixLength() <= 29)
                .filter(subnet -> Cidr.parseAddress(text.substring(0, text.indexOf('/')))
                        .filter(address -> address.network().equals(subnet.network()))
                        .isPresent());
    }

    /** Returns the lowest unused address. In all but the smallest subnets, the first ten are left for manual assignment. */
    public static String firstFree(Cidr subnet, Collection<String> taken) {
        int size = subnet.size().intValueExact();
        for (int offset = size > 4 * RESERVED ? RESERVED + 1 : 1; offset < size - 1; offset++) {
            String address = subnet.address(BigInteger.valueOf(offset));
            if (!taken.contains(address)) {
                return address;
            }
        }
        throw new UserError("Subnet " + subnet + " has no free address left. Set subnet to a larger range.");
    }

    /** Derives a locally administered MAC address from an IPv4 address and the index of the machine's interface. */
    static String mac(int index, String address) {
        StringBuilder text = new StringBuilder("%02x:53".formatted(4 * index + 2));
        for (String part : address.split("\\.", -1)) {
            text.append(":%02x".formatted(Integer.parseInt(part)));
        }
        return text.toString();
    }
}
