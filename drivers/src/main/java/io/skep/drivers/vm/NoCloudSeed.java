package io.skep.drivers.vm;

import io.skep.drivers.CloudInit;
import java.util.Optional;

/**
 * What a cloud image reads from a disk at its first start, where no cloud answers it: cloud-init's NoCloud source, a volume labelled
 * {@code cidata}. The disk holds the private half of the host's key, so only its owner may read it; it stays with the machine, which takes
 * itself for a copy without it.
 *
 * @param id of the machine as cloud-init sees it: with another one it sets the machine up again
 * @param hostname the host's name
 * @param userData of {@link CloudInit}
 * @param lan the interfaces
 */
public record NoCloudSeed(String id, String hostname, String userData, Lan lan) {

    /**
     * Two interfaces, told apart by their hardware addresses: one to the outside with DHCP, one to the other hosts.
     *
     * @param outside hardware address, {@code 06:53:c0:a8:5e:0b}
     * @param inside hardware address
     * @param address among the hosts, with the length of the subnet's prefix: {@code 192.168.94.11/24}
     */
    public record Lan(String outside, String inside, String address) {

        private String config() {
            return """
                    version: 2
                    ethernets:
                      outside:
                        match: { macaddress: "%s" }
                        set-name: outside
                        dhcp4: true
                      hosts:
                        match: { macaddress: "%s" }
                        set-name: hosts
                        addresses: [ "%s" ]
                    """.formatted(outside, inside, address);
        }
    }

    /** The disk's bytes. */
    public byte[] image() {
        return new IsoImage("cidata")
                .file("meta-data", "instance-id: " + id + "\nlocal-hostname: " + hostname + "\n")
                .file("user-data", userData)
                .file("network-config", lan.config())
                .bytes();
    }

    /** The same told more by a cloud-config of the driver's. */
    public static String userData(CloudInit cloudInit, Optional<String> besides) {
        return besides.map(cloudInit::userData).orElseGet(cloudInit::userData);
    }
}
