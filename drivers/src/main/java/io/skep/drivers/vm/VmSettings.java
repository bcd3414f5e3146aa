package io.skep.drivers.vm;

import static io.skep.drivers.support.DriverSchemas.SIZE;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.WHOLE;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    /** The settings as they are written, with sizes in bytes. */
    private record Fields(
            Optional<String> image,
            Optional<String> checksum,
            long cpus,
            long memory,
            long disk,
            @Default(DEFAULT_SUBNET) String subnet,
            Optional<String> address,
            List<String> publishPorts) {}

    private static final SpecReader<Fields> READER =
            SpecReader.of(Fields.class, Schema.EMPTY.withAttributes(attributes()));

    /** Returns the schema attributes that all virtual machine drivers share. */
    public static List<Attribute> attributes() {
        return List.of(
                replacing("image", TEXT, "File or URL of a cloud image. Default: Debian 13."),
                optional(
                        "checksum",
                        TEXT,
                        "The image's SHA-256 or SHA-512, or the URL or file of a list such as SHA512SUMS."),
                defaulted("cpus", WHOLE, Values.number(1), "Number of CPUs."),
                defaulted("memory", SIZE, Values.number(DEFAULT_MEMORY), "Amount of memory."),
                replacing("disk", SIZE, Values.number(DEFAULT_DISK), "Size of the disk."),
                replacing(
                        "subnet",
                        TEXT,
                        "Subnet of the topology's hosts, the same for all. Default: " + DEFAULT_SUBNET + "."),
                replacing("address", TEXT, "A fixed address in the subnet."),
                replacing(
                        "publish_ports", STRINGS, "Ports of the host published on this machine, such as \"8080:80\"."));
    }

    /** Parses settings that have passed validation. */
    public static VmSettings of(Entries settings) {
        Fields fields = READER.readKnownParts(settings);
        return new VmSettings(
                fields.image()
                        .map(source -> new CloudImage(source, fields.checksum()))
                        .orElseGet(CloudImage::debian),
                fields.cpus(),
                fields.memory() / MB,
                fields.disk() / MB,
                VmAddresses.parseSubnet(fields.subnet()).orElseThrow(),
                fields.address(),
                fields.publishPorts());
    }

    /** Checks settings that already match the schema and returns each problem in complete sentences. */
    public static List<String> validate(Entries settings) {
        Fields fields = READER.readKnownParts(settings);
        List<String> problems = new ArrayList<>();
        if (fields.checksum().isPresent() && fields.image().isEmpty()) {
            problems.add("checksum requires image. The default image is verified against Debian's own checksum list.");
        }
        Optional.of(fields.subnet())
                .filter(text -> VmAddresses.parseSubnet(text).isEmpty())
                .ifPresent(text -> problems.add("subnet: \"" + text + "\" is not a valid subnet. Use a value such as \""
                        + DEFAULT_SUBNET + "\"."));
        if (fields.memory() < 256 * MB) {
            problems.add("memory: a cloud image requires at least \"256m\".");
        }
        for (Map.Entry<String, Long> size :
                List.of(Map.entry("memory", fields.memory()), Map.entry("disk", fields.disk()))) {
            if (size.getValue() % MB != 0) {
                problems.add(size.getKey() + " must be a whole number of megabytes, such as \"1500m\".");
            }
        }
        for (String port : fields.publishPorts()) {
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
        boolean imageMayBeSecret = READER.readKnownParts(settings)
                .image()
                .filter(text -> text.matches(".*[?@].*"))
                .isPresent();
        Entries storable = settings.with("checksum", Value.NOTHING);
        return imageMayBeSecret ? storable.with("image", Value.NOTHING) : storable;
    }
}
