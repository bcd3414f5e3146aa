package io.skep.drivers.vm;

import io.skep.drivers.CloudInit;
import java.util.Optional;

/**
 * The seed for cloud-init's NoCloud data source: a volume labeled {@code cidata} that a cloud image reads on first boot
 * when there is no metadata service. The volume contains the private host key, so only its owner may read it. It must
 * stay attached, because without it the machine assumes that it is a clone.
 *
 * @param id the cloud-init instance ID; a new ID makes cloud-init configure the machine again
 * @param hostname the host's name
 * @param userData the user data from {@link CloudInit}
 * @param networkConfig the network interfaces
 */
public record NoCloudSeed(String id, String hostname, String userData, NetworkConfig networkConfig) {

    /**
     * A machine's two network interfaces, matched by MAC address: one for external traffic with DHCP, and one for
     * traffic between hosts.
     *
     * @param externalMac the external interface's MAC address, such as {@code 06:53:c0:a8:5e:0b}
     * @param internalMac the internal interface's MAC address
     * @param address the internal address with its prefix length, such as {@code 192.168.94.11/24}
     */
    public record NetworkConfig(String externalMac, String internalMac, String address) {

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
                    """.formatted(externalMac, internalMac, address);
        }
    }

    /** Returns the seed as an ISO image. */
    public byte[] image() {
        return new IsoImage("cidata")
                .addFile("meta-data", "instance-id: " + id + "\nlocal-hostname: " + hostname + "\n")
                .addFile("user-data", userData)
                .addFile("network-config", networkConfig.config())
                .toBytes();
    }

    /** Returns the user data, combined with the driver's additional cloud-config if there is one. */
    public static String userData(CloudInit cloudInit, Optional<String> extraConfig) {
        return extraConfig.map(cloudInit::userData).orElseGet(cloudInit::userData);
    }
}
