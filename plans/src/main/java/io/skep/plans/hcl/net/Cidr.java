package io.skep.plans.hcl.net;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An IPv4 or IPv6 CIDR block, such as {@code 10.7.0.0/24} (RFC 4632, RFC 4291). Parsing never resolves a host name.
 *
 * @param network the first address; the constructor clears its host bits
 * @param bits the number of bits in an address: 32 or 128
 */
public record Cidr(BigInteger network, int bits, int prefixLength) implements Comparable<Cidr> {

    private static final int IPV4_BITS = 32;
    private static final int GROUP_BITS = 16;

    /** Requires all four parts of an IPv4 address, because the JDK would read {@code 10.7} as {@code 10.0.0.7}. */
    private static final Pattern SYNTAX =
            Pattern.compile("(\\d+(?:\\.\\d+){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*)(?:/(\\d{1,3}))?");

    private static final Comparator<Cidr> ORDER =
            Comparator.comparingInt(Cidr::bits).thenComparing(Cidr::network).thenComparingInt(Cidr::prefixLength);

    public Cidr {
        network = network.shiftRight(bits - prefixLength).shiftLeft(bits - prefixLength);
    }

    /** Returns the block of the given prefix length that contains an address. */
    public static Cidr containing(InetAddress address, int prefixLength) {
        byte[] bytes = address.getAddress();
        return new Cidr(new BigInteger(1, bytes), bytes.length * Byte.SIZE, prefixLength);
    }

    /** Parses {@code address/length}. The address may be any address in the block. */
    public static Optional<Cidr> parse(String text) {
        return text.contains("/") ? parseBlockOrAddress(text) : Optional.empty();
    }

    /** Parses an address without a prefix length, as a block of one address. */
    public static Optional<Cidr> parseAddress(String text) {
        return text.contains("/") ? Optional.empty() : parseBlockOrAddress(text);
    }

    /** Parses a block or a single address in IPv4 notation. */
    public static Optional<Cidr> parseIpv4(String text) {
        return text.contains(":") ? Optional.empty() : parseBlockOrAddress(text);
    }

    /** Parses a block or a single address. An IPv4-mapped IPv6 address is read as IPv4. */
    public static Optional<Cidr> parseBlockOrAddress(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            InetAddress address = InetAddress.ofLiteral(matcher.group(1));
            int bits = address.getAddress().length * Byte.SIZE;
            int length = matcher.group(2) == null ? bits : Integer.parseInt(matcher.group(2));
            return length > bits ? Optional.empty() : Optional.of(containing(address, length));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public boolean isIpv6() {
        return bits > IPV4_BITS;
    }

    /** Returns the number of address bits after the prefix. */
    public int hostBits() {
        return bits - prefixLength;
    }

    /** Returns the number of addresses in the block. */
    public BigInteger size() {
        return BigInteger.ONE.shiftLeft(hostBits());
    }

    /** Returns the address after the last one in the block. */
    public BigInteger end() {
        return network.add(size());
    }

    /** Returns whether every address of the other block is in this one. */
    public boolean contains(Cidr other) {
        return bits == other.bits
                && network.compareTo(other.network) <= 0
                && other.end().compareTo(end()) <= 0;
    }

    /** Returns whether the blocks share an address. */
    public boolean overlaps(Cidr other) {
        return contains(other) || other.contains(this);
    }

    /** Returns the address at an offset from the start of the block. IPv6 is compressed as in RFC 5952. */
    public String address(BigInteger offset) {
        int[] groups = groups(network.add(offset));
        return isIpv6() ? compress(groups) : join(groups, 0, groups.length);
    }

    /** Returns the block as Terraform prints it: {@code fd00:7::/64}. */
    public String toCompressedString() {
        return address(BigInteger.ZERO) + "/" + prefixLength;
    }

    /** Returns the block with every IPv6 group written out: {@code fd00:7:0:0:0:0:0:0/64}. */
    @Override
    public String toString() {
        int[] groups = groups(network);
        return join(groups, 0, groups.length) + "/" + prefixLength;
    }

    /** Compares blocks by address family (IPv4 first), then by first address, then by size (largest first). */
    @Override
    public int compareTo(Cidr other) {
        return ORDER.compare(this, other);
    }

    private int[] groups(BigInteger address) {
        int width = isIpv6() ? GROUP_BITS : Byte.SIZE;
        return IntStream.rangeClosed(1, bits / width)
                .map(group -> address.shiftRight(bits - group * width).intValue() & ((1 << width) - 1))
                .toArray();
    }

    /** Replaces the first longest run of two or more zero groups with {@code ::}. */
    private String compress(int[] groups) {
        int bestStart = -1;
        int bestLength = 1;
        for (int start = 0; start < groups.length; start++) {
            int end = start;
            while (end < groups.length && groups[end] == 0) {
                end++;
            }
            if (end - start > bestLength) {
                bestStart = start;
                bestLength = end - start;
            }
        }
        return bestStart < 0
                ? join(groups, 0, groups.length)
                : join(groups, 0, bestStart) + "::" + join(groups, bestStart + bestLength, groups.length);
    }

    private String join(int[] groups, int from, int to) {
        return Arrays.stream(groups, from, to)
                .mapToObj(group -> Integer.toString(group, isIpv6() ? 16 : 10))
                .collect(Collectors.joining(isIpv6() ? ":" : "."));
    }
}
