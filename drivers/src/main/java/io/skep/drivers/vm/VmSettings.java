package io.skep.drivers.vm;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a virtual machine that boots from a cloud image, common to all hypervisors.
 *
 * @param memoryMb the memory in MB
 * @param diskMb the disk size in MB
 * @param subnet the subnet that the topology's hosts share
 * @param address a fixed address in that subnet
 * @param publishedPorts the host's ports to publish on this machine, such as {@code 8080:80} or {@code 53:53/udp}
 */
public record VmSettings(
        CloudImage image,
        long cpus,
        long memoryMb,
        long diskMb,
        Cidr subnet,
        Optional<String> address,
        List<String> publishedPorts) {

    /** The SSH user. */
    public static final String USER = "skep";

    private static final String DEFAULT_SUBNET = "192.168.94.0/24";
    private static final long MB = 1 << 20;
    private static final long DEFAULT_MEMORY = 1024 * MB;
    private static final long DEFAULT_DISK = 20480 * MB;

    /** Returns the schema attributes that all virtual machine drivers share. */
    public static List<Attribute> attributes() {
        return List.of(
                Attribute.optional("image", new Type.Text(), "File or URL of a cloud image. Default: Debian 13.")
                        .replacing(),
                Attribute.optional(
                        "checksum",
                        new Type.Text(),
                        "The image's SHA-256 or SHA-512, or the URL or file of a list such as SHA512SUMS."),
                Attribute.defaulted("cpus", new Type.Number(true), Values.number(1), "Number of CPUs."),
                Attribute.defaulted("memory", new Type.Size(), Values.number(DEFAULT_MEMORY), "Amount of memory."),
                Attribute.defaulted("disk", new Type.Size(), Values.number(DEFAULT_DISK), "Size of the disk.")
                        .replacing(),
                Attribute.optional(
                                "subnet",
                                new Type.Text(),
                                "Subnet of the topology's hosts, the same for all. Default: " + DEFAULT_SUBNET + ".")
                        .replacing(),
                Attribute.optional("address", new Type.Text(), "A fixed address in the subnet.")
                        .replacing(),
                Attribute.optional(
                                "publish_ports",
                                new Type.ListOf(new Type.Text(), false),
                                "Ports of the host published on this machine, such as \"8080:80\".")
                        .replacing());
    }

    /** Parses settings that have passed validation. */
    public static VmSettings of(Entries settings) {
        Optional<String> checksum = Values.textOf(settings, "checksum");
        return new VmSettings(
                Values.textOf(settings, "image")
                        .map(source -> new CloudImage(source, checksum))
                        .orElseGet(CloudImage::debian),
                Values.longOf(settings, "cpus").orElse(1L),
                Values.longOf(settings, "memory").orElse(DEFAULT_MEMORY) / MB,
                Values.longOf(settings, "disk").orElse(DEFAULT_DISK) / MB,
                VmAddresses.parseSubnet(Values.textOf(settings, "subnet").orElse(DEFAULT_SUBNET))
                        .orElseThrow(),
                Values.textOf(settings, "address"),
                Values.textsOf(settings, "publish_ports"));
    }

    /** Checks settings that already match the schema and returns each problem in complete sentences. */
    public static List<String> validate(Entries settings) {
        List<String> problems = new ArrayList<>();
        if (Values.textOf(settings, "checksum").isPresent()
                && Values.textOf(settings, "image").isEmpty()) {
            problems.add("checksum requires image. The default image is verified against Debian's own checksum list.");
        }
        Values.textOf(settings, "subnet")
                .filter(text -> VmAddresses.parseSubnet(text).isEmpty())
                .ifPresent(text -> problems.add("subnet: \"" + text + "\" is not a valid subnet. Use a value such as \""
                        + DEFAULT_SUBNET + "\"."));
        if (Values.longOf(settings, "memory").orElse(DEFAULT_MEMORY) < 256 * MB) {
            problems.add("memory: a cloud image requires at least \"256m\".");
        }
        for (String setting : List.of("memory", "disk")) {
            if (Values.longOf(settings, setting).orElse(MB) % MB != 0) {
                problems.add(setting + " must be a whole number of megabytes, such as \"1500m\".");
            }
        }
        for (String port : Values.textsOf(settings, "publish_ports")) {
            if (!port.matches("\\d{1,5}:\\d{1,5}(/(tcp|udp))?")) {
                problems.add("publish_ports: \"" + port
                        + "\" is not a valid port mapping. Use a value such as \"8080:80\" or \"53:53/udp\".");
            }
        }
        return problems;
    }

    /**
     * Returns the range of a new machine's NAT network. The hypervisors' own default, 10.0.2.0/24, is one that Swarm
     * gives to an overlay network. These ranges are reserved for documentation (RFC 5737), so no address pool or real
     * network should contain them.
     */
    public Cidr natNetwork() {
        Cidr first = Cidr.parse("198.51.100.0/24").orElseThrow();
        return first.overlaps(subnet) ? Cidr.parse("203.0.113.0/24").orElseThrow() : first;
    }

    /** Returns the network interface configuration of a machine with the given address in the subnet. */
    public NoCloudSeed.NetworkConfig networkConfig(String address) {
        return new NoCloudSeed.NetworkConfig(
                VmAddresses.mac(1, address), VmAddresses.mac(0, address), address + "/" + subnet.prefixLength());
    }

    /**
     * Returns the settings that may be stored with the machine, so that they can be recovered without a state. Omits an
     * image URL that may contain a password or a signature. Also omits the checksum, which can change without affecting
     * the machine.
     */
    public static Entries storableSettings(Entries settings) {
        boolean imageMayBeSecret = Values.textOf(settings, "image")
                .filter(text -> text.matches(".*[?@].*"))
                .isPresent();
        Entries storable = settings.with("checksum", Value.NOTHING);
        return imageMayBeSecret ? storable.with("image", Value.NOTHING) : storable;
    }
}
