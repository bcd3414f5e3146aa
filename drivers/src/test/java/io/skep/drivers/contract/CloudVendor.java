package io.skep.drivers.contract;

import java.util.List;
import java.util.Set;

/**
 * What a vendor's image and network do to a machine, as far as a container can imitate it.
 *
 * @param mtu the MTU of the private interface
 * @param prefixLength that of the private address. With 32, even neighbors are reached through the VPC's router.
 * @param sysctls the lines of the image's file in {@code /etc/sysctl.d}
 */
public record CloudVendor(int mtu, int prefixLength, List<String> sysctls, Set<Trait> traits) {

    /** A habit that only some vendors have. */
    public enum Trait {
        /** The metadata service names the machine after its private address, and the image prefers that full name. */
        NAMES_BY_ADDRESS,
        /** The private interface gets its address only some time after the first boot has ended. */
        LATE_INTERFACE
    }

    /** Debian's image takes a short name. The RHEL family's prefers the full one (cloud-init, distros/rhel.py). */
    public static final CloudVendor AWS = new CloudVendor(9001, 20, List.of(), Set.of(Trait.NAMES_BY_ADDRESS));

    /**
     * The settings are those of 60-gce-network-security.conf in GoogleCloudPlatform/guest-configs that affect routing.
     * The file's kernel.* settings must stay out, because a container would change them for the whole machine.
     */
    public static final CloudVendor GOOGLE = new CloudVendor(
            1460,
            32,
            List.of(
                    "net.ipv4.ip_forward=0",
                    "net.ipv4.conf.all.rp_filter=1",
                    "net.ipv4.conf.default.rp_filter=1",
                    "net.ipv4.conf.all.accept_redirects=0",
                    "net.ipv4.conf.default.accept_redirects=0",
                    "net.ipv4.conf.all.send_redirects=0",
                    "net.ipv4.conf.default.send_redirects=0"),
            Set.of());

    /** The package hc-utils configures the private interface, independently of cloud-init (cloud-init's issue 4263). */
    public static final CloudVendor HETZNER = new CloudVendor(1450, 32, List.of(), Set.of(Trait.LATE_INTERFACE));

    public static final CloudVendor DIGITALOCEAN = new CloudVendor(1500, 20, List.of(), Set.of());

    /** A cloud whose operator decides all this, such as OpenStack. */
    public static final CloudVendor PLAIN = new CloudVendor(1500, 16, List.of(), Set.of());

    /** Returns the host name that the cloud offers to a machine. The user data may override it. */
    String hostname(String machine, String privateAddress) {
        return traits.contains(Trait.NAMES_BY_ADDRESS)
                ? "ip-" + privateAddress.replace('.', '-') + ".eu-central-1.compute.internal"
                : machine;
    }
}
