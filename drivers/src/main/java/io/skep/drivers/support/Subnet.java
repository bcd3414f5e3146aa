package io.skep.drivers.support;

import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The IPv4 addresses of a network among virtual machines that has no DHCP server.
 *
 * @param first the network's address as a number
 * @param prefix its length
 */
public record Subnet(int first, int prefix) {

    private static final int RESERVED = 10;

    /** Reads {@code 192.168.94.0/24}; empty where it is none, or too small or large. */
    public static Optional<Subnet> read(String text) {
        if (!text.matches("\\d{1,3}(\\.\\d{1,3}){3}/\\d{1,2}")) {
            return Optional.empty();
        }
        String[] parts = text.split("/", 2);
        int prefix = Integer.parseInt(parts[1]);
        int first = 0;
        for (String part : parts[0].split("\\.", -1)) {
            if (Integer.parseInt(part) > 255) {
                return Optional.empty();
            }
            first = (first << 8) | Integer.parseInt(part);
        }
        boolean whole = prefix >= 8 && prefix <= 29 && (first & ((1 << (32 - prefix)) - 1)) == 0;
        return whole ? Optional.of(new Subnet(first, prefix)) : Optional.empty();
    }

    /** The subnet of a length in which an IPv4 address lies. */
    public static Subnet around(String address, int prefix) {
        int number =
                ByteBuffer.wrap(Inet4Address.ofLiteral(address).getAddress()).getInt();
        return new Subnet(number & mask(prefix), prefix);
    }

    /** Those in which this machine has an address. */
    public static List<Subnet> ofThisMachine() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(each -> each.getInterfaceAddresses().stream())
                    .filter(each -> each.getAddress() instanceof Inet4Address)
                    .map(each -> around(each.getAddress().getHostAddress(), each.getNetworkPrefixLength()))
                    .toList();
        } catch (SocketException failed) {
            throw new UncheckedIOException("cannot list the networks of this machine", failed);
        }
    }

    /** Whether some address lies in both. */
    public boolean overlaps(Subnet other) {
        return ((first ^ other.first) & mask(Math.min(prefix, other.prefix))) == 0;
    }

    private static int mask(int prefix) {
        return (int) (-1L << (32 - prefix));
    }

    /** The lowest address that nobody has; the first ten are left to people where there are more than enough. */
    public String free(Collection<String> taken) {
        int size = 1 << (32 - prefix);
        for (int number = size > 4 * RESERVED ? RESERVED + 1 : 1; number < size - 1; number++) {
            String address = address(first + number);
            if (!taken.contains(address)) {
                return address;
            }
        }
        throw new UserError("No address is left in the subnet " + this + "; write a larger one with subnet =.");
    }

    /** An address with the length of this prefix. */
    public String within(String address) {
        return address + "/" + prefix;
    }

    /** A hardware address for who has an IPv4 address, locally administered; {@code kind} tells several of one machine apart. */
    public static String hardware(int kind, String address) {
        StringBuilder text = new StringBuilder("%02x:53".formatted(4 * kind + 2));
        for (String part : address.split("\\.", -1)) {
            text.append(":%02x".formatted(Integer.parseInt(part)));
        }
        return text.toString();
    }

    private static String address(int number) {
        return (number >>> 24) + "." + ((number >>> 16) & 255) + "." + ((number >>> 8) & 255) + "." + (number & 255);
    }

    @Override
    public String toString() {
        return address(first) + "/" + prefix;
    }
}
