package io.skep.plans.hcl.net;

import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which addresses skep treats as reachable from the internet: all that are not in a private range. The ranges
 * for documentation are therefore public.
 */
public final class PublicAddresses {

    /** RFC 1918, the shared range of RFC 6598, loopback, link-local, unique local, and the unspecified addresses. */
    private static final List<Cidr> PRIVATE = Stream.of(
                    "10.0.0.0/8",
                    "172.16.0.0/12",
                    "192.168.0.0/16",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "::1/128",
                    "169.254.0.0/16",
                    "fe80::/10",
                    "fc00::/7",
                    "0.0.0.0/32",
                    "::/128")
            .map(range -> Cidr.parse(range).orElseThrow())
            .toList();

    private PublicAddresses() {}

    /** Returns the ranges that are not public. */
    public static List<Cidr> privateRanges() {
        return PRIVATE;
    }

    /** Returns whether the block is not entirely inside one private range. */
    public static boolean isPublic(Cidr block) {
        return PRIVATE.stream().noneMatch(range -> range.contains(block));
    }

    /** Returns whether the text is a public address or block. The name of a host or an interface is neither. */
    public static boolean isPublic(String text) {
        return Cidr.parseBlockOrAddress(text).filter(PublicAddresses::isPublic).isPresent();
    }
}
